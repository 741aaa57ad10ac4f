package dev.pharos.server.service.rollback;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.server.service.config.ConfigName;
import dev.pharos.server.service.config.FormerVersions;
import dev.pharos.server.service.config.PastState;
import dev.pharos.server.service.config.PastState.Cause;
import dev.pharos.server.service.config.PastState.Unknown;
import dev.pharos.server.service.config.PastStates;
import dev.pharos.server.service.config.PastStates.Past;
import dev.pharos.server.service.config.edit.ApprovedChanges;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.config.edit.InternalConfigs;
import dev.pharos.server.service.config.edit.ProposedEdit;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.service.review.ChangePlanner;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.store.HistoryArchive;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.HistoryCut;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the change request that takes a namespace back to a former time. It changes nothing. The
 * caller submits the planned edits like any other change request.
 *
 * <p>Errors are thrown as a {@code FaultException}. The class is thread-safe, and its methods
 * block.
 */
public record RollbackPlanner(PastStates states, ChangePlanner planner, ApprovedChanges approved) {

    /**
     * The size of a part of a rollback that exceeds one change request. Such a rollback cannot be
     * atomic, and a small transaction ends within the write timeout even on a busy database.
     */
    private static final int PART_SIZE = 500;

    /** With more names, one scan of the namespace is cheaper than one query for each name. */
    private static final int QUERIES_MAX = 100;

    /** Names the first change that is undone. */
    public sealed interface Target {
        /** The changes at this time and later are undone. */
        record Time(Instant at) implements Target {}

        /** The change of this history row and all later changes are undone. */
        record Entry(long number) implements Target {}
    }

    /**
     * The configurations to roll back.
     *
     * @param user selects the configurations that this user has changed since that time
     * @param names each DATA_ID or GROUP/DATA_ID, or an empty list for all configurations
     */
    public record Selection(
            Namespace namespace,
            Target to,
            Optional<String> group,
            Optional<String> user,
            List<String> names) {

        private boolean hasName(ConfigKey key) {
            return group.map(key.group()::equals).orElse(true)
                    && (names.isEmpty() || names.stream().anyMatch(name -> isNamed(key, name)));
        }

        /** The author of a change without a history row is unknown, so it may be the user. */
        private boolean selects(Past past) {
            return hasName(past.key())
                    && (past.state() instanceof Unknown
                            || user.map(past.users()::contains).orElse(true));
        }

        private boolean needsChange(Past past) {
            return selects(past) && !(past.state() instanceof PastState.Unchanged);
        }

        private static boolean isNamed(ConfigKey key, String name) {
            return name.equals(key.dataId()) || name.equals(ConfigName.of(key).toString());
        }
    }

    /**
     * A planned change, and the former state that it restores.
     *
     * @param hasGray whether the configuration has a gray release now
     * @param part the number of the part of the plan. The steps of one part can be published alone.
     */
    public record Step(ConfigChange change, Past past, boolean hasGray, String digest, int part) {}

    /** A configuration that the plan does not roll back, or rolls back only in part. */
    public record Doubt(ConfigKey key, Unknown why) {}

    /**
     * The result of planning.
     *
     * @param to the time of the target
     * @param steps the changes that fit into one change request
     * @param remaining the number of further changes, at most. The next plan has them, after these
     *     steps are published.
     * @param mayLackDeleted whether the history may lack configurations that were deleted since
     *     that time
     */
    public record Plan(
            Instant to,
            List<Step> steps,
            List<Doubt> doubts,
            int remaining,
            boolean mayLackDeleted,
            List<Phrase> warnings) {}

    /** Plans the changes of the configurations that the caller may read. */
    public Plan plan(Caller caller, Selection selection) {
        states.history().requireSomeRead(caller, selection.namespace());
        approved.catchUp();
        states.history()
                .stateMachine()
                .historyArchive()
                .ifPresent(HistoryArchive::recordOutsideChanges);
        HistoryCut cut = cut(selection.to());
        PastStates.Found found = states.before(cut, selection.namespace(), exactKeys(selection));
        List<Past> readable =
                states.history()
                        .log()
                        .access()
                        .readable(
                                caller,
                                Resource.configs(selection.namespace()),
                                found.configs(),
                                one -> Resource.of(one.key()));
        requireKnownNames(selection, readable);
        Optional<Unknown> missing = found.gap().filter(_ -> selection.names().isEmpty());
        if (missing.isEmpty()) {
            selection.user().ifPresent(user -> requireKnownUser(selection, user, readable));
        }
        Draft draft = new Draft();
        missing.ifPresent(
                gap ->
                        draft.warnings.add(
                                new Phrase(
                                                "configurations that were"
                                                        + " deleted since that time may"
                                                        + " be missing from this list,"
                                                        + " because {reason}")
                                        .with("reason", gap.reason())));
        List<List<Past>> units =
                units(readable).stream()
                        .filter(unit -> unit.stream().anyMatch(selection::needsChange))
                        .toList();
        var former =
                new FormerVersions(
                        planner.configs(),
                        units.stream()
                                .flatMap(List::stream)
                                .flatMap(
                                        one ->
                                                one.state() instanceof PastState.InRow(long row)
                                                        ? Stream.of(row)
                                                        : Stream.empty())
                                .toList());
        units.forEach(unit -> plan(caller, unit, former, draft));
        Set<ConfigKey> removed =
                draft.steps.stream()
                        .map(Step::change)
                        .filter(change -> change.after().isEmpty())
                        .map(ConfigChange::key)
                        .collect(Collectors.toSet());
        var grays = new ChangedGrays(planner.configs(), caller, selection.user());
        for (Past one : readable) {
            if (selection.hasName(one.key()) && !(one.state() instanceof Unknown)) {
                one.doubt().ifPresent(why -> draft.doubts.add(new Doubt(one.key(), why)));
                // A removal also ends the gray releases.
                if (!removed.contains(one.key())) {
                    grays.of(one).forEach(why -> draft.doubts.add(new Doubt(one.key(), why)));
                }
            }
        }
        draft.warnAboutClocks();
        selection.user().ifPresent(draft::warnAboutOthersThan);
        return new Plan(
                Instant.ofEpochMilli(cut.millis()),
                draft.steps,
                draft.doubts,
                draft.remaining,
                missing.isPresent(),
                draft.warnings);
    }

    private HistoryCut cut(Target target) {
        ConfigStateMachine stored = states.history().stateMachine();
        Instant now = Instant.ofEpochMilli(stored.clock().millis());
        return switch (target) {
            case Target.Entry(long number) ->
                    HistoryCut.before(stored, number)
                            .orElseThrow(
                                    () ->
                                            new FaultException(
                                                    new Fault.NotFound(
                                                            new Phrase("history row"),
                                                            Long.toString(number))));
            case Target.Time(Instant at) -> {
                if (at.isAfter(now.plus(HistoryCut.CLOCK_TOLERANCE))
                        || at.isBefore(Instant.EPOCH)) {
                    throw FaultException.invalid(
                            "to",
                            at.toString(),
                            new Phrase("a time in the past; the clock of the node shows {time}")
                                    .with("time", now.truncatedTo(ChronoUnit.SECONDS)));
                }
                yield HistoryCut.at(stored, at.toEpochMilli(), now.toEpochMilli());
            }
        };
    }

    /** Returns the keys if the selection names them, so that a database can use its index. */
    private List<ConfigKey> exactKeys(Selection selection) {
        List<ConfigKey> keys =
                selection.group().stream()
                        .flatMap(
                                group ->
                                        selection.names().stream()
                                                .distinct()
                                                .map(
                                                        name ->
                                                                new ConfigKey(
                                                                        selection.namespace(),
                                                                        group,
                                                                        name)))
                        .toList();
        boolean needsOthers =
                keys.stream()
                        .anyMatch(key -> key.dataId().contains("/") || internal().mayBePart(key));
        return needsOthers || keys.size() > QUERIES_MAX ? List.of() : keys;
    }

    /** Refuses a mistyped name, which would otherwise look like "nothing has changed". */
    private static void requireKnownNames(Selection selection, List<Past> known) {
        List<ConfigKey> keys = known.stream().map(Past::key).filter(selection::hasName).toList();
        Optional<String> unknown =
                selection.names().stream()
                        .filter(
                                name ->
                                        keys.stream()
                                                .noneMatch(key -> Selection.isNamed(key, name)))
                        .findFirst()
                        .or(() -> selection.group().map(_ -> "*").filter(_ -> keys.isEmpty()));
        if (unknown.isEmpty() && keys.isEmpty()) {
            throw FaultException.failedPrecondition(
                    Fault.Topic.EMPTY_SELECTION,
                    selection.namespace().id(),
                    new Phrase(
                            "it has neither configurations nor a history. Check its id,"
                                    + " and your permission to read it"));
        }
        if (unknown.isPresent()) {
            throw FaultException.failedPrecondition(
                    Fault.Topic.EMPTY_SELECTION,
                    selection.namespace().id(),
                    new Phrase(
                                    "neither its configurations nor its history contain"
                                            + " {name}. Check the names, and your permission to"
                                            + " read them")
                            .with(
                                    "name",
                                    selection.group().map(group -> group + "/").orElse("")
                                            + unknown.get()));
        }
    }

    /** Refuses a mistyped user, who would otherwise look like "nothing has changed". */
    private static void requireKnownUser(Selection selection, String user, List<Past> known) {
        boolean hasChangedGray =
                known.stream()
                        .filter(past -> selection.hasName(past.key()))
                        .anyMatch(past -> past.hasGrayChangedBy(user));
        if (!hasChangedGray && known.stream().noneMatch(selection::selects)) {
            throw FaultException.failedPrecondition(
                    Fault.Topic.EMPTY_SELECTION,
                    selection.namespace().id(),
                    new Phrase(
                                    "the user {user} has changed none of the selected"
                                            + " configurations since that time. Check the name of"
                                            + " the user")
                            .with("user", user));
        }
    }

    /** Groups the parts of each skill, prompt, MCP server and agent, which go back together. */
    private static Collection<List<Past>> units(List<Past> all) {
        Map<Object, List<Past>> units = new LinkedHashMap<>();
        for (Past one : all) {
            units.computeIfAbsent(
                            one.owner().map(Object.class::cast).orElse(one.key()),
                            _ -> new ArrayList<>())
                    .add(one);
        }
        return units.values();
    }

    private void plan(Caller caller, List<Past> unit, FormerVersions former, Draft draft) {
        List<Past> changed =
                unit.stream().filter(one -> !(one.state() instanceof PastState.Unchanged)).toList();
        if (draft.remaining > 0
                && changed.stream().noneMatch(one -> one.state() instanceof Unknown)) {
            draft.remaining +=
                    changed.size(); // The request is full, so the contents are not needed yet.
            return;
        }
        List<ProposedEdit> edits = new ArrayList<>();
        Draft own = new Draft();
        for (Past one : changed) {
            Optional<Unknown> obstacle = prepare(caller, one, former, edits, own);
            if (obstacle.isPresent()) {
                draft.leaveOut(changed, one, obstacle.get());
                return;
            }
        }
        Map<ConfigKey, Past> byKey =
                changed.stream().collect(Collectors.toMap(Past::key, one -> one));
        try {
            for (ConfigChange change :
                    planner.plan(
                            caller,
                            List.of(),
                            new ChangePlanner.Edits(edits, _ -> false, true),
                            former)) {
                change.contents().forEach(ConfigContent::requireReadable);
                boolean hasGray =
                        planner.rules()
                                .stateMachine()
                                .view(change.key())
                                .filter(view -> !view.grays().isEmpty())
                                .isPresent();
                own.steps.add(
                        new Step(
                                change,
                                Objects.requireNonNull(byKey.get(change.key())),
                                hasGray,
                                planner.digestBefore(change),
                                draft.steps.size() / PART_SIZE));
            }
            draft.add(own);
        } catch (FaultException e) {
            draft.leaveOut(changed, changed.getFirst(), obstacle(changed.getFirst().key(), e));
        }
    }

    /** Adds the edit of a configuration to the list, or returns why there can be no edit. */
    private Optional<Unknown> prepare(
            Caller caller,
            Past past,
            FormerVersions former,
            List<ProposedEdit> edits,
            Draft notes) {
        ConfigKey key = past.key();
        switch (past.state()) {
            case Unknown unknown -> {
                return Optional.of(unknown);
            }
            case PastState.Unchanged _ -> {}
            case PastState.Absent _ -> edits.add(new ConfigEdit.Remove(key, Optional.empty()));
            case PastState.InRow(long row) -> {
                edits.add(new ProposedEdit.Restore(key, row, Optional.empty(), Optional.empty()));
                try {
                    return examine(past, former.get(caller, key, row), notes);
                } catch (FaultException e) {
                    return Optional.of(obstacle(key, e));
                }
            }
        }
        return Optional.empty();
    }

    /** Notes the parts of a former version that do not come back. */
    private Optional<Unknown> examine(Past past, HistoryRow.Body former, Draft notes) {
        ConfigKey key = past.key();
        if (!former.hasMetadata()) {
            if (internal().mayBePart(key)) {
                return Optional.of(
                        new Unknown(
                                Cause.OLD_TABLES,
                                new Phrase(
                                        "tables older than Nacos 2.5 do not record the"
                                                + " tags that skills, prompts, MCP servers and"
                                                + " agents need")));
            }
            notes.doubts.add(
                    new Doubt(
                            key,
                            new Unknown(
                                    Cause.OLD_TABLES,
                                    new Phrase(
                                            "only its content is rolled back, because tables"
                                                    + " older than Nacos 2.5 do not record the"
                                                    + " type, the description and the tags"))));
        }
        String text = former.content().text();
        if (Layouts.hasScope(key) && !internal().copied(key, text).equals(text)) {
            past.owner()
                    .ifPresent(
                            owner ->
                                    notes.warnings.add(
                                            new Phrase(
                                                            "{owner} was public at that"
                                                                    + " time. A rollback does not"
                                                                    + " make it public again")
                                                    .with("owner", owner.phrase())));
        }
        return Optional.empty();
    }

    /**
     * Turns the failure of one configuration into its reason. A failure of the database ends the
     * plan.
     */
    private Unknown obstacle(ConfigKey key, FaultException failure) {
        if (!(failure.fault() instanceof Fault.Unavailable)) {
            return new Unknown(Cause.REFUSED, failure.phrase());
        }
        states.history()
                .stateMachine()
                .historyArchive()
                .ifPresent(archive -> archive.scan(key, _ -> {}));
        return new Unknown(Cause.UNREADABLE, failure.phrase());
    }

    private InternalConfigs internal() {
        return planner.rules().internal();
    }

    /** A plan while it is being collected. */
    private static final class Draft {
        private final List<Step> steps = new ArrayList<>();
        private final List<Doubt> doubts = new ArrayList<>();
        private final List<Phrase> warnings = new ArrayList<>();
        private long bytes;
        private int remaining;

        /** Adds all steps of a unit, or none if the change request would become too large. */
        void add(Draft unit) {
            doubts.addAll(unit.doubts);
            warnings.addAll(unit.warnings);
            long more = unit.steps.stream().mapToLong(step -> step.change().bytes()).sum();
            if (steps.size() + unit.steps.size() > ChangePlanner.CHANGES_MAX
                    || bytes + more > ChangePlanner.BYTES_MAX) {
                remaining += unit.steps.size();
            } else {
                steps.addAll(unit.steps);
                bytes += more;
            }
        }

        void leaveOut(List<Past> unit, Past culprit, Unknown why) {
            Phrase reason =
                    culprit.owner()
                            .map(
                                    owner ->
                                            new Phrase(
                                                            "{owner} stays as it is,"
                                                                    + " because its part {name}"
                                                                    + " cannot be rolled back:"
                                                                    + " {reason}")
                                                    .with("owner", owner.phrase())
                                                    .with("name", ConfigName.of(culprit.key()))
                                                    .with("reason", why.reason()))
                            .orElse(why.reason());
            unit.forEach(one -> doubts.add(new Doubt(one.key(), new Unknown(why.cause(), reason))));
        }

        void warnAboutClocks() {
            List<ConfigKey> early =
                    steps.stream()
                            .map(Step::past)
                            .filter(Past::undoesEarlierTime)
                            .map(Past::key)
                            .toList();
            if (!early.isEmpty()) {
                warnings.add(
                        new Phrase(
                                        "a clock was wrong. The changes of these configurations"
                                                + " have earlier times, but were made after"
                                                + " the first"
                                                + " undone change, so they are undone too: {keys}")
                                .with("keys", ConfigKey.briefPhrase(early)));
            }
        }

        void warnAboutOthersThan(String user) {
            List<ConfigKey> shared =
                    steps.stream()
                            .map(Step::past)
                            .filter(past -> !List.of(user).containsAll(past.users()))
                            .map(Past::key)
                            .toList();
            if (!shared.isEmpty()) {
                warnings.add(
                        new Phrase(
                                        "other users have also changed these"
                                                + " configurations, and the rollback undoes their"
                                                + " changes too: {keys}")
                                .with("keys", ConfigKey.briefPhrase(shared)));
            }
        }
    }
}
