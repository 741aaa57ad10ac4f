package dev.pharos.server.service.link.configs;

import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.link.Link;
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
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The writes that bring the configurations of both sides in sync. Creating a plan changes nothing.
 *
 * <p>The side that configurations are copied from is the source, and the side that they are copied
 * to is the target. The target's version is replaced only if it is still the last version that both
 * sides had.
 */
public final class ConfigPlan {
    /**
     * If more configurations than this have disappeared from the source, the link keeps their
     * copies.
     */
    private static final int REMOVALS_MAX = 10;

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

    /** A write that needs the consent of an operator. */
    public record Withheld(Step step, Kind reason) {}

    public final List<Step> steps = new ArrayList<>();
    final List<Withheld> withheld = new ArrayList<>();
    private final List<LinkProblem> problems = new ArrayList<>();

    /** The changes to the record of the versions that the link may replace. */
    final List<LinkView.Synced> synced = new ArrayList<>();

    /** The configurations of the other side. */
    final List<ConfigKey> keysThere = new ArrayList<>();

    public int equal;

    private final LocalConfigs local;
    private final LinkView.Entry entry;

    private ConfigPlan(LocalConfigs local, LinkView.Entry entry) {
        this.local = local;
        this.entry = entry;
    }

    /**
     * Compares the configurations of both sides. Blocks.
     *
     * @param newGrays the configurations that may have a gray release which the link has not
     *     recorded
     */
    static ConfigPlan of(
            LocalConfigs local,
            ConfigSide other,
            LinkView.Entry entry,
            List<Namespace> namespaces,
            Set<ConfigKey> newGrays) {
        ConfigPlan plan = new ConfigPlan(local, entry);
        List<ConfigKey> keys = entry.synced().values().stream().map(LinkView.Synced::key).toList();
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
                plan.problems.add(LinkProblem.unreadable(item.with("namespace", namespace), e));
            }
        }
        if (other.revealsDetails() && entry.link().configs().direction() != Link.Direction.NONE) {
            Set<ConfigKey> items = new LinkedHashSet<>();
            newGrays.forEach(key -> items.add(GrayItems.itemOf(key)));
            local.withGrays().forEach(key -> items.add(GrayItems.itemOf(key)));
            keys.stream().filter(GrayItems::includes).forEach(items::add);
            items.removeIf(item -> !namespaces.contains(item.namespace()));
            items.forEach(item -> plan.compareGray(other, item));
        }
        plan.withholdMassRemoval(recorded.values().stream().mapToInt(Set::size).sum());
        return plan;
    }

    /** Returns the first plan that a link would make with the options of this entry. Blocks. */
    public static ConfigPlan preview(
            ThisSide here, OtherSide other, LinkView.Entry entry, Survey survey) {
        LocalConfigs local = new LocalConfigs(here, entry.link());
        return of(local, other.configs(), entry, survey.namespaces(), Set.of());
    }

    private void compareGray(ConfigSide other, ConfigKey item) {
        try {
            compare(
                    item,
                    GrayItems.md5(GrayItems.read(local, item)),
                    GrayItems.md5(GrayItems.read(other, item)));
        } catch (IOException e) {
            problems.add(LinkProblem.unreadable(item, e));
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
        unclear.forEach((key, reason) -> problems.add(Kind.UNREADABLE_THERE.at(key, reason)));
        for (ConfigKey key : keys) {
            String md5Here = here.getOrDefault(key, "");
            String md5There = there.getOrDefault(key, "");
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
            follow(key, imports, imports ? md5There : md5Here, imports ? md5Here : md5There);
        }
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
            add(new Step(key, true, action, md5There, md5Here));
        }
        if (!md5Here.isEmpty()
                && (isMapping || md5There.isEmpty())
                && (link.instances().direction().exports()
                        || link.configs().direction().exports())) {
            add(new Step(key, false, action, md5Here, md5There));
        }
    }

    /**
     * Adds the withheld writes that an operator has approved, and notes all writes in {@link
     * #synced}. The caller must store these notes before it writes.
     */
    void prepareWrites(Set<Step> approved) {
        withheld.stream().map(Withheld::step).filter(approved::contains).forEach(steps::add);
        withheld.removeIf(one -> approved.contains(one.step()));
        approved.stream().filter(step -> step.action() == Action.DESCRIBE).forEach(this::add);
        for (Step step : steps) {
            if (!DubboEntries.includes(step.key())) {
                note(step, step.imports() ? Phase.IMPORTING : Phase.EXPORTING);
            }
        }
        withheld.stream()
                .filter(one -> one.reason() == Kind.MANY_REMOVED)
                .forEach(one -> note(one.step(), Phase.KEPT));
    }

    /** Returns the records to store after these writes have succeeded. */
    List<LinkView.Synced> recordsAfter(Collection<Step> done) {
        return done.stream()
                .filter(step -> !DubboEntries.includes(step.key()))
                .map(
                        step ->
                                LinkView.Synced.equal(
                                        step.key(), fingerprint(step.key(), step.sourceMd5())))
                .toList();
    }

    private void note(Step step, Phase phase) {
        String target = fingerprint(step.key(), step.targetMd5());
        String source = fingerprint(step.key(), step.sourceMd5());
        note(new LinkView.Synced(step.key(), target, phase, source));
    }

    private void note(LinkView.Synced now) {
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
        boolean isReplaceable = known.allowsReplacing(fingerprint(key, targetMd5), imports);
        if (isReplaceable && !(sourceMd5.isEmpty() && known.phase() == Phase.KEPT)) {
            add(step);
        } else if (sourceMd5.isEmpty() && known.last().isEmpty()) {
            // DetailCheck names a gray release that only the target has.
            if (!GrayItems.includes(key)) {
                problems.add((imports ? Kind.ONLY_HERE : Kind.ONLY_THERE).at(key));
            }
        } else if (isAllowed(step)) {
            Kind changed = imports ? Kind.CHANGED_HERE : Kind.CHANGED_THERE;
            Kind removed = imports ? Kind.REMOVED_HERE : Kind.REMOVED_THERE;
            Kind conflict = targetMd5.isEmpty() ? removed : changed;
            withheld.add(new Withheld(step, isReplaceable ? Kind.MANY_REMOVED : conflict));
        }
    }

    private void add(Step step) {
        if (isAllowed(step)) {
            steps.add(step);
        }
    }

    /** Returns whether protection and encryption allow a write. If not, records the problem. */
    private boolean isAllowed(Step step) {
        boolean isProtected = step.imports() && local.isProtected(step.key());
        boolean isSecret = !step.imports() && local.holdsBack(GrayItems.configOf(step.key()));
        if (isProtected || isSecret) {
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
        long contents = removals.stream().filter(step -> !GrayItems.includes(step.key())).count();
        if (contents > REMOVALS_MAX || (contents > 1 && contents == recorded)) {
            steps.removeIf(step -> step.action() == Action.REMOVE);
            removals.forEach(step -> withheld.add(new Withheld(step, Kind.MANY_REMOVED)));
        }
    }

    /**
     * Returns the configurations that the steps would remove, or whose content they would replace.
     */
    public List<ConfigKey> losses(Action action) {
        return steps.stream()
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
        steps.stream()
                .filter(step -> step.imports() == imports && step.action() != Action.REMOVE)
                .forEach(step -> used.add(step.key().namespace()));
        (imports ? local.namespaces() : definedThere).forEach(one -> used.remove(one.namespace()));
        List<NamespaceDefinition> ofSource = imports ? definedThere : local.namespaces();
        return ofSource.stream().filter(one -> used.contains(one.namespace())).toList();
    }

    /** Returns a problem for each item that the link could not read on the other side. */
    public List<LinkProblem> unreadable() {
        return problems.stream().filter(one -> one.kind() == Kind.UNREADABLE_THERE).toList();
    }

    /** Returns the problems, including the writes that wait for the consent of an operator. */
    public List<LinkProblem> allProblems() {
        List<LinkProblem> all = new ArrayList<>(problems);
        withheld.forEach(one -> all.add(one.reason().at(one.step().key())));
        return all;
    }
}
