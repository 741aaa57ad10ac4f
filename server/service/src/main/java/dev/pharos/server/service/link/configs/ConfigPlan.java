package dev.pharos.server.service.link.configs;

import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.link.Link;
import dev.pharos.core.link.LinkState;
import dev.pharos.core.link.LinkView;
import dev.pharos.core.link.LinkView.Synced.Phase;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.link.side.ConfigSide;
import dev.pharos.server.service.link.side.OtherSide;
import dev.pharos.server.service.link.side.Survey;
import dev.pharos.server.service.link.side.ThisSide;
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
import java.util.stream.Collectors;

/**
 * Compares each configuration with the record of the link, and passes the needed write to {@link
 * PlannedWrites}. Creating a plan changes nothing.
 *
 * <p>The side that configurations are copied from is the source, and the side that they are copied
 * to is the target. The target's version is replaced only if it is still the last version that both
 * sides had.
 */
public final class ConfigPlan {
    /** The link remembers this many removed copies, in case the target goes back in time. */
    private static final int REMEMBERED_REMOVALS_MAX = 10_000;

    /**
     * One write to one side.
     *
     * @param imports whether the write goes to this cluster
     * @param targetMd5 the md5 that the written side has now, or an empty string if it lacks the
     *     configuration
     */
    public record Step(
            ConfigKey key, boolean imports, Action action, String sourceMd5, String targetMd5) {}

    /** What a step does to the written side. */
    public enum Action {
        COPY,
        REMOVE,
        /** Copies the type, the description and the tags of a content that is equal already. */
        DESCRIBE,
        /** Adds the applications of a Dubbo mapping. */
        MERGE
    }

    /**
     * A write that needs the consent of an operator.
     *
     * @param unit the name of the configuration, or of its {@link Owner}
     */
    public record Withheld(Step step, Kind reason, String unit) {
        Withheld(Step step, Kind reason) {
            this(step, reason, step.key().toString());
        }
    }

    final PlannedWrites writes;

    /** The changes to the record of the versions that the link may replace. */
    final List<LinkView.Synced> synced = new ArrayList<>();

    /** The configurations of the other side. */
    final List<ConfigKey> keysThere = new ArrayList<>();

    public int equal;

    /** Whether each configuration that may hold the scope of a skill is equal on both sides. */
    final Map<ConfigKey, Boolean> scopeHolders = new HashMap<>();

    private final ConfigSide other;
    private final LocalConfigs local;
    private final LinkView.Entry entry;

    private ConfigPlan(LocalConfigs local, ConfigSide other, LinkView.Entry entry) {
        this.other = other;
        this.local = local;
        this.entry = entry;
        this.writes = new PlannedWrites(local, other, entry);
    }

    /**
     * Compares the configurations of both sides. Blocks.
     *
     * @param newGrays the configurations that may have a gray release which the link has not
     *     recorded
     * @param knownOwners see {@link PlannedWrites#settle}
     */
    static ConfigPlan of(
            LocalConfigs local,
            ConfigSide other,
            LinkView.Entry entry,
            List<Namespace> namespaces,
            Set<ConfigKey> newGrays,
            Map<Step, Optional<Owner>> knownOwners) {
        ConfigPlan plan = new ConfigPlan(local, other, entry);
        plan.forgetRemovals();
        List<ConfigKey> keys =
                entry.synced().values().stream()
                        .filter(one -> !one.isRemoved())
                        .map(LinkView.Synced::key)
                        .filter(key -> !PublicCopies.isRecord(key))
                        .toList();
        Map<Namespace, Set<ConfigKey>> recorded =
                keys.stream()
                        .filter(key -> !GrayItems.includes(key))
                        .collect(Collectors.groupingBy(ConfigKey::namespace, Collectors.toSet()));
        for (Namespace namespace : namespaces) {
            try {
                Map<ConfigKey, String> there = other.md5s(namespace);
                plan.compare(
                        local.md5s(namespace),
                        there,
                        recorded.getOrDefault(namespace, Set.of()),
                        other.unclear(namespace));
            } catch (IOException e) {
                Phrase item = new Phrase("configurations of the namespace {namespace}");
                plan.writes.problems.add(
                        LinkProblem.unreadable(item.with("namespace", namespace), e));
            }
        }
        if (other.revealsDetails() && entry.link().configs().direction() != Link.Direction.NONE) {
            Set<ConfigKey> items = new LinkedHashSet<>();
            newGrays.forEach(key -> items.add(GrayItems.itemOf(key)));
            local.withGrays().forEach(key -> items.add(GrayItems.itemOf(key)));
            keys.stream().filter(GrayItems::includes).forEach(items::add);
            items.removeIf(item -> !namespaces.contains(item.namespace()));
            items.forEach(item -> plan.compareGray(item));
        }
        plan.writes.settle(recorded.values().stream().mapToInt(Set::size).sum(), knownOwners);
        return plan;
    }

    /** Returns the first plan that a link would make with the options of this entry. Blocks. */
    public static ConfigPlan preview(
            ThisSide here, OtherSide other, LinkView.Entry entry, Survey survey) {
        LocalConfigs local = new LocalConfigs(here, entry.link());
        return of(local, other.configs(), entry, survey.namespaces(), Set.of(), new HashMap<>());
    }

    private void compareGray(ConfigKey item) {
        try {
            compare(
                    item,
                    GrayItems.md5(GrayItems.read(local, item)),
                    GrayItems.md5(GrayItems.read(other, item)));
        } catch (IOException e) {
            writes.problems.add(LinkProblem.unreadable(item, e));
        }
    }

    private void compare(
            Map<ConfigKey, String> here,
            Map<ConfigKey, String> there,
            Set<ConfigKey> recorded,
            Map<ConfigKey, Phrase> unclear) {
        Set<ConfigKey> keys = new HashSet<>(recorded);
        keys.addAll(here.keySet());
        keys.addAll(there.keySet());
        keysThere.addAll(there.keySet());
        keys.removeAll(unclear.keySet());
        writes.blocked.addAll(unclear.keySet());
        unclear.forEach(
                (key, reason) -> writes.problems.add(Kind.UNREADABLE_THERE.at(key, reason)));
        for (ConfigKey key : keys) {
            String md5Here = here.getOrDefault(key, "");
            String md5There = there.getOrDefault(key, "");
            if (LocalConfigs.mayAdapt(key)) {
                scopeHolders.put(key, md5Here.equals(md5There));
            }
            boolean isEquivalent = DubboEntries.includes(key) && !DubboEntries.isMapping(key);
            if (!md5Here.isEmpty()
                    && !md5There.isEmpty()
                    && (isEquivalent || md5Here.equals(md5There))) {
                equal++;
            }
            if (DubboEntries.includes(key)) {
                compareDubbo(key, md5Here, md5There);
            } else {
                compare(key, md5Here, md5There);
            }
        }
    }

    private void compare(ConfigKey key, String md5Here, String md5There) {
        if (md5Here.equals(md5There)) {
            note(LinkView.Synced.equal(key, fingerprint(key, md5Here)));
        } else if (entry.link().configs().direction() != Link.Direction.NONE) {
            boolean imports = entry.link().configs().direction().imports();
            String targetMd5 = imports ? md5Here : md5There;
            try {
                String sourceMd5 = md5OfCopy(key, imports, imports ? md5There : md5Here);
                if (sourceMd5.equals(targetMd5)) {
                    equal++;
                    note(LinkView.Synced.equal(key, fingerprint(key, targetMd5)));
                } else if (isOriginalOfSource(key, imports, sourceMd5, targetMd5)) {
                    equal++;
                } else {
                    follow(key, imports, sourceMd5, targetMd5);
                }
            } catch (IOException e) {
                writes.block(key, e);
            }
        }
    }

    /** Returns the md5 that the copy of a version must have. See {@link LocalConfigs#copyOf}. */
    private String md5OfCopy(ConfigKey key, boolean imports, String sourceMd5) throws IOException {
        if (sourceMd5.isEmpty() || !LocalConfigs.mayAdapt(key)) {
            return sourceMd5;
        }
        var source = (imports ? other : local).read(key);
        return ConfigSide.Version.md5Of(source).equals(sourceMd5)
                ? ConfigSide.Version.md5Of(
                        local.copyOf(key, source, (imports ? local : other).read(key)))
                : sourceMd5;
    }

    /**
     * Returns whether the source is the unchanged private copy of a public target. That happens
     * when the direction is turned.
     */
    private boolean isOriginalOfSource(
            ConfigKey key, boolean imports, String sourceMd5, String targetMd5) throws IOException {
        return entry.synced(key).last().equals(fingerprint(key, sourceMd5))
                && md5OfCopy(key, !imports, targetMd5).equals(sourceMd5);
    }

    private void compareDubbo(ConfigKey key, String md5Here, String md5There) {
        if (md5Here.equals(md5There)) {
            return;
        }
        Link link = entry.link();
        boolean isMapping = DubboEntries.isMapping(key);
        Action action = isMapping ? Action.MERGE : Action.COPY;
        if (!md5There.isEmpty()
                && (isMapping || md5Here.isEmpty())
                && (link.instances().direction().imports()
                        || link.configs().direction().imports())) {
            writes.add(new Step(key, true, action, md5There, md5Here));
        }
        if (!md5Here.isEmpty()
                && (isMapping || md5There.isEmpty())
                && (link.instances().direction().exports()
                        || link.configs().direction().exports())) {
            writes.add(new Step(key, false, action, md5Here, md5There));
        }
    }

    /**
     * Adds the withheld writes that an operator has approved, and notes all writes in {@link
     * #synced}. The caller must store these notes before it writes.
     */
    void prepareWrites(Set<Step> approved) {
        writes.approve(approved);
        for (Step step : writes.steps) {
            if (!DubboEntries.includes(step.key())) {
                note(step, step.imports() ? Phase.IMPORTING : Phase.EXPORTING);
            }
        }
        writes.withheld.stream()
                .filter(one -> one.reason() == Kind.MANY_REMOVED)
                .forEach(one -> note(one.step(), Phase.KEPT));
    }

    /**
     * Returns the records to store after writes have succeeded.
     *
     * @param done the writes, each with the mark of the version that it has replaced
     */
    List<LinkView.Synced> recordsAfter(Map<Step, Optional<String>> done) {
        List<LinkView.Synced> records = new ArrayList<>();
        done.forEach(
                (step, mark) -> {
                    ConfigKey key = step.key();
                    if (!DubboEntries.includes(key)) {
                        records.add(
                                LinkView.Synced.equal(key, fingerprint(key, step.sourceMd5()))
                                        .withReplaced(
                                                ReplacedMarks.plus(
                                                        mark, entry.synced(key).replaced())));
                    }
                });
        return records;
    }

    /** Limits the records of removed copies, so that they never take the place of other records. */
    private void forgetRemovals() {
        entry.synced().values().stream()
                .filter(LinkView.Synced::isRemoved)
                .skip(
                        entry.synced().size() > LinkState.SYNCED_MAX / 2
                                ? 0
                                : REMEMBERED_REMOVALS_MAX)
                .forEach(one -> synced.add(LinkView.Synced.equal(one.key(), "")));
    }

    /** Returns whether the target has gone back to a version that the link has replaced. */
    private boolean hasGoneBack(Step step, LinkView.Synced known) {
        try {
            if (new ReplacedMarks(local, other).isBack(step, known.replaced())) {
                return true;
            }
            List<String> left = ReplacedMarks.afterUserChange(step, known.replaced());
            if (!left.equals(known.replaced())) {
                synced.add(known.withReplaced(left));
            }
            return false;
        } catch (IOException _) {
            return false; // the difference counts as a conflict until the next poll
        }
    }

    private void note(Step step, Phase phase) {
        String target = fingerprint(step.key(), step.targetMd5());
        String source = fingerprint(step.key(), step.sourceMd5());
        note(new LinkView.Synced(step.key(), target, phase, source));
    }

    private void note(LinkView.Synced versions) {
        LinkView.Synced now = entry.synced(versions.key()).followedBy(versions);
        if (!now.equals(entry.synced(now.key()))) {
            synced.add(now);
        }
    }

    private String fingerprint(ConfigKey key, String md5) {
        return local.here().fingerprint().apply(key, md5);
    }

    private void follow(ConfigKey key, boolean imports, String sourceMd5, String targetMd5) {
        LinkView.Synced known = entry.synced(key);
        Action action = sourceMd5.isEmpty() ? Action.REMOVE : Action.COPY;
        Step step = new Step(key, imports, action, sourceMd5, targetMd5);
        boolean isReplaceable =
                known.allowsReplacing(fingerprint(key, targetMd5), imports)
                        || hasGoneBack(step, known);
        if (isReplaceable && !(sourceMd5.isEmpty() && known.phase() == Phase.KEPT)) {
            writes.add(step);
        } else if (sourceMd5.isEmpty() && known.last().isEmpty()) {
            // DetailCheck names a gray release that only the target has.
            if (!GrayItems.includes(key)) {
                writes.onlyAtTarget.add(step);
            }
        } else if (writes.isAllowed(step)) {
            Kind changed = imports ? Kind.CHANGED_HERE : Kind.CHANGED_THERE;
            Kind removed = imports ? Kind.REMOVED_HERE : Kind.REMOVED_THERE;
            Kind conflict = targetMd5.isEmpty() ? removed : changed;
            writes.withheld.add(new Withheld(step, isReplaceable ? Kind.MANY_REMOVED : conflict));
        }
    }

    public List<Step> steps() {
        return writes.steps;
    }

    /**
     * Returns the configurations that the steps would remove, or whose content they would replace.
     */
    public List<ConfigKey> losses(Action action) {
        return writes.steps.stream()
                .filter(step -> step.action() == action && !step.targetMd5().isEmpty())
                .map(Step::key)
                .sorted()
                .toList();
    }

    /**
     * Returns the namespaces that the link must create. A namespace is needed if only the source
     * defines it and the link copies something from it. A link never changes or removes a
     * namespace.
     *
     * @param imports true if the source is the other side, false if it is this cluster
     */
    public List<NamespaceDefinition> missingNamespaces(
            List<NamespaceDefinition> definedThere, Set<Namespace> withInstances, boolean imports) {
        Set<Namespace> used = new HashSet<>(withInstances);
        writes.steps.stream()
                .filter(step -> step.imports() == imports && step.action() != Action.REMOVE)
                .forEach(step -> used.add(step.key().namespace()));
        (imports ? local.namespaces() : definedThere).forEach(one -> used.remove(one.namespace()));
        List<NamespaceDefinition> ofSource = imports ? definedThere : local.namespaces();
        return ofSource.stream().filter(one -> used.contains(one.namespace())).toList();
    }

    /** Returns a problem for each item that the link could not read on the other side. */
    public List<LinkProblem> unreadable() {
        return writes.problems.stream().filter(one -> one.kind() == Kind.UNREADABLE_THERE).toList();
    }

    /** Returns the problems, including the writes that wait for the consent of an operator. */
    public List<LinkProblem> allProblems() {
        return writes.allProblems(keysThere);
    }
}
