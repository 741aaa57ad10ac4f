package dev.pharos.server.service.link.configs;

import dev.pharos.core.link.LinkView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.link.configs.ConfigPlan.Action;
import dev.pharos.server.service.link.configs.ConfigPlan.Step;
import dev.pharos.server.service.link.configs.ConfigPlan.Withheld;
import dev.pharos.server.service.link.side.ConfigSide;
import dev.pharos.server.spi.link.LinkProblem;
import dev.pharos.server.spi.link.LinkProblem.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which writes of a {@link ConfigPlan} the link makes now. It holds back forbidden writes
 * and mass removals, and keeps each {@link Owner} whole.
 */
final class PlannedWrites {
    /**
     * If more configurations than this have disappeared from the source, the link keeps their
     * copies. All configurations of an {@link Owner} count as one.
     */
    private static final int REMOVALS_MAX = 10;

    final List<Step> steps = new ArrayList<>();
    final List<Withheld> withheld = new ArrayList<>();
    final List<LinkProblem> problems = new ArrayList<>();

    /** The owners of the configurations that differ. */
    final Map<ConfigKey, Owner> owners = new HashMap<>();

    /** The configurations that the link cannot read, or may not write. */
    final Set<ConfigKey> blocked = new HashSet<>();

    /** The steps that would remove the configurations that only the target has. */
    final List<Step> onlyAtTarget = new ArrayList<>();

    private final LocalConfigs local;
    private final ConfigSide other;
    private final LinkView.Entry entry;

    PlannedWrites(LocalConfigs local, ConfigSide other, LinkView.Entry entry) {
        this.local = local;
        this.other = other;
        this.entry = entry;
    }

    /**
     * Applies the rules that concern several writes. Call this after the last comparison. Blocks.
     *
     * @param recorded the number of configurations that the link has records of
     * @param knownOwners the owners of the configurations that only the target has. The caller
     *     keeps this map, so that the next poll need not read these configurations again.
     */
    void settle(int recorded, Map<Step, Optional<Owner>> knownOwners) {
        findOwners(knownOwners);
        withholdMassRemoval(recorded);
        keepOwnersWhole();
    }

    void block(ConfigKey key, IOException cause) {
        if (blocked.add(key)) {
            problems.add(Kind.COPY_FAILED.at(key, Phrase.messageOf(cause)));
        }
    }

    /** Adds the writes that an operator has approved. An owner needs approval for all its parts. */
    void approve(Set<Step> approved) {
        Set<String> waiting =
                withheld.stream()
                        .filter(one -> !approved.contains(one.step()))
                        .map(Withheld::unit)
                        .collect(Collectors.toSet());
        withheld.stream()
                .filter(one -> !waiting.contains(one.unit()))
                .forEach(one -> steps.add(one.step()));
        withheld.removeIf(one -> !waiting.contains(one.unit()));
        approved.stream().filter(step -> step.action() == Action.DESCRIBE).forEach(this::add);
    }

    void add(Step step) {
        if (isAllowed(step)) {
            steps.add(step);
        }
    }

    /** Returns whether protection and encryption allow a write. If not, records the problem. */
    boolean isAllowed(Step step) {
        boolean isProtected = step.imports() && local.isProtected(step.key());
        boolean isSecret = !step.imports() && local.holdsBack(GrayItems.configOf(step.key()));
        if (isProtected || isSecret) {
            blocked.add(step.key());
            problems.add((isProtected ? Kind.PROTECTED : Kind.SECRET).at(step.key()));
        }
        return !isProtected && !isSecret;
    }

    /**
     * Keeps the copies if the source seems to have lost its data: it lacks many configurations, or
     * all of them.
     */
    private void withholdMassRemoval(int recorded) {
        List<Step> removals =
                steps.stream().filter(step -> step.action() == Action.REMOVE).toList();
        List<ConfigKey> contents =
                removals.stream().map(Step::key).filter(key -> !GrayItems.includes(key)).toList();
        long objects =
                contents.stream().filter(key -> !owners.containsKey(key)).count()
                        + contents.stream()
                                .filter(owners::containsKey)
                                .map(owners::get)
                                .distinct()
                                .count();
        if (objects > REMOVALS_MAX || (objects > 1 && contents.size() == recorded)) {
            steps.removeIf(step -> step.action() == Action.REMOVE);
            removals.forEach(step -> withheld.add(new Withheld(step, Kind.MANY_REMOVED)));
        }
    }

    private void findOwners(Map<Step, Optional<Owner>> known) {
        steps.forEach(step -> findOwner(step.key()));
        withheld.forEach(one -> findOwner(one.step().key()));
        List.copyOf(blocked).forEach(this::findOwner);
        if (!owners.isEmpty()) {
            known.clear(); // a write must not depend on tags that may have changed
        }
        known.keySet().retainAll(new HashSet<>(onlyAtTarget));
        for (Step step : onlyAtTarget) {
            if (known.containsKey(step)) {
                known.get(step).ifPresent(owner -> owners.put(step.key(), owner));
            } else {
                findOwner(step.key());
                if (!blocked.contains(step.key())) {
                    known.put(step, Optional.ofNullable(owners.get(step.key())));
                }
            }
        }
    }

    private void findOwner(ConfigKey key) {
        try {
            Owner.of(local, other, key).ifPresent(owner -> owners.put(key, owner));
        } catch (IOException e) {
            block(key, e);
        }
    }

    private Set<Owner> ownersOf(Stream<ConfigKey> keys) {
        return keys.filter(owners::containsKey).map(owners::get).collect(Collectors.toSet());
    }

    /** Extends each obstacle and each conflict of a configuration to all parts of its owner. */
    private void keepOwnersWhole() {
        Set<Owner> stopped = ownersOf(blocked.stream());
        Predicate<Step> isStopped =
                step ->
                        !DubboEntries.includes(step.key())
                                && (blocked.contains(step.key())
                                        || stopped.contains(owners.get(step.key())));
        steps.removeIf(isStopped);
        withheld.removeIf(one -> isStopped.test(one.step()));

        Set<Owner> changed = mixedOwners();
        changed.addAll(
                ownersOf(
                        withheld.stream()
                                .filter(one -> one.reason() != Kind.MANY_REMOVED)
                                .map(one -> one.step().key())));
        withhold(steps, changed, conflict());
        withhold(onlyAtTarget, changed, conflict());
        withhold(
                steps, ownersOf(withheld.stream().map(one -> one.step().key())), Kind.MANY_REMOVED);

        withheld.replaceAll(
                one -> new Withheld(one.step(), one.reason(), nameOf(one.step().key())));
    }

    /**
     * Returns the owners whose copy would clash with parts that only the target has. They clash if
     * the link would remove a part that they may need, or if they belong to another object with the
     * same name.
     */
    private Set<Owner> mixedOwners() {
        List<Step> all =
                Stream.concat(steps.stream(), withheld.stream().map(Withheld::step)).toList();
        Set<Owner> shrinking =
                ownersOf(
                        all.stream().filter(step -> step.action() == Action.REMOVE).map(Step::key));
        Set<Owner> mixed = new HashSet<>(ownersOf(onlyAtTarget.stream().map(Step::key)));
        mixed.retainAll(ownersOf(all.stream().map(Step::key)));
        mixed.removeIf(
                owner ->
                        !shrinking.contains(owner)
                                && owner.parts(local.internal()).stream()
                                        .anyMatch(
                                                part ->
                                                        !entry.synced(part.key())
                                                                .last()
                                                                .isEmpty()));
        return mixed;
    }

    private void withhold(List<Step> from, Set<Owner> selected, Kind reason) {
        Predicate<Step> isSelected = step -> selected.contains(owners.get(step.key()));
        from.stream().filter(isSelected).forEach(step -> withheld.add(new Withheld(step, reason)));
        from.removeIf(isSelected);
    }

    /** Returns the name of a configuration's owner, or else the name of the configuration. */
    String nameOf(ConfigKey key) {
        Owner owner = owners.get(key);
        return owner == null ? key.toString() : owner.name();
    }

    private Kind conflict() {
        return entry.link().configs().direction().imports()
                ? Kind.CHANGED_HERE
                : Kind.CHANGED_THERE;
    }

    /** Returns the problems. An owner is named instead of its parts. */
    List<LinkProblem> allProblems(List<ConfigKey> keysThere) {
        Map<String, String> names = new HashMap<>();
        owners.forEach((key, owner) -> names.put(key.toString(), owner.name()));
        Set<LinkProblem> all = new LinkedHashSet<>();
        for (LinkProblem one : problems) {
            String name = names.get(one.item().english());
            all.add(name == null ? one : one.kind().at(name, one.detail()));
        }
        Set<String> shared = owners.isEmpty() ? Set.of() : ownersOnBothSides(keysThere);
        for (Step step : onlyAtTarget) {
            String name = nameOf(step.key());
            all.add(
                    (step.imports() ? Kind.ONLY_HERE : Kind.ONLY_THERE)
                            .at(shared.contains(name) ? step.key().toString() : name));
        }
        Map<String, Kind> reasons = new HashMap<>();
        for (Withheld one : withheld) {
            // An owner that has lost only some of its parts has changed.
            boolean isChanged = one.reason() != Kind.MANY_REMOVED && shared.contains(one.unit());
            reasons.merge(
                    one.unit(),
                    isChanged ? conflict() : one.reason(),
                    (first, second) -> first == second ? first : conflict());
        }
        reasons.forEach((name, reason) -> all.add(reason.at(name)));
        return List.copyOf(all);
    }

    private Set<String> ownersOnBothSides(List<ConfigKey> keysThere) {
        Set<String> names = new HashSet<>();
        for (ConfigKey key : keysThere) {
            local.internal()
                    .find(key)
                    .flatMap(one -> Owner.nameOf(key, one.metadata()))
                    .ifPresent(names::add);
        }
        return names;
    }
}
