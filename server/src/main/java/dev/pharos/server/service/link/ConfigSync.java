package dev.pharos.server.service.link;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.link.Link;
import dev.pharos.core.link.LinkCommand;
import dev.pharos.core.link.LinkView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.link.ConfigPlan.Step;
import dev.pharos.server.service.link.ConfigSide.Version;
import dev.pharos.server.spi.link.LinkProblem;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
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

    /**
     * The result of one comparison of both sides.
     *
     * @param isSettled false while the link is still writing, or if a write must be planned again
     */
    record Result(
            LinkSession session,
            Link link,
            boolean isSettled,
            int equal,
            List<LinkProblem> problems,
            List<ConfigPlan.Withheld> withheld,
            List<ConfigKey> keysThere) {}

    /**
     * Identifies a write.
     *
     * @param version the md5 of the written content, so that a corrected content is tried at once
     */
    private record Attempt(String item, boolean imports, String version) {
        static Attempt of(Step step) {
            return new Attempt(step.key().toString(), step.imports(), step.sourceMd5());
        }
    }

    /** A write that a side has refused. */
    private record Refused(LinkProblem problem, Backoff backoff) {}

    private interface Write {
        void run() throws IOException;
    }

    private final ThisSide here;
    private final LinkLog log;
    private final InstanceSync instances;
    private final Pace pace;
    private final Map<Attempt, Refused> refused = new ConcurrentHashMap<>();

    /** The withheld writes to which an operator has agreed. */
    private final Set<Step> approved = ConcurrentHashMap.newKeySet();

    private volatile Optional<Result> result = Optional.empty();

    ConfigSync(ThisSide here, LinkLog log, InstanceSync instances) {
        this.here = here;
        this.log = log;
        this.instances = instances;
        this.pace = new Pace(here.runtime(), WRITES_PER_SECOND);
    }

    /** Returns the result of the last run, if that run used this session and these options. */
    Optional<Result> result(LinkSession session, Link link) {
        return result.filter(last -> last.session().equals(session) && last.link().equals(link));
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
    void run(LinkSession session, LinkView.Entry entry, Survey survey, BooleanSupplier mayWrite)
            throws IOException {
        Link link = entry.link();
        LocalConfigs local = new LocalConfigs(here, link);
        ConfigSide other = session.other.configs();
        if (session.sharesDatabase == null) {
            session.sharesDatabase = SharedDatabaseCheck.isShared(local, session.other);
        }
        Set<Step> agreed = Set.copyOf(approved);
        ConfigPlan plan = ConfigPlan.of(local, other, entry, survey.namespaces());
        if (Objects.equals(session.sharesDatabase, true)) {
            List<LinkProblem> unreadable =
                    plan.problems.stream()
                            .filter(one -> one.kind() == LinkProblem.Kind.UNREADABLE_THERE)
                            .toList();
            result =
                    Optional.of(
                            new Result(
                                    session,
                                    link,
                                    true,
                                    plan.equal,
                                    unreadable,
                                    List.of(),
                                    plan.keysThere));
            approved.clear();
            return;
        }
        plan.prepareWrites(agreed);
        long revision = record(link, entry.revision(), plan.synced);
        approved.removeAll(agreed);
        if (!plan.steps.isEmpty()) {
            report(session, link, plan, plan.equal, false);
        }
        Set<Attempt> attempts = createNamespaces(local, other, survey, plan);
        plan.steps.forEach(step -> attempts.add(Attempt.of(step)));
        refused.keySet().retainAll(attempts);
        Queue<Step> done = new ConcurrentLinkedQueue<>();
        AtomicBoolean isSettled = new AtomicBoolean(true);
        Parallel.each(
                here.runtime(),
                plan.steps,
                step ->
                        attempt(
                                Attempt.of(step),
                                () -> {
                                    if (!mayWrite.getAsBoolean()
                                            || !write(
                                                    step,
                                                    step.imports() ? other : local,
                                                    step.imports() ? local : other)) {
                                        isSettled.set(false);
                                    } else {
                                        done.add(step);
                                    }
                                }));
        record(link, revision, plan.recordsAfter(done));
        long copied = done.stream().filter(step -> step.action() == ConfigPlan.Action.COPY).count();
        report(session, link, plan, plan.equal + (int) copied, isSettled.get());
    }

    /** Stores records that are based on the given revision, and returns the new revision. */
    private long record(Link link, long basis, List<LinkView.Synced> records)
            throws RefusedException {
        long revision = basis;
        for (var part : records.stream().gather(Gatherers.windowFixed(RECORDED_MAX)).toList()) {
            log.append(
                    new LinkCommand.RecordSynced(
                            link.name(), link.connection().addresses(), revision++, part));
        }
        return revision;
    }

    private void report(
            LinkSession session, Link link, ConfigPlan plan, int equal, boolean isSettled) {
        List<LinkProblem> problems =
                Stream.concat(
                                plan.allProblems().stream(),
                                refused.values().stream().map(Refused::problem))
                        .toList();
        result =
                Optional.of(
                        new Result(
                                session,
                                link,
                                isSettled,
                                equal,
                                problems,
                                plan.withheld,
                                plan.keysThere));
    }

    /**
     * Creates the namespaces in which a side gets copies, so that its console shows them. Returns
     * the attempts.
     */
    private Set<Attempt> createNamespaces(
            LocalConfigs local, ConfigSide other, Survey survey, ConfigPlan plan)
            throws IOException {
        Set<Attempt> attempts = new HashSet<>();
        for (boolean imports : List.of(true, false)) {
            ConfigSide target = imports ? local : other;
            for (NamespaceDefinition namespace :
                    MissingNamespaces.of(
                            local,
                            survey.definedThere(),
                            plan,
                            instances.namespacesWithCopies(imports),
                            imports)) {
                Attempt attempt = new Attempt("namespace " + namespace.namespace(), imports, "");
                attempts.add(attempt);
                attempt(
                        attempt,
                        () -> {
                            // The namespace may have been created since the last poll.
                            if (!target.hasNamespace(namespace.namespace())) {
                                target.createNamespace(namespace);
                            }
                        });
            }
        }
        return attempts;
    }

    /** Runs a write, unless the same write was refused a short time ago. */
    private void attempt(Attempt attempt, Write write) throws IOException {
        Refused before = refused.get(attempt);
        if (before != null && !before.backoff().isDue(here.runtime().steadyMillis())) {
            return;
        }
        try {
            write.run();
            refused.remove(attempt);
        } catch (RefusedException e) {
            Backoff backoff = before == null ? new Backoff() : before.backoff();
            backoff.failed(here.runtime().steadyMillis());
            LinkProblem.Kind kind =
                    attempt.imports()
                            ? LinkProblem.Kind.REFUSED_HERE
                            : LinkProblem.Kind.REFUSED_THERE;
            refused.put(
                    attempt,
                    new Refused(
                            new LinkProblem(kind, attempt.item(), Phrase.messageOf(e)), backoff));
        }
    }

    /**
     * Reads both sides, and makes one write. Returns false without writing if either side has
     * changed since the plan was made.
     */
    private boolean write(Step step, ConfigSide source, ConfigSide target) throws IOException {
        pace.await();
        ConfigKey key = step.key();
        Optional<Version> wanted = source.read(key);
        Optional<Version> current = target.read(key);
        if (!md5(wanted).equals(step.sourceMd5()) || !md5(current).equals(step.targetMd5())) {
            return false;
        }
        if (wanted.isEmpty()) {
            target.remove(key, step.targetMd5());
        } else if (step.action() == ConfigPlan.Action.MERGE && current.isPresent()) {
            ConfigContent old = current.get().content();
            String merged = DubboEntries.merge(old.text(), wanted.get().content().text());
            if (!merged.equals(old.text())) {
                target.publish(
                        key,
                        new Version(old.withText(merged), current.get().metadata()),
                        step.targetMd5());
            }
        } else {
            target.publish(key, wanted.get(), step.targetMd5());
        }
        return true;
    }

    private static String md5(Optional<Version> version) {
        return version.map(one -> one.content().md5()).orElse("");
    }
}
