package dev.pharos.server.service.config.edit;

import static dev.pharos.server.spi.StageFailures.await;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand.CancelPublication;
import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.GrayRelease.AddressRule;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.core.review.ConfigChange.Version;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Deadline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Publishes the changes of a change request in one atomic write. This class also writes to
 * protected namespaces, so the caller must have checked that the request may be published.
 *
 * <p>Errors are thrown as a {@code FaultException}. The class is thread-safe, and its writes block
 * the caller.
 */
public record ApprovedChanges(ConfigEditor editor) {
    /** The note that marks a change request as a recovery. */
    public static final String RECOVERY_NOTE = "Recover from the caches of applications";

    /**
     * Waits until this node has applied all configuration changes that were acknowledged before the
     * call.
     */
    public void catchUp() {
        await(editor.log().barrier(Deadline.OPERATOR));
    }

    /**
     * Publishes changes for all clients. If the new content of a configuration was being tried out
     * as a gray release, the same write ends that gray release.
     */
    public void publish(Caller caller, ChangeRequest.Proposal proposal, long publication) {
        List<ConfigEdit> edits = new ArrayList<>();
        for (ConfigChange change : proposal.changes()) {
            edits.add(
                    change.after().isPresent()
                            ? replacement(change, change.after().get())
                            : new ConfigEdit.Remove(
                                    change.key(), Optional.of(sameContent(change))));
            if (gray(change).isPresent()) {
                edits.add(new ConfigEdit.StopGray(change.key(), AddressRule.NAME));
            }
        }
        Author author = caller.author(caller.user());
        boolean isRecovery = proposal.note().equals(RECOVERY_NOTE);
        await(
                editor.writeApproved(
                        caller, isRecovery ? author.recovering() : author, edits, publication));
    }

    private void write(Caller caller, List<ConfigEdit> edits) {
        await(editor.writeApproved(caller, caller.author(caller.user()), edits, 0));
    }

    /**
     * Returns the edit that publishes a new version. To remove the application name or the tags,
     * the edit sends an empty value, because an omitted field would keep its old value.
     */
    private static ConfigEdit replacement(ConfigChange change, Version after) {
        ConfigMetadata before = change.before().map(Version::metadata).orElse(ConfigMetadata.NONE);
        ConfigMetadata wanted = after.metadata();
        ConfigMetadata metadata =
                wanted.withAppAndTags(
                        wanted.app().or(() -> before.app().map(_ -> "")),
                        wanted.tags().or(() -> before.tags().map(_ -> List.of())));
        Expected same = sameContent(change);
        Expected unchanged =
                change.before()
                        .map(old -> same.andMetadata(old.content().type(), before))
                        .orElse(Expected.NOTHING);
        return new ConfigEdit.Replace(
                change.key(), after.content(), metadata, Optional.of(unchanged));
    }

    /**
     * Cancels an attempt to publish a change request, so that the attempt cannot take effect later.
     *
     * @return false if the attempt was cancelled, or true if the changes had already been published
     */
    public boolean cancel(long publication) {
        try {
            await(
                    editor.log()
                            .append(new CancelPublication(publication, editor.runtime().millis())));
            return false;
        } catch (FaultException e) {
            if (e.fault() instanceof Fault.FailedPrecondition applied
                    && applied.topic() == Fault.Topic.REQUEST) {
                return true;
            }
            throw e;
        }
    }

    /** Applies the edits that {@link #planRelease} has returned. */
    public void release(Caller caller, List<ConfigEdit> planned) {
        write(caller, planned);
    }

    /**
     * Returns the edits that publish the new contents as gray releases, for the clients that {@code
     * rule} selects. Changes that remove a configuration are left out.
     */
    public List<ConfigEdit> planRelease(List<ConfigChange> changes, AddressRule rule) {
        List<ConfigEdit> edits = new ArrayList<>();
        for (ConfigChange change : changes) {
            edits.add(new ConfigEdit.Keep(change.key(), Optional.of(sameContent(change))));
            Optional<ConfigContent> content = newContent(change);
            if (content.isPresent()) {
                requireRoom(change, rule);
                edits.add(
                        ConfigEdit.Replace.gray(
                                change.key(), content.get(), rule, Optional.empty()));
            }
        }
        if (edits.stream().noneMatch(ConfigEdit.Replace.class::isInstance)) {
            throw FaultException.invalid(
                    new Phrase("gray release"),
                    new Phrase("no content changes"),
                    new Phrase("at least one new or changed content"));
        }
        return edits;
    }

    /**
     * Ends the gray releases that serve the new contents of these changes. A gray release that has
     * already ended is ignored.
     */
    public void stopGray(Caller caller, List<ConfigChange> changes) {
        List<ConfigEdit> edits = new ArrayList<>();
        for (ConfigChange change : changes) {
            if (gray(change).isPresent()) {
                edits.add(new ConfigEdit.StopGray(change.key(), AddressRule.NAME));
            }
        }
        try {
            if (!edits.isEmpty()) {
                write(caller, edits);
            }
        } catch (FaultException e) {
            if (!(e.fault() instanceof Fault.NotFound)) {
                throw e;
            }
        }
    }

    /** Ends one gray release. Fails with {@code NotFound} if it does not exist. */
    public void stopGray(Caller caller, ConfigKey key, String name) {
        write(caller, List.of(new ConfigEdit.StopGray(key, name)));
    }

    /**
     * Returns the gray release by IP address that serves the new content of this change, or empty
     * if there is none. Never blocks.
     */
    public Optional<GrayRelease> gray(ConfigChange change) {
        Optional<String> md5 = newContent(change).map(ConfigContent::md5);
        return byAddress(change).filter(gray -> md5.equals(Optional.of(gray.content().md5())));
    }

    /**
     * Fails if the configuration already has a gray release by IP address with a different content.
     * A configuration can have only one gray release by IP address.
     */
    private void requireRoom(ConfigChange change, AddressRule rule) {
        if (byAddress(change).isPresent() && gray(change).isEmpty()) {
            throw FaultException.failedPrecondition(
                    Fault.Topic.REQUEST,
                    new Phrase("configuration"),
                    change.key().toString(),
                    new Phrase(
                            "it has a gray release with another content; promote or stop"
                                    + " that gray release first"));
        }
        FaultException.throwIfPresent(editor.rules().checkGray(change.key(), rule));
    }

    private Optional<GrayRelease> byAddress(ConfigChange change) {
        return editor.rules()
                .stateMachine()
                .view(change.key())
                .flatMap(view -> view.gray(AddressRule.NAME));
    }

    private static Optional<ConfigContent> newContent(ConfigChange change) {
        return change.after()
                .map(Version::content)
                .filter(content -> !content.md5().equals(sameContent(change).md5()));
    }

    /**
     * Returns the compare-and-set condition for a change: the configuration must still have the
     * content that it had when the change was planned.
     */
    private static Expected sameContent(ConfigChange change) {
        return change.before()
                .map(before -> new Expected(before.content().md5(), true))
                .orElse(Expected.NOTHING);
    }
}
