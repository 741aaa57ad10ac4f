package dev.pharos.server.service.link;

import dev.pharos.core.link.Link;
import dev.pharos.core.link.LinkView;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.service.link.configs.ConfigSync;
import dev.pharos.server.service.link.instances.InstanceSync;
import dev.pharos.server.service.link.move.MoveChecklist;
import dev.pharos.server.service.link.move.MoveScan;
import dev.pharos.server.service.link.side.Backoff;
import dev.pharos.server.service.link.side.LinkSession;
import dev.pharos.server.service.link.side.LoginException;
import dev.pharos.server.service.link.side.Pace;
import dev.pharos.server.service.link.side.Survey;
import dev.pharos.server.service.link.side.ThisSide;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.link.LinkProblem;
import dev.pharos.server.spi.link.LinkProblem.Kind;
import dev.pharos.server.spi.link.LinkStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one link on this node. It keeps a session with the other side open, and polls that side's
 * lists. Thread-safe.
 */
final class LinkRunner {
    private static final Logger LOG = LoggerFactory.getLogger(LinkRunner.class);
    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration SCAN_WAIT = Duration.ofSeconds(8);

    /**
     * How long a failed session stays open at most. Its copies stay on the other side until the
     * next session has written them.
     */
    private static final long OVERLAP_MILLIS = 30_000;

    /** The other side is asked for the namespaces that nobody has created at every tenth poll. */
    private static final int UNDEFINED_POLLS = 10;

    private static final long LOGIN_CHECK_MILLIS = 60_000;
    private static final int FAILED_POLLS_MAX = 3;

    /**
     * The number of refused logins that the link retries once a second. After that, it waits
     * longer. A Nacos that has just started refuses all logins for some seconds.
     */
    private static final int QUICK_LOGINS = 20;

    private final ThisSide here;
    private final NodeRuntime runtime;
    private final BooleanSupplier leads;
    private final InstanceSync instances;
    private final ConfigSync configs;
    private final RepeatingTimer timer = new RepeatingTimer();
    private final Map<LinkSession, Long> failedSessions = new ConcurrentHashMap<>();

    private volatile Link link;
    private volatile @Nullable LinkSession session;
    private volatile Phrase failure = Phrase.EMPTY;
    private volatile boolean isLoginRefused;
    private volatile Phrase server = Phrase.EMPTY;
    private volatile boolean isCaughtUp;
    private volatile List<LinkProblem> configFailure = List.of();
    private volatile long surveyDueMillis = Long.MIN_VALUE;
    private volatile long configsDueMillis = Long.MIN_VALUE;
    private @Nullable MoveScan scan;

    // Only the timer that connects and polls uses these fields.
    private final Backoff refusedLogins = new Backoff();
    private long connectDueMillis = Long.MIN_VALUE;
    private Link.@Nullable Connection tried;
    private long loginDueMillis;
    private int attempts;
    private int refusals;
    private int polls;
    private int failedPolls;
    private Set<Namespace> undefined = Set.of();

    LinkRunner(ThisSide here, Link link, BooleanSupplier leads) {
        this.here = here;
        this.runtime = here.runtime();

        this.link = link;
        this.leads = leads;
        this.instances = new InstanceSync(here, this::link, leads);
        this.configs = new ConfigSync(here, instances::namespacesWithCopies);
    }

    void start() {
        LOG.info("this node runs the link {}", link);
        instances.adoptCopies();
        runtime.tasks().execute(() -> repeat(this::connectAndPoll));
        runtime.tasks().execute(() -> repeat(this::syncConfigs));

        timer.startNow(runtime, TICK, instances::tick);
    }

    Link link() {
        return link;
    }

    InstanceSync instances() {
        return instances;
    }

    ConfigSync configs() {
        return configs;
    }

    /**
     * Applies the current options of the link, and checks the session. Call this several times a
     * second.
     */
    synchronized void update(Link now) {
        if (!now.equals(link)) {
            link = now;
            instances.linkChanged();
            isCaughtUp = false;
            scan = null;
        }
        checkSession();
    }

    /** Returns whether all copies of instances have been written through the current session. */
    boolean isCaughtUp() {
        return isCaughtUp;
    }

    /** Returns whether the last failure was a refused login. */
    boolean isLoginRefused() {
        return isLoginRefused;
    }

    boolean isConnected() {
        return session != null;
    }

    /**
     * Drops a failed session, and closes it when its successor has written all copies. Never waits
     * for the other side.
     */
    private void checkSession() {
        long nowMillis = runtime.steadyMillis();
        LinkSession now = session;
        if (now != null
                && (now.failure().isPresent() || !now.connection.equals(link.connection()))) {
            now.fail(new Phrase("the options of the link have changed"));
            LOG.warn("the link {} reconnects: {}", link.name(), now.failure().orElseThrow());
            failedSessions.put(now, nowMillis);
            session = null;
            isCaughtUp = false;
            instances.disconnected();
        } else if (!isCaughtUp && instances.isCaughtUp()) {
            isCaughtUp = true;
        }
        failedSessions.forEach(
                (old, sinceMillis) -> {
                    if (isCaughtUp || nowMillis - sinceMillis > OVERLAP_MILLIS) {
                        failedSessions.remove(old);
                        old.other.close();
                    }
                });
    }

    private void connectAndPoll() {
        if (session == null) {
            connect();
        }
        LinkSession now = session;
        if (now != null
                && now.failure().isEmpty()
                && (runtime.steadyMillis() >= surveyDueMillis
                        || (failedPolls == 0 && now.surveyFor(link).isEmpty()))) {
            poll(now);
        }
        if (now != null && runtime.steadyMillis() >= loginDueMillis) {
            loginDueMillis = runtime.steadyMillis() + LOGIN_CHECK_MILLIS;
            now.checkLogin();
        }
    }

    private void connect() {
        Link now = link;
        long nowMillis = runtime.steadyMillis();
        boolean isChanged = !now.connection().equals(tried);
        if (!isChanged && (nowMillis < connectDueMillis || !refusedLogins.isDue(nowMillis))) {
            return;
        }
        tried = now.connection();
        connectDueMillis = nowMillis + TICK.toMillis();
        try {
            adopt(LinkSession.open(here, now, attempts++, instances::changedThere));
            refusedLogins.reset();
            refusals = 0;
        } catch (IOException e) {
            if (e instanceof LoginException && ++refusals > QUICK_LOGINS) {
                refusedLogins.failed(nowMillis);
            }
            setFailure(e);
        }
    }

    private synchronized void adopt(LinkSession opened) {
        if (timer.isClosed()) {
            opened.other.close();
            return;
        }
        server = opened.other.description();
        LOG.info("the link {} is connected to {}", link.name(), server);
        instances.connected(opened);
        session = opened;
        loginDueMillis = runtime.steadyMillis() + LOGIN_CHECK_MILLIS;
        polls = 0;
        failedPolls = 0;
        scan = null;
        configFailure = List.of();
    }

    private void setFailure(IOException cause) {
        Phrase reason = Phrase.messageOf(cause);
        if (!reason.equals(failure) && !timer.isClosed()) {
            LOG.warn("the link {} cannot use the other side: {}", link.name(), reason);
        }
        isLoginRefused = cause instanceof LoginException;
        failure = reason;
    }

    private void poll(LinkSession now) {
        Link polled = link;
        surveyDueMillis = runtime.steadyMillis() + TICK.toMillis();
        try {
            if (polls++ % UNDEFINED_POLLS == 0) {
                undefined = now.other.namespacesOfServices();
            }
            Survey survey = Survey.take(here, now.other, polled, undefined);
            instances.surveyed(survey, now);
            failure = Phrase.EMPTY;
            failedPolls = 0;
            surveyDueMillis =
                    runtime.steadyMillis()
                            + Pace.pollMillis(survey.namespaces().size(), survey.services().size());
        } catch (IOException e) {
            failedPolls++;
            setFailure(e);
            // A working gRPC connection is not given up at once, because it holds the copies on the
            // other side.
            if (!now.other.pushes() || now.survey == null || failedPolls >= FAILED_POLLS_MAX) {
                now.fail(failure);
            }
        }
    }

    private void syncConfigs() {
        LinkSession now = session;
        Link synced = link;
        Optional<LinkView.Entry> entry =
                here.log().find(synced.name()).filter(one -> one.link().equals(synced));
        if (now == null
                || !now.connection.equals(synced.connection())
                || entry.isEmpty()
                || !leads.getAsBoolean()) {
            return;
        }
        Optional<Survey> survey = now.surveyFor(synced);
        boolean isUrgent =
                configFailure.isEmpty()
                        && (configs.hasApproved() || configs.result(now, synced).isEmpty());
        if (survey.isEmpty() || (!isUrgent && runtime.steadyMillis() < configsDueMillis)) {
            return;
        }
        long pauseMillis = TICK.toMillis();
        try {
            configs.run(
                    now,
                    entry.get(),
                    survey.get(),
                    () ->
                            !timer.isClosed()
                                    && now.failure().isEmpty()
                                    && leads.getAsBoolean()
                                    && synced.equals(link));
            configFailure = List.of();
            ConfigSync.Result result = configs.result(now, synced).orElseThrow();
            if (result.isSettled()) {
                pauseMillis =
                        Pace.pollMillis(
                                survey.get().namespaces().size(), result.keysThere().size());
            }
        } catch (IOException e) {
            configFailure = configsFailed(Phrase.messageOf(e));
        }
        configsDueMillis = runtime.steadyMillis() + pauseMillis;
    }

    private static List<LinkProblem> configsFailed(Phrase reason) {
        return List.of(Kind.CONFIGS_FAILED.at(new Phrase("all configurations"), reason));
    }

    /**
     * Returns the status.
     *
     * @param withClients whether to wait a few seconds for a scan of the other side, which adds its
     *     clients and the checklist
     */
    LinkStatus status(String node, boolean withClients) {
        Optional<LinkSession> now = Optional.ofNullable(session);
        Optional<MoveScan> scanned =
                now.filter(_ -> withClients && isCaughtUp && failure.isEmpty())
                        .flatMap(one -> configs.result(one, link))
                        .map(this::scan);
        boolean isScanned = scanned.filter(one -> one.await(SCAN_WAIT)).isPresent();
        Optional<ConfigSync.Result> compared = now.flatMap(one -> configs.result(one, link));
        InstanceSync.Totals totals = instances.totals();
        List<LinkProblem> problems = new ArrayList<>(totals.problems());
        compared.ifPresent(result -> problems.addAll(result.problems()));
        compared.flatMap(ConfigSync.Result::details)
                .ifPresent(details -> problems.addAll(details.problems()));
        Optional<Survey> survey = now.flatMap(one -> one.surveyFor(link));
        if (survey.isPresent()) {
            problems.addAll(survey.get().problems());
            Phrase noLeader = new Phrase("this cluster has no leader");
            problems.addAll(leads.getAsBoolean() ? configFailure : configsFailed(noLeader));
        }
        now.map(one -> one.loginFailure)
                .filter(reason -> !reason.isEmpty())
                .map(reason -> Kind.LOGIN_OUTDATED.at(link.connection().user(), reason))
                .ifPresent(problems::add);

        int count = LinkProblem.countActionable(problems);
        LinkStatus.State state =
                state(
                        count,
                        totals.stale().instances(),
                        compared.filter(ConfigSync.Result::isSettled).isPresent());
        var copies =
                new LinkStatus.Copies(
                        totals.imported(),
                        totals.exported(),
                        compared.map(ConfigSync.Result::equal).orElse(0),
                        now.filter(one -> Objects.equals(one.sharesDatabase, true)).isPresent());
        List<ServiceName> applications = totals.applicationsThere();
        var checklist =
                scanned.map(one -> new MoveChecklist(one, isScanned, here.logins(), applications));
        return new LinkStatus(
                state,
                node,
                server,
                failure,
                copies,
                totals.stale(),
                count,
                LinkProblem.first(problems),
                LinkStatus.Names.of(totals.servicesThere()),
                scanned.map(MoveScan::clients),
                checklist.map(MoveChecklist::steps).orElse(List.of()));
    }

    private LinkStatus.State state(int problems, int stale, boolean areConfigsSettled) {
        if (!failure.isEmpty()) {
            return LinkStatus.State.UNREACHABLE;
        }
        if (problems > 0 || (isCaughtUp && stale > 0)) {
            return LinkStatus.State.NOT_IN_SYNC;
        }
        return isCaughtUp && areConfigsSettled
                ? LinkStatus.State.IN_SYNC
                : LinkStatus.State.SYNCING;
    }

    /** Starts a scan, or continues the scan whose final result no caller has seen yet. */
    private synchronized MoveScan scan(ConfigSync.Result compared) {
        if (scan == null || scan.needsRestart()) {
            scan = new MoveScan(here, compared);
            scan.start();
        }
        return scan;
    }

    /**
     * Runs a task until the runner is closed: once a second, and more often while the link catches
     * up. The task handles data of the other side, so an exception ends only the session, and not
     * this node.
     */
    private void repeat(Runnable task) {
        if (timer.isClosed()) {
            return;
        }
        try {
            task.run();
        } catch (RuntimeException e) {
            Phrase reason =
                    new Phrase("an unexpected error has occurred: {error}").with("error", e);
            if (!reason.equals(failure)) {
                LOG.error("the link {} has failed", link.name(), e);
            }
            isLoginRefused = false;
            failure = reason;
            Optional.ofNullable(session).ifPresent(now -> now.fail(reason));
        }
        runtime.after(
                isCaughtUp || !failure.isEmpty() ? TICK : STEP,
                runtime.tasks(),
                () -> repeat(task));
    }

    /** Stops the link on this node. The copies stay only if another node has written them too. */
    synchronized void close() {
        LOG.info("this node stops running the link {}", link.name());
        timer.close();
        instances.close();
        Stream.concat(Stream.ofNullable(session), failedSessions.keySet().stream())
                .forEach(one -> one.other.close());
    }
}
