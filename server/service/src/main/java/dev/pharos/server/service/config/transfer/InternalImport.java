package dev.pharos.server.service.config.transfer;

import dev.pharos.core.config.Configuration;
import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ConfigChange.Version;
import dev.pharos.server.service.config.ConfigName;
import dev.pharos.server.service.config.edit.ConfigEdit.Patch;
import dev.pharos.server.service.config.edit.EditRules;
import dev.pharos.server.service.config.edit.InternalConfigs;
import dev.pharos.server.service.config.transfer.ImportStep.Action;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.service.layout.Layouts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Makes an import treat each skill, prompt, MCP server and agent as one thing. See {@link
 * InternalConfigs}.
 */
record InternalImport(EditRules rules) {
    /** This many bytes of contents fit into one entry of the replicated log. */
    private static final long WRITE_MAX_BYTES = 9 << 20;

    private static final Set<Action> FAILURES =
            Set.of(Action.REFUSE, Action.STOP, Action.UNREACHED);

    static Optional<InternalConfig> owner(Patch edit) {
        return InternalConfig.of(edit.key(), edit.metadata());
    }

    /**
     * Leaves out all writes of each owner that cannot be imported completely.
     *
     * @param edits the edit of each entry, in the order of the steps
     * @param preview checks the permissions and the limits of an edit
     */
    List<ImportStep> keepingWhole(
            List<Patch> edits, List<ImportStep> steps, Function<Patch, ImportStep> preview) {
        Map<InternalConfig, List<Integer>> places = new HashMap<>();
        IntStream.range(0, edits.size())
                .forEach(
                        i ->
                                owner(edits.get(i))
                                        .ifPresent(
                                                owner ->
                                                        places.computeIfAbsent(
                                                                        owner,
                                                                        _ -> new ArrayList<>())
                                                                .add(i)));
        if (places.isEmpty()) {
            return steps;
        }
        var stored = rules.internal().in(edits.getFirst().key().namespace());
        List<ImportStep> result = new ArrayList<>(steps);
        places.forEach(
                (owner, own) -> {
                    List<ImportStep> planned =
                            own.stream()
                                    .map(steps::get)
                                    .map(step -> step.edit().map(preview).orElse(step))
                                    .toList();
                    Optional<ImportStep> failed =
                            planned.stream()
                                    .filter(step -> FAILURES.contains(step.action()))
                                    .findFirst();
                    Action action =
                            failed.filter(step -> step.action() != Action.REFUSE).isPresent()
                                    ? Action.UNREACHED
                                    : Action.REFUSE;
                    Optional<Phrase> obstacle =
                            failed.map(step -> leftOut(owner, step))
                                    .or(
                                            () ->
                                                    damage(
                                                            owner,
                                                            stored.getOrDefault(owner, List.of()),
                                                            planned))
                                    .or(() -> mixture(planned));
                    for (int i : own) {
                        if (obstacle.isPresent() && steps.get(i).edit().isPresent()) {
                            result.set(
                                    i,
                                    ImportStep.leavingOut(
                                            edits.get(i).key(), action, obstacle.get()));
                        }
                    }
                });
        return result;
    }

    private static Phrase leftOut(InternalConfig owner, ImportStep failed) {
        return new Phrase(
                        "{owner} is left out, because its part {name} cannot be imported: {reason}")
                .with("owner", owner.phrase())
                .with("name", failed.name())
                .with("reason", failed.reason().orElseThrow());
    }

    private Optional<Phrase> damage(
            InternalConfig owner, List<Configuration> parts, List<ImportStep> steps) {
        Map<ConfigKey, Optional<Version>> changes = new HashMap<>();
        steps.forEach(
                step ->
                        step.edit()
                                .ifPresent(
                                        edit -> changes.put(edit.key(), Optional.of(after(edit)))));
        return rules.internal().check(owner, parts, changes).map(Fault::phrase);
    }

    /**
     * Refuses to overwrite a published file without the index. The file may belong to a draft, or
     * to another skill with the same name.
     */
    private Optional<Phrase> mixture(List<ImportStep> steps) {
        List<Patch> overwriting =
                steps.stream()
                        .filter(step -> step.action() == Action.OVERWRITE)
                        .flatMap(step -> step.edit().stream())
                        .toList();
        return overwriting.stream()
                .findFirst()
                .flatMap(edit -> Layouts.indexOf(edit.key(), edit.metadata()))
                .filter(
                        index ->
                                steps.stream()
                                        .map(ImportStep::name)
                                        .noneMatch(ConfigName.of(index.key())::equals))
                .filter(
                        index ->
                                overwriting.stream()
                                        .map(Patch::key)
                                        .anyMatch(publishedFiles(index.key())::contains))
                .map(
                        index ->
                                new Phrase(
                                                "the import would change files of a"
                                                        + " published version of {owner}, but"
                                                        + " it does not contain the list of"
                                                        + " published versions. Publish a new"
                                                        + " version instead")
                                        .with("owner", index.owner()));
    }

    private List<ConfigKey> publishedFiles(ConfigKey index) {
        InternalConfigs internal = rules.internal();
        return internal.find(index)
                .map(version -> internal.listedIn(index, version))
                .orElse(List.of());
    }

    /**
     * Groups the edits of each owner into a unit, in which an index follows its files. Every other
     * edit is a unit by itself.
     */
    List<List<Patch>> units(List<Patch> edits) {
        Map<Object, List<Patch>> units = new LinkedHashMap<>();
        for (Patch edit : edits) {
            units.computeIfAbsent(
                            owner(edit).map(Object.class::cast).orElse(edit.key()),
                            _ -> new ArrayList<>())
                    .add(edit);
        }
        return units.values().stream()
                .map(unit -> unit.size() == 1 ? unit : indexesLast(unit))
                .toList();
    }

    private List<Patch> indexesLast(List<Patch> unit) {
        Set<ConfigKey> listed = new HashSet<>();
        unit.forEach(edit -> listed.addAll(rules.internal().listedIn(edit.key(), after(edit))));
        return unit.stream()
                .sorted(Comparator.comparing(edit -> !listed.contains(edit.key())))
                .toList();
    }

    /** Splits a unit into atomic writes. Only a very large unit needs more than one write. */
    static List<List<Patch>> writes(List<Patch> unit) {
        List<List<Patch>> writes = new ArrayList<>();
        long free = -1;
        for (Patch edit : unit) {
            long bytes =
                    MemorySize.utf8(edit.text().orElse(""))
                            + MemorySize.utf8(edit.key().toString());
            if (bytes > free) {
                writes.add(new ArrayList<>());
                free = WRITE_MAX_BYTES;
            }
            writes.getLast().add(edit);
            free -= bytes;
        }
        return writes;
    }

    private Version after(Patch edit) {
        Optional<Version> before = rules.internal().find(edit.key());
        return rules.apply(edit, before).over(before);
    }
}
