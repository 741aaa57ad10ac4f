package dev.pharos.server.healthcheck;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.PersistentCommand.MarkHealth;
import dev.pharos.core.naming.PersistentCommand.Persist;
import dev.pharos.core.naming.PersistentCommand.Unpersist;
import dev.pharos.core.naming.PersistentCommand.UpdateCluster;
import dev.pharos.core.naming.health.HealthCheckState.IntervalBounds;
import dev.pharos.core.naming.health.HealthCheckState.Result;
import dev.pharos.core.naming.health.HealthCheckState.Settings;
import dev.pharos.core.naming.state.NamingState;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.CommitHandler;
import dev.pharos.server.spi.naming.Prober;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class HealthCheckSchedulerTest {
    private static final ServiceName ORDERS =
            new ServiceName(Namespace.PUBLIC, ServiceName.DEFAULT_GROUP, "orders");
    private static final Instance ONE = persistent(Instance.at(ORDERS, "10.0.0.1", 80));

    private final ManualRuntime runtime = new ManualRuntime();
    private final NamingState state = new NamingState(60_000, true);
    private final List<String> checks = new ArrayList<>();
    private final List<MarkHealth> results = new ArrayList<>();
    private final FindingRegistry findings = new FindingRegistry();
    private Result result = Result.ALIVE;
    private boolean leads = true;
    private Settings settings = Settings.STANDARD;

    private final HealthCheckScheduler scheduler =
            new HealthCheckScheduler(
                    runtime,
                    () -> state.view(ORDERS).map(EncodedValue::new).stream().toList(),
                    new Log(),
                    (checker, ip, port, _) -> {
                        checks.add(checker.type() + " " + ip + ":" + port);
                        return CompletableFuture.completedStage(new Prober.Outcome(result));
                    },
                    () -> leads,
                    findings);

    @Test
    void checksOnTheLeaderOnly() {
        state.apply(new Persist(ORDERS, ONE));
        leads = false;
        scheduler.start(() -> settings);

        runtime.pass(Duration.ofSeconds(20));
        assertThat(checks).isEmpty();

        leads = true;
        runtime.pass(Duration.ofSeconds(8));
        assertThat(checks).isNotEmpty();
    }

    @Test
    void startsWithinNineSecondsAndReportsNoChangeForAHealthyInstance() {
        state.apply(new Persist(ORDERS, ONE));
        scheduler.start(() -> settings);

        runtime.pass(Duration.ofMillis(2900));
        assertThat(checks).isEmpty();
        runtime.pass(Duration.ofSeconds(6));
        assertThat(checks).isNotEmpty().containsOnly("TCP 10.0.0.1:80");

        runtime.pass(Duration.ofMinutes(1));
        assertThat(results).isEmpty();
    }

    @Test
    void changesHealthOnceAfterThreeEqualResults() {
        state.apply(new Persist(ORDERS, ONE));
        result = Result.NO_RESPONSE;
        scheduler.start(() -> settings);

        runtime.pass(Duration.ofMinutes(1));
        assertThat(results).containsExactly(new MarkHealth(ORDERS, ONE.address(), false));

        result = Result.ALIVE;
        runtime.pass(Duration.ofMinutes(1));
        assertThat(results)
                .hasSize(2)
                .last()
                .isEqualTo(new MarkHealth(ORDERS, ONE.address(), true));
    }

    @Test
    void keepsTheHealthOfInstancesOutsideTheAllowedNetworksAndSaysSo() {
        state.apply(new Persist(ORDERS, ONE));
        result = Result.NOT_ALLOWED;
        scheduler.start(() -> settings);

        runtime.pass(Duration.ofMinutes(1));
        assertThat(results).isEmpty();
        assertThat(findings.now())
                .singleElement()
                .satisfies(
                        finding ->
                                assertThat(finding.cause())
                                        .contains("(1 in total)")
                                        .doesNotContain("orders"));

        state.apply(
                new UpdateCluster(ORDERS, cluster(InstanceCluster.HealthChecker.NONE, 80, true)));
        runtime.pass(Duration.ofSeconds(2));
        assertThat(findings.now()).isEmpty();
    }

    @Test
    void skipsClustersWithoutAChecker() {
        state.apply(new Persist(ORDERS, ONE));
        state.apply(
                new UpdateCluster(ORDERS, cluster(InstanceCluster.HealthChecker.NONE, 80, true)));
        scheduler.start(() -> settings);

        runtime.pass(Duration.ofMinutes(1));
        assertThat(checks).isEmpty();
    }

    @Test
    void stopsAndResumesChecksBySetting() {
        state.apply(new Persist(ORDERS, ONE));
        result = Result.NO_RESPONSE;
        settings = settings(false, 3);
        scheduler.start(() -> settings);
        runtime.pass(Duration.ofMinutes(1));
        assertThat(checks).isEmpty();

        settings = settings(true, 3);
        runtime.pass(Duration.ofMinutes(1));
        assertThat(results).hasSize(1);
    }

    @Test
    void changesHealthAfterOneResultIfSetSo() {
        state.apply(new Persist(ORDERS, ONE));
        result = Result.NO_RESPONSE;
        settings = settings(true, 1);
        scheduler.start(() -> settings);
        while (checks.isEmpty()) {
            runtime.pass(Duration.ofSeconds(1));
        }
        assertThat(results).hasSize(1);
    }

    private static Settings settings(boolean enabled, int enough) {
        return new Settings(
                enabled, enough, IntervalBounds.TCP, IntervalBounds.HTTP, IntervalBounds.MYSQL);
    }

    @Test
    void checksThePortThatTheClusterSets() {
        state.apply(new Persist(ORDERS, ONE));
        InstanceCluster.HealthChecker http =
                new InstanceCluster.HealthChecker("HTTP", new TreeMap<>());
        state.apply(new UpdateCluster(ORDERS, cluster(http, 81, false)));
        scheduler.start(() -> settings);

        runtime.pass(Duration.ofSeconds(10));
        assertThat(checks).isNotEmpty().containsOnly("HTTP 10.0.0.1:81");
    }

    @Test
    void stopsCheckingRemovedInstances() {
        state.apply(new Persist(ORDERS, ONE));
        scheduler.start(() -> settings);
        runtime.pass(Duration.ofSeconds(10));
        state.apply(new Unpersist(ORDERS, ONE.ip(), ONE.port()));
        checks.clear();

        runtime.pass(Duration.ofMinutes(1));
        assertThat(checks).isEmpty();
    }

    private static InstanceCluster cluster(
            InstanceCluster.HealthChecker checker, int port, boolean useInstancePort) {
        return new InstanceCluster(
                Instance.DEFAULT_CLUSTER, checker, port, useInstancePort, new TreeMap<>());
    }

    private static Instance persistent(Instance instance) {
        return new Instance(
                instance.ip(),
                instance.port(),
                instance.cluster(),
                instance.weight(),
                instance.healthy(),
                instance.enabled(),
                false,
                instance.metadata(),
                instance.id());
    }

    /** Commits commands at once, and records changes of health. */
    private final class Log implements CommandLog {
        @Override
        public void close() {}

        @Override
        public <O extends Outcome> CompletionStage<O> append(
                Command<O> command, Deadline deadline) {
            if (command instanceof MarkHealth verdict) {
                results.add(verdict);
            }
            Outcome outcome = state.apply((PersistentCommand) command);
            return CommitHandler.typed(CompletableFuture.completedStage(outcome));
        }

        @Override
        public CompletionStage<Void> barrier(Deadline deadline) {
            return CompletableFuture.completedStage(null);
        }
    }
}
