package dev.pharos.server.service.link;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.link.LinkCommand;
import dev.pharos.core.link.LinkView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.link.ConfigPlan.Step;
import dev.pharos.server.service.link.ConfigSide.Version;
import dev.pharos.server.spi.link.LinkProblem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Copies configurations and namespaces across a link. Only one thread at a time may call {@link
 * #run}. The other methods are thread-safe.
 */
final class ConfigSync {
    private static final int WRITES_PER_SECOND = 200;
    private static final int RECORDED_MAX = 500;

    /** The result of one comparison of both sides. */
    record Result(
            LinkSession session,
            boolean sharesDatabase,
            int equal,
            List<LinkProblem> problems,
            List<ConfigPlan.Withheld> withheld,
            List<ConfigKey> keysThere) {}

    /** A write that a side has refused. */
    private record Refused(LinkProblem problem, Backoff backoff) {}

    private final ThisSide here;
    private final LinkLog log;
    private final InstanceSync instances;
    private final Pace pace;
    private final Map<Object, Refused> refused = new ConcurrentHashMap<>();

    /** The withheld writes to which an operator has agreed. */
    private final Set<Step> approved = ConcurrentHashMap.newKeySet();

    private volatile Optional<Result> result = Optional.empty();

    ConfigSync(ThisSide here, LinkLog log, InstanceSync instances) {
        this.instances = instances;
        this.here = here;
        this.log = log;
        this.pace = new Pace(here.runtime(), WRITES_PER_SECOND);
    }

    /** Returns the result of the last run, if that run used this session. */
    @SuppressWarnings("ReferenceEquality") // a session is identified by its object
    Optional<Result> result(LinkSession session) {
        return result.filter(last -> last.session() == session);
    }

    /**
     * Lets the next run make withheld writes, and returns the names of their configurations. An
     * empty list selects all of them.
     */
    List<String> approve(List<String> names) {
        List<Step> steps =
                result.map(Result::withheld).orElse(List.of()).stream()
                        .map(ConfigPlan.Withheld::step)
                        .filter(step -> names.isEmpty() || names.contains(step.key().toString()))
                        .toList();
        approved.addAll(steps);
        return steps.stream().map(step -> step.key().toString()).sorted().toList();
    }

    boolean hasApproved() {
        return !approved.isEmpty();
    }

    /**
     * Compares both sides, and copies what has changed. Blocks.
     *
     * @param mayWrite returns false when the link has changed or this node has stopped running it
     */
    void run(
            LinkSession session,
            LinkView.Entry entry,
            List<Namespace> namespaces,
            BooleanSupplier mayWrite)
            throws IOException {
        LocalConfigs local = new LocalConfigs(here, entry.link());
        ConfigSide other = session.other.configs();
        Optional<Result> last = result(session);
        boolean isShared =
                last.isPresent()
                        ? last.get().sharesDatabase()
                        : SharedDatabaseCheck.isShared(local, session.other);
        Set<Step> agreed = Set.copyOf(approved);
        ConfigPlan plan = ConfigPlan.of(local, other, entry, namespaces);
        approved.removeAll(agreed);
        if (isShared) {
            result =
                    Optional.of(
                            new Result(
                                    session,
                                    true,
                                    plan.equal,
                                    List.of(),
                                    List.of(),
                                    plan.keysThere));
            return;
        }
        plan.prepareWrites(agreed);
        Set<Object> attempted = new HashSet<>(plan.steps);
        attempted.addAll(createNamespaces(local, session, plan));
        refused.keySet().retainAll(attempted);
        for (var part : plan.synced.stream().gather(Gatherers.windowFixed(RECORDED_MAX)).toList()) {
            log.append(new LinkCommand.RecordSynced(entry.link().name(), part));
        }
        AtomicInteger equal = new AtomicInteger(plan.equal);
        Parallel.each(
                here.runtime(),
                plan.steps,
                step -> {
                    if (mayWrite.getAsBoolean()) {
                        attempt(
                                step,
                                step.key().toString(),
                                step.imports(),
                                () -> {
                                    if (write(
                                            step,
                                            step.imports() ? other : local,
                                            step.imports() ? local : other)) {
                                        equal.incrementAndGet();
                                    }
                                });
                    }
                });
        List<LinkProblem> problems =
                Stream.concat(
                                plan.allProblems().stream(),
                                refused.values().stream().map(Refused::problem))
                        .toList();
        result =
                Optional.of(
                        new Result(
                                session,
                                false,
                                equal.get(),
                                problems,
                                plan.withheld,
                                plan.keysThere));
    }

    /**
     * Creates the namespaces that a side gets copies in, so that its console shows them. Returns
     * the missing namespaces.
     */
    private List<NamespaceDefinition> createNamespaces(
            LocalConfigs local, LinkSession session, ConfigPlan plan) throws IOException {
        ConfigSide other = session.other.configs();
        List<NamespaceDefinition> definedThere = session.definedThere;
        List<NamespaceDefinition> all = new ArrayList<>();
        for (boolean imports : List.of(true, false)) {
            for (NamespaceDefinition namespace :
                    MissingNamespaces.of(
                            local,
                            definedThere,
                            plan,
                            instances.namespacesWithCopies(imports),
                            imports)) {
                all.add(namespace);
                attempt(
                        namespace,
                        "namespace " + namespace.namespace(),
                        imports,
                        () -> create(imports ? local : other, namespace));
            }
        }
        return all;
    }

    /** Creates a namespace, unless it has been created since the last poll. */
    private static void create(ConfigSide side, NamespaceDefinition namespace) throws IOException {
        if (!side.hasNamespace(namespace.namespace())) {
            side.createNamespace(namespace);
        }
    }

    private interface Write {
        void run() throws IOException;
    }

    /** Runs a write, unless the same write was refused a short time ago. */
    private void attempt(Object id, String item, boolean imports, Write write) throws IOException {
        Refused before = refused.get(id);
        if (before != null && !before.backoff().isDue(here.runtime().steadyMillis())) {
            return;
        }
        pace.await();
        try {
            write.run();
            refused.remove(id);
        } catch (RefusedException e) {
            Backoff backoff = before == null ? new Backoff() : before.backoff();
            backoff.failed(here.runtime().steadyMillis());
            LinkProblem.Kind kind =
                    imports ? LinkProblem.Kind.REFUSED_HERE : LinkProblem.Kind.REFUSED_THERE;
            refused.put(
                    id,
                    new Refused(
                            new LinkProblem(kind, item, String.valueOf(e.getMessage())), backoff));
        }
    }

    /**
     * Makes one write, and returns whether it has copied a configuration. Reads both sides first,
     * because the plan may be out of date. If it is, the next plan decides again.
     */
    private static boolean write(Step step, ConfigSide source, ConfigSide target)
            throws IOException {
        ConfigKey key = step.key();
        Optional<Version> wanted = source.read(key);
        Optional<Version> current = target.read(key);
        if (!md5(wanted).equals(step.sourceMd5()) || !md5(current).equals(step.targetMd5())) {
            return false;
        }
        if (wanted.isEmpty()) {
            target.remove(key, step.targetMd5());
            return false;
        }
        if (step.action() == ConfigPlan.Action.MERGE && current.isPresent()) {
            ConfigContent old = current.get().content();
            String merged = DubboEntries.merge(old.text(), wanted.get().content().text());
            if (!merged.equals(old.text())) {
                target.publish(
                        key,
                        new Version(old.withText(merged), current.get().metadata()),
                        step.targetMd5());
            }
            return false;
        }
        target.publish(key, wanted.get(), step.targetMd5());
        return true;
    }

    private static String md5(Optional<Version> version) {
        return version.map(one -> one.content().md5()).orElse("");
    }
}
