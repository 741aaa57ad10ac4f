package dev.pharos.server.healthcheck;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.PersistentCommand.MarkHealth;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.core.naming.health.HealthCheckState;
import dev.pharos.core.naming.health.HealthCheckState.Result;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.naming.LastChecks;
import dev.pharos.server.spi.naming.Prober;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the health checks of all persistent instances, and appends changes of their health to
 * the replicated log.
 *
 * <p>At most {@value #RUNNING_MAX} checks run at a time, and further checks wait. All state is
 * changed on one event loop, but any thread may call {@link #find}.
 */
public final class HealthCheckScheduler implements LastChecks {
    private static final Logger LOG = LoggerFactory.getLogger(HealthCheckScheduler.class);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration DEADLINE = Duration.ofMillis(500);
    private static final String ALLOWED_NETWORKS = "pharos.registry.allowed-networks";
    private static final int RUNNING_MAX = 1000;
    private static final int FIRST_MIN_MILLIS = 2000;
    private static final int FIRST_SPREAD_MILLIS = 5000;

    private static final List<EncodedValue<ServiceView>> NO_SERVICES = List.of();

    private final NodeRuntime runtime;
    private final Supplier<Collection<EncodedValue<ServiceView>>> services;
    private final CommandLog log;
    private final Prober prober;
    private final BooleanSupplier leads;
    private final Findings findings;
    private final Executor loop;
    private final Map<CheckedInstance, CheckProgress> progresses = new ConcurrentHashMap<>();
    private HealthCheckState.Settings settings = HealthCheckState.Settings.STANDARD;
    private long tick;
    private int runningChecks;

    /** Identifies a persistent instance. */
    private record CheckedInstance(ServiceName service, Instance.Address address) {}

    /** The state of the health checks for one instance. */
    private final class CheckProgress {
        private final CheckedInstance checked;
        private HealthCheckState state;
        private long dueNanos;
        private long seenAtTick;
        private boolean healthy;
        private boolean running;
        private boolean notAllowed;
        private volatile Optional<Check> last = Optional.empty();

        CheckProgress(CheckedInstance checked) {
            this.checked = checked;
            int first = FIRST_MIN_MILLIS + runtime.random().nextInt(FIRST_SPREAD_MILLIS);
            state = HealthCheckState.initial(first);
            dueNanos = runtime.nanos() + Duration.ofMillis(first).toNanos();
        }

        void check(InstanceCluster cluster) {
            int port = cluster.useInstancePort() ? checked.address().port() : cluster.checkPort();
            long sinceNanos = runtime.nanos();
            runningChecks++;
            running = true;
            var probe = prober.probe(cluster.checker(), checked.address().ip(), port, DEADLINE);
            probe.whenCompleteAsync(
                    (result, failure) -> {
                        runningChecks--;
                        running = false;
                        if (failure != null) {
                            LOG.warn(
                                    "a health check could not be run for subject={}",
                                    checked,
                                    failure);
                        }
                        var outcome =
                                failure == null ? result : new Prober.Outcome(Result.NO_RESPONSE);
                        handle(outcome, runtime.nanos() - sinceNanos, cluster);
                    },
                    loop);
        }

        private void handle(Prober.Outcome outcome, long tookNanos, InstanceCluster cluster) {
            Result result = outcome.result();
            if (result != Result.NOT_ALLOWED) {
                last = Optional.of(new Check(runtime.steadyMillis(), outcome));
            } else if (!notAllowed) {
                LOG.info(
                        "the instance is not checked, because its address is outside the allowed"
                                + " networks (pharos.registry.allowed-networks): service={}"
                                + " instance={}",
                        checked.service(),
                        checked.address());
            }
            notAllowed = result == Result.NOT_ALLOWED;
            HealthCheckState.IntervalBounds bounds = settings.intervals(cluster.checker().type());
            state = state.next(result, tookNanos / 1_000_000, bounds);
            Duration pause = Duration.ofMillis(Math.round(state.intervalMillis()));
            dueNanos = runtime.nanos() + pause.toNanos();
            boolean lives = state.health(settings.threshold()).orElse(healthy);
            if (lives != healthy && progresses.get(checked) == this) {
                healthy = lives;
                LOG.info(
                        "health service={} instance={} healthy={}",
                        checked.service(),
                        checked.address(),
                        lives);
                // The result is ignored. If the append fails, it is repeated after the next health
                // check.
                var _ = log.append(new MarkHealth(checked.service(), checked.address(), lives));
            }
        }
    }

    /**
     * Creates a scheduler, without starting it.
     *
     * @param services returns all current services, and is called once a second
     * @param leads returns whether this node runs the checks. Only one node in a cluster does.
     */
    public HealthCheckScheduler(
            NodeRuntime runtime,
            Supplier<Collection<EncodedValue<ServiceView>>> services,
            CommandLog log,
            Prober prober,
            BooleanSupplier leads,
            Findings findings) {
        this.leads = leads;
        this.findings = findings;
        this.runtime = runtime;
        this.services = services;
        this.log = log;
        this.prober = prober;
        this.loop = runtime.loop("health-check");
    }

    /** Starts the checks. The settings are read again every second. */
    public void start(Supplier<HealthCheckState.Settings> plans) {
        new RepeatingTimer()
                .start(
                        runtime,
                        TICK,
                        loop,
                        () -> leads.getAsBoolean() || !progresses.isEmpty(),
                        () -> tick(plans));
    }

    @Override
    public Optional<Check> find(ServiceName service, Instance.Address address) {
        return Optional.ofNullable(progresses.get(new CheckedInstance(service, address)))
                .flatMap(progress -> progress.last);
    }

    private void tick(Supplier<HealthCheckState.Settings> plans) {
        tick++;
        settings = plans.get();
        for (EncodedValue<ServiceView> encodedValue :
                leads.getAsBoolean() ? services.get() : NO_SERVICES) {
            ServiceView service = encodedValue.value();
            for (Instance instance : service.instances()) {
                if (!instance.ephemeral()) {
                    checkIfDue(service, instance);
                }
            }
        }
        progresses.values().removeIf(progress -> progress.seenAtTick != tick);
        reportNotAllowed();
    }

    private void reportNotAllowed() {
        long outside = progresses.values().stream().filter(progress -> progress.notAllowed).count();
        // The warning names no instance, because anybody can read the node's warnings without a
        // login.
        findings.update(
                outside > 0,
                FindingKind.INSTANCES_NOT_CHECKED.at(ALLOWED_NETWORKS).with("count", outside));
    }

    private void checkIfDue(ServiceView service, Instance instance) {
        InstanceCluster cluster = service.cluster(instance.cluster());
        if (!cluster.hasHealthCheck()) {
            return;
        }
        CheckedInstance checked = new CheckedInstance(service.name(), instance.address());
        CheckProgress progress = progresses.computeIfAbsent(checked, CheckProgress::new);
        progress.seenAtTick = tick;
        progress.healthy = instance.healthy();
        if (settings.enabled()
                && !progress.running
                && progress.dueNanos - runtime.nanos() <= 0
                && runningChecks < RUNNING_MAX) {
            progress.check(cluster);
        }
    }
}
