package dev.pharos.server.service.config.transfer;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.config.edit.ConfigEdit.Patch;
import dev.pharos.server.service.config.edit.ConfigEditor;
import dev.pharos.server.service.config.namespace.NamespaceService;
import dev.pharos.server.service.config.transfer.ImportStep.Action;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;

/** Stores several configurations at once, from an archive or from another namespace. */
public record ConfigImportService(ConfigService configs, NamespaceService namespaces) {
    /** The number of configurations that are published concurrently. */
    private static final int BATCH = 64;

    // A confirmed preview within these limits is written atomically.
    private static final int ATOMIC_EDITS_MAX = 1_000;
    private static final int ATOMIC_CHARACTERS_MAX = 2_000_000;

    private static final Phrase STOPPED =
            new Phrase("the import stopped before it reached this configuration");
    private static final Phrase EXISTS = new Phrase("it exists already");
    private static final Phrase DIFFERS = new Phrase("a different {owner} exists already");

    /** Decides what an import does with configurations that already exist. */
    public enum ImportPolicy {
        /** Stops at the first existing configuration. See {@link Target#followsNacos}. */
        ABORT,
        SKIP,
        OVERWRITE,
        /** Imports lost versions, and skips each configuration that has changed since the loss. */
        RECOVER;

        boolean overwrites() {
            return this == OVERWRITE || this == RECOVER;
        }
    }

    /**
     * A configuration to import.
     *
     * @param type the content type, or an empty string if not given. A new configuration then gets
     *     the type that its file extension suggests.
     * @param encryptedKey the encrypted data key, or an empty string if not given
     * @param isComplete whether the source records all metadata, so that an absent field is empty
     */
    public record Entry(
            String group,
            String dataId,
            String text,
            String type,
            String encryptedKey,
            ConfigMetadata metadata,
            boolean isComplete) {
        /**
         * Creates an entry that copies an existing configuration to the given group and data id.
         */
        public static Entry of(Configuration config, String group, String dataId) {
            return new Entry(
                    group,
                    dataId,
                    config.content().text(),
                    config.content().type(),
                    config.content().encryptedKey(),
                    config.metadata().withoutEmpty(),
                    true);
        }
    }

    /**
     * The destination of an import.
     *
     * @param user the user to record as the author, or an empty string for the caller
     * @param followsNacos whether the import behaves as in Nacos. It then writes the entries before
     *     the first existing configuration, and keeps the fields that an entry lacks.
     */
    public record Target(
            Namespace namespace, ImportPolicy policy, String user, boolean followsNacos) {
        /** Creates the target of one of Nacos' routes. */
        public Target(Namespace namespace, ImportPolicy policy, String user) {
            this(namespace, policy, user, true);
        }
    }

    /**
     * The preview of an import.
     *
     * @param seen the version of each readable configuration that the import would write
     * @param digest covers the entries, their actions and these versions
     */
    public record Plan(
            List<ImportStep> steps, Map<ConfigKey, ExpectedVersion> seen, String digest) {
        public static final Plan EMPTY = new Plan(List.of(), Map.of(), ExpectedVersion.NONE);
    }

    /**
     * Observes the progress of an import, and can stop it. It is called on the thread that runs the
     * import.
     */
    @FunctionalInterface
    public interface Progress {
        /** Ignores the progress and never stops the import. */
        Progress UNOBSERVED = (_, _) -> true;

        /**
         * Receives the number of configurations written so far, and returns whether the import
         * should continue.
         *
         * @param total the total number of configurations to write
         */
        boolean reached(int written, int total);
    }

    /** A configuration that was not stored. */
    public record NotStored(String dataId, String group, Phrase reason) {
        NotStored(ConfigKey key, Phrase reason) {
            this(key.dataId(), key.group(), reason);
        }
    }

    /**
     * The result of an import.
     *
     * @param failed the entries that stopped the import or were refused
     * @param skipped the entries that already exist, or that the import did not reach
     */
    public record Report(int stored, List<NotStored> failed, List<NotStored> skipped) {
        public static final Report EMPTY = new Report(0, List.of(), List.of());
    }

    /** Returns whether a namespace has been created or is the public namespace. */
    public boolean isKnown(Namespace namespace) {
        return namespaces.findAny(namespace).isPresent();
    }

    /**
     * Stores configurations, and returns a report that lists the errors. Blocks the caller.
     *
     * <p>Throws a {@code FaultException} instead if the whole import fails before anything is
     * stored, for example because the node accepts no writes or the caller has no permission.
     */
    public Report store(Caller caller, Target target, List<Entry> entries, Progress progress) {
        List<ImportStep> steps = choose(caller, target, entries);
        Plan plan = caller.expected().isAny() ? Plan.EMPTY : plan(caller, target, steps);
        Import run = new Import(caller, target, plan.seen());
        if (fitsOneWrite(plan)) {
            run.publishAtomically(plan.steps());
            return run.report();
        }
        List<Patch> wanted = new ArrayList<>();
        for (ImportStep step : steps) {
            step.edit().ifPresentOrElse(wanted::add, () -> run.reportLeftOut(step));
        }
        List<List<Patch>> units = internal().units(wanted);
        int written = 0;
        for (int from = 0; from < units.size(); from += BATCH) {
            if (run.isInterrupted || !progress.reached(written, wanted.size())) {
                units.subList(from, units.size()).stream()
                        .flatMap(List::stream)
                        .forEach(edit -> run.skipped.add(new NotStored(edit.key(), STOPPED)));
                break;
            }
            List<List<Patch>> batch = units.subList(from, Math.min(from + BATCH, units.size()));
            run.publish(batch);
            written += batch.stream().mapToInt(List::size).sum();
        }
        return run.report();
    }

    private static boolean fitsOneWrite(Plan plan) {
        List<Patch> edits =
                plan.steps().stream().flatMap(step -> step.directEdit().stream()).toList();
        long length = edits.stream().mapToLong(edit -> edit.text().orElse("").length()).sum();
        return !edits.isEmpty()
                && edits.stream().allMatch(edit -> plan.seen().containsKey(edit.key()))
                && edits.size() <= ATOMIC_EDITS_MAX
                && length <= ATOMIC_CHARACTERS_MAX;
    }

    /**
     * Returns what {@link #store} would do with each entry, without changing anything. Blocks the
     * caller.
     *
     * <p>Throws a {@code FaultException} if this node cannot determine which configurations exist.
     */
    public Plan preview(Caller caller, Target target, List<Entry> entries) {
        return plan(caller, target, choose(caller, target, entries));
    }

    /** Throws if the caller expects the digest of another preview. */
    private Plan plan(Caller caller, Target target, List<ImportStep> chosen) {
        Map<ConfigKey, ExpectedVersion> seen = new TreeMap<>();
        List<ImportStep> steps = new ArrayList<>();
        List<String> digests = new ArrayList<>();
        for (ImportStep step : chosen) {
            ConfigKey key = step.name().in(target.namespace());
            // A digest would let a caller without read permission check guesses about a content.
            if (step.edit().isPresent() && configs.mayRead(caller, key)) {
                seen.put(key, new ExpectedVersion(configs.digest(caller, key)));
            }
            ImportStep previewed = step.edit().map(edit -> preview(caller, edit)).orElse(step);
            ImportStep shown =
                    previewed
                            .edit()
                            .flatMap(configs.editor()::syntaxRefusal)
                            .map(fault -> previewed.refusedUnlessForced(fault.phrase()))
                            .orElse(previewed);
            steps.add(shown);
            digests.add(
                    ExpectedVersion.digestOf(
                            key,
                            shown.action(),
                            shown.edit(),
                            seen.getOrDefault(key, ExpectedVersion.ANY)));
        }
        String digest = ExpectedVersion.digestOf(digests);
        caller.expected().require(digest, target.namespace().id());
        return new Plan(steps, seen, digest);
    }

    private ImportStep preview(Caller caller, Patch edit) {
        try {
            Optional<Configuration> replaced = configs.findReplaced(caller, edit.key());
            Optional<Fault> fault = configs.editor().rules().check(edit, true);
            if (fault.isPresent()) {
                return ImportStep.leavingOut(edit.key(), Action.REFUSE, fault.get().phrase());
            }
            if (replaced.isPresent() && isKnownAsEqual(caller, edit, replaced.get())) {
                return ImportStep.leavingOut(edit.key(), Action.UNCHANGED, Phrase.EMPTY);
            }
            return ImportStep.writing(
                    edit, replaced.isPresent() ? Action.OVERWRITE : Action.CREATE);
        } catch (FaultException e) {
            if (e.fault() instanceof Fault.Denied) {
                return ImportStep.leavingOut(edit.key(), Action.REFUSE, e.fault().phrase());
            }
            throw e;
        }
    }

    /**
     * Returns true if the edit would change nothing. Always returns false for a caller without read
     * permission. Otherwise that caller could guess the content and learn whether the guess is
     * right.
     */
    private boolean isKnownAsEqual(Caller caller, Patch edit, Configuration before) {
        Optional<ConfigChange.Version> base = Optional.of(ConfigChange.Version.of(before));
        return isReadable(caller, edit.key())
                && configs.editor().rules().apply(edit, base).over(base).equals(base.get());
    }

    private boolean isReadable(Caller caller, ConfigKey key) {
        try {
            return configs.find(caller, key).isPresent();
        } catch (FaultException _) {
            return false;
        }
    }

    /**
     * Applies the import policy to each entry, for both the import and its preview. Each entry that
     * the policy accepts gets a step with an edit.
     *
     * <p>This node catches up first, because an import keeps some fields of existing
     * configurations.
     */
    private List<ImportStep> choose(Caller caller, Target target, List<Entry> entries) {
        StageFailures.await(configs.catchUp());
        Map<ConfigKey, Long> counts =
                entries.stream().collect(groupingBy(entry -> key(target, entry), counting()));
        List<ImportStep> steps = new ArrayList<>();
        Set<InternalConfig> differing = differingOwners(caller, target, entries);
        Map<ConfigKey, Phrase> newer =
                target.policy() == ImportPolicy.RECOVER
                        ? changedSinceLoss(caller, target, entries)
                        : Map.of();
        boolean isAborted = false;
        for (Entry entry : entries) {
            ConfigKey key = key(target, entry);
            Optional<Phrase> differs =
                    InternalConfig.of(key, entry.metadata())
                            .filter(differing::contains)
                            .map(owner -> DIFFERS.with("owner", owner.phrase()));
            if (isAborted) {
                steps.add(ImportStep.leavingOut(key, Action.UNREACHED, STOPPED));
            } else if (counts.getOrDefault(key, 0L) > 1) {
                Phrase reason =
                        new Phrase("another configuration in this import has the same name");
                steps.add(ImportStep.leavingOut(key, Action.REFUSE, reason));
            } else if (!target.policy().overwrites()
                    && (differs.isPresent() || exists(caller, key))) {
                isAborted = target.policy() == ImportPolicy.ABORT;
                Action action = isAborted ? Action.STOP : Action.SKIP;
                steps.add(ImportStep.leavingOut(key, action, differs.orElse(EXISTS)));
            } else if (newer.containsKey(key)) {
                steps.add(ImportStep.leavingOut(key, Action.SKIP, newer.get(key)));
            } else {
                steps.add(ImportStep.writing(edit(target, entry), Action.CREATE));
            }
        }
        if (isAborted && !target.followsNacos()) {
            steps.replaceAll(
                    step ->
                            step.edit()
                                    .map(
                                            edit ->
                                                    ImportStep.leavingOut(
                                                            edit.key(), Action.UNREACHED, STOPPED))
                                    .orElse(step));
        }
        return internal()
                .keepingWhole(
                        entries.stream().map(entry -> edit(target, entry)).toList(),
                        steps,
                        edit -> preview(caller, edit));
    }

    /**
     * Returns the reason for each entry that would undo a change since the loss. The import then
     * skips the whole skill, prompt, MCP server or agent.
     */
    private Map<ConfigKey, Phrase> changedSinceLoss(
            Caller caller, Target target, List<Entry> entries) {
        var changes = ChangesSinceLoss.in(target.namespace(), configs, caller);
        Map<ConfigKey, String> texts = new TreeMap<>();
        entries.forEach(entry -> texts.put(key(target, entry), entry.text()));
        Map<ConfigKey, Phrase> reasons = new TreeMap<>();
        for (List<Patch> unit :
                internal().units(entries.stream().map(entry -> edit(target, entry)).toList())) {
            unit.stream()
                    .filter(edit -> preview(caller, edit).edit().isPresent())
                    .flatMap(
                            edit ->
                                    changes
                                            .objection(
                                                    edit.key(), texts.getOrDefault(edit.key(), ""))
                                            .stream())
                    .findFirst()
                    .ifPresent(reason -> unit.forEach(edit -> reasons.put(edit.key(), reason)));
        }
        return reasons;
    }

    private InternalImport internal() {
        return new InternalImport(configs.editor().rules());
    }

    /**
     * Returns the skills, prompts, MCP servers and agents that exist with other contents. Adding
     * their missing files would mix two skills, and could publish a draft. An equal part is no
     * conflict, so an import can complete an interrupted import.
     */
    private Set<InternalConfig> differingOwners(Caller caller, Target target, List<Entry> entries) {
        var stored = configs.internal().in(target.namespace());
        Predicate<Patch> createsNamesake =
                edit ->
                        configs.internal()
                                .createsNamesake(
                                        edit.key(),
                                        InternalImport.owner(edit)
                                                .map(stored::get)
                                                .orElse(List.of()));
        return entries.stream()
                .map(entry -> edit(target, entry))
                .filter(edit -> InternalImport.owner(edit).isPresent())
                .filter(
                        createsNamesake.or(
                                edit -> preview(caller, edit).action() == Action.OVERWRITE))
                .flatMap(edit -> InternalImport.owner(edit).stream())
                .collect(toSet());
    }

    private boolean exists(Caller caller, ConfigKey key) {
        try {
            return configs.findReplaced(caller, key).isPresent();
        } catch (FaultException _) {
            return false; // The error is reported later, when the entry is published.
        }
    }

    /** A running import, with its results so far. */
    private final class Import {
        private final Caller caller;
        private final Target target;
        private final Map<ConfigKey, ExpectedVersion> seen;
        private final List<NotStored> failed = new ArrayList<>();
        private final List<NotStored> skipped = new ArrayList<>();
        private int stored;
        private boolean isInterrupted;

        /**
         * The first error that affects the whole import, such as a missing permission or a missing
         * leader.
         */
        private Optional<Fault> obstacle = Optional.empty();

        Import(Caller caller, Target target, Map<ConfigKey, ExpectedVersion> seen) {
            this.seen = seen;
            this.caller = caller;
            this.target = target;
        }

        void reportLeftOut(ImportStep step) {
            boolean isSkipped = step.action() == Action.SKIP || step.action() == Action.UNREACHED;
            ConfigKey key = step.name().in(target.namespace());
            (isSkipped ? skipped : failed).add(new NotStored(key, step.reason().orElseThrow()));
        }

        /** Writes the edits of a preview, or throws if any of them fails. */
        void publishAtomically(List<ImportStep> steps) {
            StageFailures.await(
                    write(steps.stream().flatMap(step -> step.directEdit().stream()).toList()));
            for (ImportStep step : steps) {
                if (step.directEdit().isPresent() || step.action() == Action.UNCHANGED) {
                    stored++;
                } else {
                    reportLeftOut(step);
                }
            }
        }

        /** Writes single configurations concurrently, and then the larger units one by one. */
        void publish(List<List<Patch>> batch) {
            List<List<Patch>> singles = batch.stream().filter(unit -> unit.size() == 1).toList();
            List<CompletableFuture<Void>> published = singles.stream().map(this::write).toList();
            for (int i = 0; i < singles.size(); i++) {
                await(singles.get(i), published.get(i));
            }
            batch.stream().filter(unit -> unit.size() > 1).forEach(this::publishInOrder);
        }

        /** Stops at the first failure, so that no index is written without its files. */
        private void publishInOrder(List<Patch> unit) {
            boolean goesOn = !isInterrupted;
            for (List<Patch> edits : InternalImport.writes(unit)) {
                if (goesOn) {
                    goesOn = await(edits, write(edits));
                } else {
                    edits.forEach(edit -> skipped.add(new NotStored(edit.key(), STOPPED)));
                }
            }
        }

        /** Records the result of a write, and returns whether the write has succeeded. */
        private boolean await(List<Patch> edits, CompletableFuture<Void> written) {
            try {
                written.join();
                stored += edits.size();
                return true;
            } catch (CompletionException e) {
                Fault fault = StageFailures.fault(e).orElseThrow(() -> e);
                edits.forEach(edit -> reportRefused(edit.key(), fault));
                return false;
            }
        }

        private CompletableFuture<Void> write(List<Patch> edits) {
            try {
                var options = new ConfigEditor.Options(target.user(), true);
                return configs.editor()
                        .write(
                                caller.expecting(expected(edits)),
                                List.<ConfigEdit>copyOf(edits),
                                options)
                        .toCompletableFuture();
            } catch (FaultException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        private ExpectedVersion expected(List<Patch> edits) {
            List<String> digests =
                    edits.stream()
                            .map(
                                    edit ->
                                            seen.getOrDefault(edit.key(), ExpectedVersion.ANY)
                                                    .digest())
                            .toList();
            return digests.contains("")
                    ? ExpectedVersion.ANY
                    : new ExpectedVersion(String.join(",", digests));
        }

        private void reportRefused(ConfigKey key, Fault fault) {
            switch (fault) {
                case Fault.Conflict _ -> {
                    (target.policy() == ImportPolicy.SKIP ? skipped : failed)
                            .add(new NotStored(key, EXISTS));
                    return;
                }
                case Fault.Invalid _,
                        Fault.TooLarge _,
                        Fault.FailedPrecondition _,
                        Fault.NotFound _ -> {}
                case Fault.Denied _, Fault.Unauthenticated _ ->
                        obstacle = obstacle.or(() -> Optional.of(fault));
                case Fault.Busy _,
                        Fault.NoLeader _,
                        Fault.Unavailable _,
                        Fault.OutcomeUnknown _ -> {
                    obstacle = obstacle.or(() -> Optional.of(fault));
                    isInterrupted = true;
                }
            }
            failed.add(new NotStored(key, fault.phrase()));
        }

        Report report() {
            if (stored == 0 && obstacle.isPresent()) {
                throw new FaultException(obstacle.get());
            }
            return new Report(stored, List.copyOf(failed), List.copyOf(skipped));
        }
    }

    private Patch edit(Target target, Entry entry) {
        return new Patch(
                key(target, entry),
                Optional.of(configs.internal().copied(key(target, entry), entry.text())),
                Optional.of(entry.type()).filter(type -> !type.isEmpty()),
                Optional.of(entry.encryptedKey()).filter(dataKey -> !dataKey.isEmpty()),
                entry.isComplete() && !target.followsNacos()
                        ? clearingAbsent(entry.metadata(), key(target, entry))
                        : entry.metadata(),
                target.policy().overwrites() ? Optional.empty() : Optional.of(Expected.NOTHING));
    }

    /** Adds an empty value for each field that only the stored configuration has. */
    private ConfigMetadata clearingAbsent(ConfigMetadata given, ConfigKey key) {
        ConfigMetadata stored =
                configs.internal()
                        .stored()
                        .formal(key)
                        .map(Configuration::metadata)
                        .orElse(ConfigMetadata.NONE);
        return new ConfigMetadata(
                given.app().or(() -> stored.app().map(_ -> "")),
                given.tags().or(() -> stored.tags().map(_ -> List.of())),
                given.desc().or(() -> stored.desc().map(_ -> "")),
                given.use(),
                given.effect(),
                given.schema());
    }

    private static ConfigKey key(Target target, Entry entry) {
        return new ConfigKey(target.namespace(), entry.group(), entry.dataId());
    }
}
