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
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
        static Attempt of(ConfigPlan plan, List<Step> unit) {
            Step first = unit.getFirst();
            return new Attempt(
                    plan.writes.nameOf(first.key()),
                    first.imports(),
                    unit.stream().map(Step::sourceMd5).collect(Collectors.joining()));
        }
    }

    /** The version that a step writes, and the version that it replaces. */
    private record Versions(Optional<Version> wanted, Optional<Version> current) {}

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

    private final Map<Step, Optional<Owner>> knownOwners = new HashMap<>();
    private final AgreedDetails agreed = new AgreedDetails();

    /** The approved writes of the current run. */
    private volatile Set<Step> overwriting = Set.of();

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
     * empty list selects all of them. A part of an {@link Owner} selects all its parts. The name of
     * an owner also selects all its parts. The result then contains only that name.
     */
    public List<String> approve(List<String> names) {
        List<Step> steps = new ArrayList<>();
        Map<Step, String> byOwner = new HashMap<>();
        Predicate<Step> isNamed = step -> names.isEmpty() || names.contains(step.key().toString());
        result.ifPresent(
                last -> {
                    last.withheld().stream()
                            .filter(one -> names.contains(one.unit()) && !isNamed.test(one.step()))
                            .forEach(one -> byOwner.put(one.step(), one.unit()));
                    Set<String> units =
                            last.withheld().stream()
                                    .filter(
                                            one ->
                                                    isNamed.test(one.step())
                                                            || names.contains(one.unit()))
                                    .map(ConfigPlan.Withheld::unit)
                                    .collect(Collectors.toSet());
                    last.withheld().stream()
                            .filter(one -> units.contains(one.unit()))
                            .forEach(one -> steps.add(one.step()));
                    last.details()
                            .ifPresent(
                                    one ->
                                            one.steps(last.link()).stream()
                                                    .filter(isNamed)
                                                    .forEach(steps::add));
                });
        approved.addAll(steps);
        return steps.stream()
                .map(step -> byOwner.getOrDefault(step, step.key().toString()))
                .distinct()
                .sorted()
                .toList();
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
                                .or(() -> Optional.of(new DetailCheck(agreed)));
        overwriting = Set.copyOf(approved);
        ConfigPlan plan =
                ConfigPlan.of(
                        local,
                        other,
                        entry,
                        survey.namespaces(),
                        details.map(DetailCheck::withOtherGrays).orElse(Set.of()),
                        knownOwners);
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
        plan.prepareWrites(overwriting);
        long revision = record(link, entry.revision(), plan.synced);
        approved.removeAll(overwriting);
        if (!plan.writes.steps.isEmpty()) {
            report(session, link, plan, details, plan.equal, false);
        }
        Set<Attempt> attempts = createNamespaces(local, other, survey, plan);
        List<List<List<Step>>> rounds = rounds(plan);
        rounds.forEach(round -> round.forEach(unit -> attempts.add(Attempt.of(plan, unit))));

        Map<Step, Optional<String>> done = new ConcurrentHashMap<>();
        AtomicBoolean isSettled = new AtomicBoolean(true);
        Parallel.Action<List<Step>> writeUnit =
                unit -> {
                    var owner = Optional.ofNullable(plan.writes.owners.get(unit.getFirst().key()));
                    if (!mayWrite.getAsBoolean() || !writeUnit(unit, owner, local, other, done)) {
                        isSettled.set(false);
                    }
                };
        for (List<List<Step>> round : rounds) {
            Parallel.each(
                    here.runtime(),
                    round,
                    unit -> attempt(Attempt.of(plan, unit), () -> writeUnit.run(unit)));
        }
        List<LinkView.Synced> written = plan.recordsAfter(done);
        revision = record(link, revision, written);
        if (link.configs().direction() != Link.Direction.NONE && mayWrite.getAsBoolean()) {
            var copies = new PublicCopies(local, other, with(with(entry, plan.synced), written));
            record(link, revision, checkScopes(copies, plan, attempts));
        }
        refused.keySet().retainAll(attempts);
        long copied =
                done.keySet().stream()
                        .filter(step -> step.action() == ConfigPlan.Action.COPY)
                        .filter(step -> !GrayItems.includes(step.key()))
                        .count();
        if (mayWrite.getAsBoolean()) {
            details.ifPresent(one -> one.checkSome(local, other, plan.keysThere));
        }
        report(session, link, plan, details, plan.equal + (int) copied, isSettled.get());
    }

    private static LinkView.Entry with(LinkView.Entry before, List<LinkView.Synced> records) {
        LinkView.Entry entry = before;
        for (LinkView.Synced one : records) {
            entry = entry.with(one);
        }
        return entry;
    }

    /**
     * Runs {@link PublicCopies} for all skills, adds its attempts, and returns the records to
     * store.
     */
    private List<LinkView.Synced> checkScopes(
            PublicCopies copies, ConfigPlan plan, Set<Attempt> attempts) {
        boolean imports = copies.entry().link().configs().direction().imports();
        List<LinkView.Synced> records = new ArrayList<>();
        plan.scopeHolders.forEach(
                (key, isEqual) -> {
                    Attempt attempt = new Attempt(plan.writes.nameOf(key), imports, key.dataId());
                    attempts.add(attempt);
                    attempt(attempt, () -> records.addAll(copies.check(key, isEqual, pace)));
                });
        return records;
    }

    /**
     * Groups the steps into units that are written together, and the units into rounds. The owners
     * come after the other copies and before the other removals, because a file whose group Nacos
     * has hashed does not reveal its owner.
     */
    private static List<List<List<Step>>> rounds(ConfigPlan plan) {
        List<List<Step>> copies = new ArrayList<>();
        List<List<Step>> removals = new ArrayList<>();
        Map<Owner, List<Step>> owned = new HashMap<>();
        for (Step step :
                plan.writes.steps.stream().sorted(Comparator.comparing(Step::key)).toList()) {
            Owner owner = plan.writes.owners.get(step.key());
            if (owner != null) {
                owned.computeIfAbsent(owner, _ -> new ArrayList<>()).add(step);
            } else {
                (step.action() == ConfigPlan.Action.REMOVE ? removals : copies).add(List.of(step));
            }
        }
        List<List<List<Step>>> rounds = new ArrayList<>(List.of(copies));
        // Each owner has its own round, because all its contents are in memory until they are
        // written.
        owned.values().forEach(unit -> rounds.add(List.of(unit)));
        rounds.add(removals);
        return rounds;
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
                                plan.writes.withheld,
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
     * Makes the writes of one unit, and adds them to {@code done} with the marks of the replaced
     * versions. Returns false without writing if either side has changed since the plan was made.
     */
    private boolean writeUnit(
            List<Step> unit,
            Optional<Owner> owner,
            LocalConfigs local,
            ConfigSide other,
            Map<Step, Optional<String>> done)
            throws IOException {
        ReplacedMarks replaced = new ReplacedMarks(local, other);
        Map<Step, Optional<String>> marks = new HashMap<>();
        for (Step step : unit) {
            marks.put(step, replaced.of(step));
        }
        boolean isWritten =
                owner.isPresent()
                        ? writeOwner(owner.get(), unit, local, other)
                        : write(unit.getFirst(), local, other);
        if (isWritten) {
            marks.forEach(
                    (step, mark) ->
                            done.put(step, mark.filter(one -> replaced.isReliable(step, one))));
        }
        return isWritten;
    }

    private boolean writeOwner(Owner owner, List<Step> unit, LocalConfigs local, ConfigSide other)
            throws IOException {
        OwnerCopy copy = new OwnerCopy(local.internal(), owner);
        for (Step step : unit) {
            pace.await();
            Optional<Versions> read = read(step, local, other);
            if (read.isEmpty()) {
                return false;
            }
            copy.add(step, read.get().wanted(), read.get().current());
        }
        boolean imports = unit.getFirst().imports();
        copy.write(imports, imports ? local : other, pace);
        return true;
    }

    /** Reads both sides. Returns empty if either side has changed since the plan was made. */
    private static Optional<Versions> read(Step step, LocalConfigs local, ConfigSide other)
            throws IOException {
        ConfigKey key = step.key();
        Optional<Version> there;
        try {
            there = other.read(key);
        } catch (IOException e) {
            throw new UnreadableException(e);
        }
        Optional<Version> current = step.imports() ? local.read(key) : there;
        Optional<Version> wanted =
                local.copyOf(key, step.imports() ? there : local.read(key), current);
        return Version.md5Of(wanted).equals(step.sourceMd5())
                        && Version.md5Of(current).equals(step.targetMd5())
                ? Optional.of(new Versions(wanted, current))
                : Optional.empty();
    }

    private boolean write(Step step, LocalConfigs local, ConfigSide other) throws IOException {
        pace.await();
        ConfigKey key = step.key();
        ConfigSide target = step.imports() ? local : other;
        if (GrayItems.includes(key)) {
            return GrayItems.write(step, step.imports() ? other : local, target);
        }
        Optional<Versions> read = read(step, local, other);
        if (read.isEmpty()) {
            return false;
        }
        Optional<Version> wanted = read.get().wanted();
        Optional<Version> current = read.get().current();
        if (wanted.isEmpty()) {
            target.remove(key, step.targetMd5());
            agreed.record(key, wanted, wanted);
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
            copy(step, wanted.get(), current, target);
        }
        return true;
    }

    /** Keeps the details of the target if somebody may have edited them. */
    private void copy(Step step, Version wanted, Optional<Version> current, ConfigSide target)
            throws IOException {
        ConfigKey key = step.key();
        Version written = wanted;
        if (current.isEmpty()) {
            // The write can succeed although its response is lost.
            agreed.record(key, Optional.of(wanted), Optional.of(wanted));
            target.publish(key, wanted, step.targetMd5());
        } else {
            if (target.revealsDetails() && !overwriting.contains(step)) {
                written = agreed.copyOf(key, wanted, current.get());
            }
            target.replace(key, written, current.get());
        }
        agreed.record(key, Optional.of(wanted), Optional.of(written));
    }
}
