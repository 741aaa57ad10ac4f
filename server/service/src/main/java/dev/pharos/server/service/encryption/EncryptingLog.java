package dev.pharos.server.service.encryption;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigCommand.ChangeSet;
import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigCommand.Publish;
import dev.pharos.core.config.ConfigCommand.RemoveGray;
import dev.pharos.core.config.ConfigCommand.Step;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.encryption.EncryptionView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ReviewCommand;
import dev.pharos.core.review.ReviewCommand.Create;
import dev.pharos.core.review.ReviewCommand.CreateAndPublish;
import dev.pharos.core.review.ReviewCommand.Revise;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.CommitHandler;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.SubjectMachine;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Wraps the replicated log, and encrypts the secret contents in each command before appending it.
 * The clear text therefore never reaches a disk or a database.
 *
 * <p>Clients put the md5 of the clear text into their compare-and-set conditions, but the
 * conditions are checked against the stored text. So this class replaces that md5 with the md5 of
 * the encrypted text.
 */
public record EncryptingLog(
        CommandLog log,
        KeyFile keys,
        SubjectMachine<?, EncryptionView> encryption,
        ConfigStateMachine configs)
        implements CommandLog {
    @Override
    public <O extends Outcome> CompletionStage<O> append(Command<O> command, Deadline deadline) {
        try {
            return switch ((Command<?>) command) {
                case Publish publish when publish.key().isCipher() ->
                        CommitHandler.typed(appendConfig(publish, deadline));
                case RemoveGray remove
                        when remove.key().isCipher() && remove.expected().isPresent() ->
                        CommitHandler.typed(appendConfig(remove, deadline));
                case ChangeSet set when set.keys().stream().anyMatch(ConfigKey::isCipher) ->
                        CommitHandler.typed(appendConfig(set, deadline));
                case ReviewCommand review ->
                        CommitHandler.typed(log.append(encrypted(review), deadline));
                default -> log.append(command, deadline);
            };
        } catch (FaultException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    @Override
    public CompletionStage<Void> barrier(Deadline deadline) {
        return log.barrier(deadline);
    }

    @Override
    public void close() {
        log.close();
    }

    /**
     * Encrypts and appends a command.
     *
     * <p>A compare-and-set condition has the md5 of the clear text, which must be replaced by the
     * md5 of the stored encrypted text. For such a command, this node first catches up to get the
     * latest stored text.
     */
    private CompletionStage<ConfigOutcome> appendConfig(ConfigCommand command, Deadline deadline) {
        boolean hasCondition =
                !(command instanceof Publish publish) || publish.expected().isPresent();
        return (hasCondition ? log.barrier(deadline) : CompletableFuture.<Void>completedStage(null))
                .thenCompose(_ -> log.append(encrypted(command), deadline))
                .thenApply(this::inClear);
    }

    private ConfigCommand encrypted(ConfigCommand command) {
        return switch (command) {
            case Publish publish ->
                    publish.with(
                            encrypted(publish.key(), publish.content()),
                            publish.expected()
                                    .map(
                                            one ->
                                                    storedCondition(
                                                            publish.key(),
                                                            publish.gray()
                                                                    .map(GrayRelease.Rule::name),
                                                            one)));
            case RemoveGray remove ->
                    remove.with(
                            remove.expected()
                                    .map(
                                            one ->
                                                    storedCondition(
                                                            remove.key(),
                                                            Optional.of(remove.name()),
                                                            one)));
            case ChangeSet set -> {
                SortedMap<ConfigKey, String> expected = new TreeMap<>(set.expected());
                expected.replaceAll((key, md5) -> storedMd5(key, Optional.empty(), md5));
                List<Step> steps =
                        set.steps().stream().map(step -> (Step) encrypted(step)).toList();
                yield new ChangeSet(expected, steps, set.publication(), set.atMillis());
            }
            default -> command;
        };
    }

    private Expected storedCondition(ConfigKey key, Optional<String> gray, Expected clear) {
        String md5 = storedMd5(key, gray, clear.md5());
        return new Expected(md5, clear.always(), clear.metadataDigest());
    }

    private ReviewCommand encrypted(ReviewCommand command) {
        return switch (command) {
            case Create(var namespace, var proposal, long reverts, var by) ->
                    new Create(namespace, proposal.map(this::encrypted), reverts, by);
            case CreateAndPublish(Create create, boolean isExempt) ->
                    new CreateAndPublish((Create) encrypted(create), isExempt);
            case Revise(long id, int revision, var proposal, var by) ->
                    new Revise(id, revision, proposal.map(this::encrypted), by);
            default -> command;
        };
    }

    private ConfigContent encrypted(ConfigKey key, ConfigContent content) {
        if (!key.isCipher()) {
            return content;
        }
        if (ContentKey.idOf(content.text()).isPresent()) {
            // Refuse a text that Pharos has already encrypted. A user could otherwise copy the
            // cipher text of a secret into another configuration, and read it there in decrypted
            // form.
            throw FaultException.invalid(
                    new Phrase("content of {key}").with("key", key),
                    new Phrase("a text that Pharos has encrypted"),
                    new Phrase(
                            "the unencrypted text. A node accepts encrypted text only if it has the"
                                    + " encryption key, and only under the namespace, group and"
                                    + " data ID that the text was encrypted for"));
        }
        return KeyFile.isSecretInClear(key, content)
                ? keys.encrypt(keyFor(key), key, content)
                : content;
    }

    /**
     * Returns the id of the key that encrypts new contents, or an empty string if encryption is
     * off.
     *
     * <p>The id normally comes from the replicated log. If the log has no encryption setting, the
     * id is taken from any stored encrypted content. So encryption stays on even if the log was
     * lost and only the database has survived.
     */
    private String keyFor(ConfigKey key) {
        EncryptionView view = encryption.view();
        if (view.phase() != EncryptionView.Phase.UNUSED) {
            return view.key();
        }
        return Stream.concat(
                        stored(key),
                        configs.storedCiphers().values().stream()
                                .flatMap(other -> other.contents().stream()))
                .flatMap(content -> ContentKey.idOf(content.text()).stream())
                .findFirst()
                .orElse("");
    }

    private String storedMd5(ConfigKey key, Optional<String> gray, String md5) {
        return Optional.ofNullable(configs.storedCiphers().get(key))
                .flatMap(view -> view.content(gray))
                .filter(stored -> keys.apply(key, stored).requireReadable().md5().equals(md5))
                .map(ConfigContent::md5)
                .orElse(md5);
    }

    private ConfigOutcome inClear(ConfigOutcome outcome) {
        return outcome.refusal().orElse(null)
                        instanceof Fault.Conflict(ConfigKey key, String expected, String found)
                ? new ConfigOutcome.Refused(
                        new Fault.Conflict(key, clearMd5(key, expected), clearMd5(key, found)))
                : outcome;
    }

    private String clearMd5(ConfigKey key, String md5) {
        return stored(key)
                .filter(content -> content.md5().equals(md5))
                .findFirst()
                .map(content -> keys.apply(key, content).md5())
                .orElse(md5);
    }

    private Stream<ConfigContent> stored(ConfigKey key) {
        return Stream.ofNullable(configs.storedCiphers().get(key))
                .flatMap(view -> view.contents().stream());
    }
}
