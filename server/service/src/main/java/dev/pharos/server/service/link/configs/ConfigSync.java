package dev.pharos.server.service.link.configs;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.link.Link;
import dev.pharos.core.link.LinkCommand;
import dev.pharos.core.link.LinkView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.link.configs.ConfigPlan.Step;
import dev.pharos.server.service.link.side.Backoff;
import dev.pharos.server.service.link.side.ConfigSide;
import dev.pharos.server.service.link.side.ConfigSide.Version;
import dev.pharos.server.service.link.side.IoTask;
import dev.pharos.server.service.link.side.LinkSession;
import dev.pharos.server.service.link.side.Pace;
import dev.pharos.server.service.link.side.Parallel;
import dev.pharos.server.service.link.side.RefusedException;
import dev.pharos.server.service.link.side.Survey;
import dev.pharos.server.service.link.side.ThisSide;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.link.LinkProblem;
import dev.pharos.server.spi.link.LinkProblem.Kind;
import java.io.IOException;
import java.util.ArrayList;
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
import java.util.function.Function;
import java.util.stream.Gatherers;

/**
 * Copies configurations and namespaces across a link. Only one thread at a time may call {@link
 * #run}. The other methods are thread-safe.
 */
public final class ConfigSync {
    private static final int WRITES_PER_SECOND = 200;
    private static final int RECORDED_MAX = 500;

    /**
     * The result of one comparison of both sides.
     *
     * @param isSettled false while the link is still writing, or if a write must be planned again
     * @param details the differences beyond the contents, or empty if the link copies no
     *     configurations
     */
    public record Result(
            LinkSession session,
            Link link,
            boolean isSettled,
            int equal,
            List<LinkProblem> problems,
            List<ConfigPlan.Withheld> withheld,
            List<ConfigKey> keysThere,
            Optional<DetailCheck> details) {}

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

    /** A write that has failed. */
    private record Refused(LinkProblem problem, Backoff backoff) {}

    /** Signals that the link could not read a configuration on the other side. */
    private static final class UnreadableException extends PhrasedException {
        private static final long serialVersionUID = 1;

        UnreadableException(IOException cause) {
            super(Phrase.messageOf(cause), cause);
        }
    }

    private final ThisSide here;
    private final Function<Boolean, Set<Namespace>> withCopies;
    private final Pace pace;
    private final Map<Attempt, Refused> refused = new ConcurrentHashMap<>();

    /** The withheld writes to which an operator has agreed. */
    private final Set<Step> approved = ConcurrentHashMap.newKeySet();

    private volatile Optional<Result> result = Optional.empty();

    /**
     * Creates the instance.
     *
     * @param withCopies returns the namespaces that have copies of instances: in this cluster for
     *     true, and on the other side for false
     */
    public ConfigSync(ThisSide here, Function<Boolean, Set<Namespace>> withCopies) {
        this.here = here;

        this.withCopies = withCopies;
        this.pace = new Pace(here.runtime(), WRITES_PER_SECOND);
    }

    /** Returns the result of the last run, if that run used this session and these options. */
    public Optional<Result> result(LinkSession session, Link link) {
        return result.filter(last -> last.session().equals(session) && last.link().equals(link));
    }

    /**
     * Lets the next run make withheld writes, and returns the names of their configurations. An
     * empty list selects all of them.
     */
    public List<String> approve(List<String> names) {
        List<Step> steps = new ArrayList<>();
        result.ifPresent(
                last -> {
                    last.withheld().forEach(one -> steps.add(one.step()));
                    last.details().ifPresent(one -> steps.addAll(one.steps(last.link())));
                });
        steps.removeIf(step -> !names.isEmpty() && !names.contains(step.key().toString()));
        approved.addAll(steps);
        return steps.stream().map(step -> step.key().toString()).distinct().sorted().toList();
    }

    public boolean hasApproved() {
        return !approved.isEmpty();
    }

    /**
     * Compares both sides, and copies what has changed. Blocks.
     *
     * @param mayWrite returns false when the link has changed or this node has stopped running it
     */
    public void run(
            LinkSession session, LinkView.Entry entry, Survey survey, BooleanSupplier mayWrite)
            throws IOException {
        Link link = entry.link();
        LocalConfigs local = new LocalConfigs(here, link);
        ConfigSide other = session.other.configs();
        if (session.sharesDatabase == null) {
            session.sharesDatabase = SharedDatabaseCheck.isShared(local, session.other);
        }
        Optional<DetailCheck> details =
                link.configs().direction() == Link.Direction.NONE
                        ? Optional.empty()
                        : result.filter(last -> last.link().equals(link))
                                .flatMap(Result::details)
                                .or(() -> Optional.of(new DetailCheck()));
        Set<Step> agreed = Set.copyOf(approved);
        ConfigPlan plan =
                ConfigPlan.of(
                        local,
                        other,
                        entry,
                        survey.namespaces(),
                        details.map(DetailCheck::withOtherGrays).orElse(Set.of()));
        if (Objects.equals(session.sharesDatabase, true)) {
            result =
                    Optional.of(
                            new Result(
                                    session,
                                    link,
                                    true,
                                    plan.equal,
                                    plan.unreadable(),
                                    List.of(),
                                    plan.keysThere,
                                    Optional.empty()));
            approved.clear();
            return;
        }
        plan.prepareWrites(agreed);
        long revision = record(link, entry.revision(), plan.synced);
        approved.removeAll(agreed);
        if (!plan.steps.isEmpty()) {
            report(session, link, plan, details, plan.equal, false);
        }
        Set<Attempt> attempts = createNamespaces(local, other, survey, plan);
        plan.steps.forEach(step -> attempts.add(Attempt.of(step)));
        refused.keySet().retainAll(attempts);
        Queue<Step> done = new ConcurrentLinkedQueue<>();
        AtomicBoolean isSettled = new AtomicBoolean(true);
        Parallel.Action<Step> writeStep =
                step -> {
                    if (mayWrite.getAsBoolean() && write(step, local, other)) {
                        done.add(step);
                    } else {
                        isSettled.set(false);
                    }
                };
        Parallel.each(
                here.runtime(),
                plan.steps,
                step -> attempt(Attempt.of(step), () -> writeStep.run(step)));
        record(link, revision, plan.recordsAfter(done));
        long copied =
                done.stream()
                        .filter(step -> step.action() == ConfigPlan.Action.COPY)
                        .filter(step -> !GrayItems.includes(step.key()))
                        .count();
        if (mayWrite.getAsBoolean()) {
            details.ifPresent(one -> one.checkSome(local, other, plan.keysThere));
        }
        report(session, link, plan, details, plan.equal + (int) copied, isSettled.get());
    }

    /** Stores records that are based on the given revision, and returns the new revision. */
    private long record(Link link, long basis, List<LinkView.Synced> records)
            throws RefusedException {
        long revision = basis;
        for (var part : records.stream().gather(Gatherers.windowFixed(RECORDED_MAX)).toList()) {
            here.log()
                    .append(
                            new LinkCommand.RecordSynced(
                                    link.name(), link.connection().addresses(), revision++, part));
        }
        return revision;
    }

    private void report(
            LinkSession session,
            Link link,
            ConfigPlan plan,
            Optional<DetailCheck> details,
            int equal,
            boolean isSettled) {
        List<LinkProblem> problems = new ArrayList<>(plan.allProblems());
        refused.values().forEach(one -> problems.add(one.problem()));
        result =
                Optional.of(
                        new Result(
                                session,
                                link,
                                isSettled,
                                equal,
                                problems,
                                plan.withheld,
                                plan.keysThere,
                                details));
    }

    /**
     * Creates the namespaces in which a side gets copies, so that its console shows them. Returns
     * the attempts.
     */
    private Set<Attempt> createNamespaces(
            LocalConfigs local, ConfigSide other, Survey survey, ConfigPlan plan) {
        Set<Attempt> attempts = new HashSet<>();
        for (boolean imports : List.of(true, false)) {
            ConfigSide target = imports ? local : other;
            for (NamespaceDefinition namespace :
                    plan.missingNamespaces(
                            survey.definedThere(), withCopies.apply(imports), imports)) {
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

    /**
     * Runs a write, unless the same write has failed a short time ago. A failure is recorded as a
     * problem of that item, so that it does not stop the other writes.
     */
    private void attempt(Attempt attempt, IoTask write) {
        Refused before = refused.get(attempt);
        if (before != null && !before.backoff().isDue(here.runtime().steadyMillis())) {
            return;
        }
        try {
            write.run();
            refused.remove(attempt);
        } catch (IOException e) {
            Backoff backoff = before == null ? new Backoff() : before.backoff();
            backoff.failed(here.runtime().steadyMillis());
            Kind kind =
                    switch (e) {
                        case UnreadableException _ -> Kind.UNREADABLE_THERE;
                        case RefusedException _ ->
                                attempt.imports() ? Kind.REFUSED_HERE : Kind.REFUSED_THERE;
                        default -> Kind.COPY_FAILED;
                    };
            refused.put(
                    attempt, new Refused(kind.at(attempt.item(), Phrase.messageOf(e)), backoff));
        }
    }

    /**
     * Reads both sides, and makes one write. Returns false without writing if either side has
     * changed since the plan was made.
     */
    private boolean write(Step step, ConfigSide local, ConfigSide other) throws IOException {
        pace.await();
        ConfigKey key = step.key();
        ConfigSide target = step.imports() ? local : other;
        if (GrayItems.includes(key)) {
            return GrayItems.write(step, step.imports() ? other : local, target);
        }
        Optional<Version> there;
        try {
            there = other.read(key);
        } catch (IOException e) {
            throw new UnreadableException(e);
        }
        Optional<Version> wanted = step.imports() ? there : local.read(key);
        Optional<Version> current = step.imports() ? local.read(key) : there;
        if (!Version.md5Of(wanted).equals(step.sourceMd5())
                || !Version.md5Of(current).equals(step.targetMd5())) {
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
}
