package dev.pharos.server.service.review;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.core.review.ConfigChange.Version;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.FormerVersions;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.config.edit.ConfigTypes;
import dev.pharos.server.service.config.edit.EditRules;
import dev.pharos.server.service.config.edit.ProposedEdit;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.spi.Caller;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Computes the changes of a change request from the edits that a user proposes. Each change holds
 * the current and the proposed version of a configuration.
 *
 * <p>Methods throw a {@code FaultException} if an edit is not allowed. The class is thread-safe.
 * Planning can be slow, because it parses all new contents.
 */
public record ChangePlanner(ConfigService configs, EditRules rules) {

    public static final int CHANGES_MAX = 5_000;

    /**
     * The end of the error message for a syntax error. The console and the command line recognize
     * the error by this text.
     */
    public static final Phrase PARSES_OR_FORCE = new Phrase("a content that parses, or force");

    /**
     * The limit for the total size of all old and new versions in one change request. It is
     * slightly below the size limit of an entry in the replicated log.
     */
    public static final long BYTES_MAX = 12 << 20;

    /**
     * The edits that a user proposes for a change request. A {@link ConfigEdit.Keep} edit removes
     * its configuration from the request.
     *
     * @param forced selects the configurations whose contents are accepted despite syntax errors
     * @param acceptsBlank whether a text may be blank, as in an import
     * @param seen the versions that the author has seen, of edited and of copied configurations
     */
    public record Edits(
            List<ProposedEdit> all,
            Predicate<ConfigKey> forced,
            boolean acceptsBlank,
            Map<ConfigKey, ExpectedVersion> seen) {
        public Edits(List<ProposedEdit> all, Predicate<ConfigKey> forced, boolean acceptsBlank) {
            this(all, forced, acceptsBlank, Map.of());
        }
    }

    /**
     * Returns the changes that result from the edits, sorted by key. Edits that would change
     * nothing are left out.
     *
     * @param earlier the changes that the change request already has. The edits add to these
     *     changes or replace them.
     */
    public List<ConfigChange> plan(Caller caller, List<ConfigChange> earlier, Edits edits) {
        List<Long> rows =
                edits.all().stream()
                        .filter(ProposedEdit.Restore.class::isInstance)
                        .map(edit -> ((ProposedEdit.Restore) edit).row())
                        .toList();
        return plan(caller, earlier, edits, new FormerVersions(configs, rows));
    }

    public List<ConfigChange> plan(
            Caller caller, List<ConfigChange> earlier, Edits edits, FormerVersions former) {
        SortedMap<ConfigKey, ConfigChange> changes = new TreeMap<>();
        earlier.forEach(change -> changes.put(change.key(), change));
        Set<ConfigKey> listed = new HashSet<>();
        requireSeen(caller, edits);
        for (ProposedEdit edit : edits.all()) {
            ConfigKey key = edit.key();
            Optional<Fault> invalid =
                    edit instanceof ConfigEdit.Patch patch
                            ? rules.check(patch, edits.acceptsBlank())
                            : rules.checkName(
                                    key,
                                    edit instanceof ConfigEdit.Remove
                                            || edit instanceof ConfigEdit.Keep);
            FaultException.throwIfPresent(invalid.map(fault -> naming(key, fault)));
            if (!listed.add(key)) {
                throw FaultException.invalid(
                        "changes",
                        new Phrase("{key} is listed twice").with("key", key),
                        new Phrase("each configuration only once"));
            }
            Optional<Version> now = current(caller, key);
            requireMd5(key, now, edit.expected().map(ConfigCommand.Expected::md5));
            Optional<Version> proposed =
                    Optional.ofNullable(changes.remove(key))
                            .flatMap(change -> rebased(change, now));
            Optional<Version> after = after(caller, edit, now, proposed, former);
            if (!after.equals(now)) {
                ConfigChange change = new ConfigChange(key, now, after, problem(key, now, after));
                // A former version was published before, so its syntax errors need no consent.
                check(change, edit instanceof ProposedEdit.Restore || edits.forced().test(key));
                changes.put(key, change);
            }
        }
        long bytes = changes.values().stream().mapToLong(ConfigChange::bytes).sum();
        FaultException.requireAtMost(
                new Phrase("changed configurations"), changes.size(), CHANGES_MAX);
        FaultException.requireAtMost(
                new Phrase(
                        "total size of the changed configurations in bytes (old plus new"
                                + " versions)"),
                bytes,
                BYTES_MAX);
        requireWhole(changes.values());
        // The second check proves that the plan has read the versions that the author has seen.
        requireSeen(caller, edits);
        return List.copyOf(changes.values());
    }

    private void requireSeen(Caller caller, Edits edits) {
        edits.seen().forEach((key, seen) -> seen.require(configs.digest(caller, key), key));
    }

    /** Returns the configurations that have been modified since their changes were planned. */
    public List<ConfigKey> outdated(Caller caller, List<ConfigChange> changes) {
        return changes.stream()
                .filter(change -> !current(caller, change.key()).equals(change.before()))
                .map(ConfigChange::key)
                .toList();
    }

    /** Returns the digest of a configuration whose main version is the base of this change. */
    public String digestBefore(ConfigChange change) {
        return rules.stateMachine()
                .view(change.key())
                .filter(view -> view.formal().map(Version::of).equals(change.before()))
                .map(ConfigView::digest)
                .orElse(ExpectedVersion.NONE);
    }

    /** Refuses changes that would damage a skill, a prompt, an MCP server or an agent. */
    void requireWhole(Collection<ConfigChange> changes) {
        rules.internal()
                .requireWhole(
                        changes.stream()
                                .collect(Collectors.toMap(ConfigChange::key, ConfigChange::after)));
    }

    /** Returns the change that undoes a change. A skill does not become public again. */
    ConfigChange undoing(ConfigChange change) {
        ConfigChange reversed = change.reversed();
        return Layouts.hasScope(change.key())
                ? new ConfigChange(
                        change.key(),
                        reversed.before(),
                        reversed.after().map(version -> copied(change.key(), version)),
                        reversed.problem())
                : reversed;
    }

    private Version copied(ConfigKey destination, Version version) {
        String text = rules.internal().copied(destination, version.content().text());
        return new Version(version.content().withText(text), version.metadata());
    }

    /**
     * Returns the syntax error in a new content. An unchanged content is not checked, so that users
     * can still edit the description of a configuration that has a syntax error.
     */
    private static Optional<SyntaxProblem> problem(
            ConfigKey key, Optional<Version> before, Optional<Version> after) {
        return after.map(Version::content)
                .filter(content -> !before.map(Version::content).equals(Optional.of(content)))
                .flatMap(content -> ConfigTypes.check(key, content));
    }

    /**
     * Returns the version to publish for a change. If the change edits only the content, the result
     * has the current metadata. This preserves metadata that someone has edited since the change
     * was proposed.
     */
    private static Optional<Version> rebased(ConfigChange change, Optional<Version> now) {
        boolean keepsMetadata =
                change.before()
                        .map(Version::metadata)
                        .equals(change.after().map(Version::metadata));
        if (!keepsMetadata || now.isEmpty()) {
            return change.after();
        }
        return change.after().map(after -> new Version(after.content(), now.get().metadata()));
    }

    private Optional<Version> current(Caller caller, ConfigKey key) {
        return configs.findFormal(caller, key).map(Version::of);
    }

    private Optional<Version> after(
            Caller caller,
            ProposedEdit edit,
            Optional<Version> now,
            Optional<Version> proposed,
            FormerVersions former) {
        Optional<Version> base = proposed.or(() -> now);
        return switch (edit) {
            case ConfigEdit.Patch patch when patch.text().isEmpty() && base.isEmpty() ->
                    throw FaultException.invalid(
                            new Phrase("content of {key}").with("key", patch.key()),
                            "",
                            new Phrase("a text to publish"));
            case ConfigEdit.Patch patch -> Optional.of(rules.apply(patch, base).over(base));
            case ProposedEdit.Copy copy -> Optional.of(source(caller, copy));
            case ProposedEdit.Restore restore ->
                    Optional.of(
                            restored(
                                    restore,
                                    former.get(caller, restore.key(), restore.row()),
                                    now));
            case ConfigEdit.Remove _ -> Optional.empty();
            case ConfigEdit.Keep _ -> now;
        };
    }

    private Version source(Caller caller, ProposedEdit.Copy copy) {
        ConfigKey key = copy.key();
        ConfigKey from = new ConfigKey(copy.from(), key.group(), key.dataId());
        Optional<Version> found = current(caller, from);
        Version version = found.orElseThrow(() -> FaultException.notFound(from));
        requireMd5(from, found, copy.md5());
        ConfigEdit replacement =
                new ConfigEdit.Replace(
                        key, version.content(), version.metadata(), Optional.empty());
        FaultException.throwIfPresent(
                rules.check(replacement, true).map(fault -> naming(key, fault)));
        return copied(key, version);
    }

    /** Returns a former version. A skill does not become public again. */
    private Version restored(
            ProposedEdit.Restore restore, HistoryRow.Body body, Optional<Version> now) {
        ConfigKey key = restore.key();

        Version former =
                body.hasMetadata()
                        ? new Version(body.content(), body.metadata())
                        : withMetadataOf(now, body);
        Version version = Layouts.hasScope(key) ? copied(key, former) : former;
        requireMd5(key, Optional.of(version), restore.md5());
        if (now.filter(one -> one.content().md5().equals(version.content().md5())).isEmpty()) {
            FaultException.throwIfPresent(
                    rules.validator()
                            .contentSize(version.content().text())
                            .map(fault -> naming(key, fault)));
        }
        return version;
    }

    /** Keeps the current type and metadata, because an old table has not recorded them. */
    private static Version withMetadataOf(Optional<Version> now, HistoryRow.Body body) {
        String type =
                now.map(one -> one.content().type())
                        .or(() -> ConfigTypes.ofName(body.key().dataId()))
                        .orElse(ConfigContent.DEFAULT_TYPE);
        ConfigMetadata kept = now.map(Version::metadata).orElse(ConfigMetadata.NONE);
        return new Version(
                ConfigContent.of(body.content().text(), type, body.content().encryptedKey()),
                kept.withAppAndTags(body.metadata().app(), kept.tags()));
    }

    /**
     * Adds the name of the configuration to an error about its content or size, because a request
     * can contain many configurations.
     */
    private static Fault naming(ConfigKey key, Fault fault) {
        if (fault instanceof Fault.Invalid invalid && invalid.field().english().equals("content")) {
            return new Fault.Invalid(
                    new Phrase("content of {key}").with("key", key), "", invalid.expected());
        }
        return fault instanceof Fault.TooLarge large
                ? new Fault.TooLarge(key + ": " + large.field(), large.size(), large.limit())
                : fault;
    }

    private static void check(ConfigChange change, boolean isForced) {
        if (change.before().isPresent() && change.after().isPresent()) {
            requireSameDataKey(
                    change.key(), change.before().get().content(), change.after().get().content());
        }
        if (!isForced && change.problem().isPresent()) {
            SyntaxProblem problem = change.problem().get();
            throw new FaultException(
                    new Fault.Invalid(
                            Fault.Topic.SYNTAX,
                            Phrase.of(change.key() + " ").plus(problem.place()),
                            problem.reasonText(),
                            PARSES_OR_FORCE));
        }
    }

    /**
     * Refuses a change that replaces the {@code encryptedDataKey} but keeps the encrypted text. No
     * diff would show that change, and clients could no longer decrypt the content.
     */
    private static void requireSameDataKey(
            ConfigKey key, ConfigContent before, ConfigContent after) {
        if (before.md5().equals(after.md5())
                && !before.encryptedKey().equals(after.encryptedKey())) {
            throw FaultException.invalid(
                    new Phrase("encryptedDataKey of {key}").with("key", key),
                    new Phrase("changed while the content stays the same"),
                    new Phrase("a new content together with the new key"));
        }
    }

    private static void requireMd5(
            ConfigKey key, Optional<Version> found, Optional<String> expected) {
        String md5 = found.map(version -> version.content().md5()).orElse(ConfigContent.NO_MD5);
        if (expected.isPresent() && !expected.get().equals(md5)) {
            throw new FaultException(new Fault.Conflict(key, expected.get(), md5));
        }
    }
}
