package dev.pharos.server.healthcheck;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.health.HealthCheckState.Result;
import dev.pharos.server.fixtures.StageAwait;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.server.spi.naming.Prober;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Contract test of {@code spi.Prober}; {@link Kind} lists the implementations. */
@ParameterizedClass
@EnumSource(ProberContract.Kind.class)
final class ProberContract {
    private static final Duration DEADLINE = Duration.ofSeconds(2);

    /** Deadline for targets that respond, which they also do on a busy machine. */
    private static final Duration LONG = Duration.ofMinutes(1);

    /**
     * Tolerance: how much later than a timer with the same deadline an answer may come. A busy
     * machine delays some more, so a late one is repeated.
     */
    private static final Duration SOON = Duration.ofSeconds(1);

    private static final InstanceCluster.HealthChecker HTTP = http("/");

    enum Kind {
        SOCKET,
        SCRIPTED
    }

    private final SystemRuntime runtime =
            new SystemRuntime((_, failure) -> failure.printStackTrace());
    private final Executor loop = runtime.loop("yardstick");
    private final List<AutoCloseable> open = new ArrayList<>();
    private final ScriptedProber scripted = new ScriptedProber(runtime);
    private final Prober prober;

    ProberContract(Kind kind) {
        this.prober =
                switch (kind) {
                    case SOCKET ->
                            new SocketProber(
                                    runtime, AllowedNetworks.parse(AllowedNetworks.LOOPBACK));
                    case SCRIPTED -> scripted;
                };
    }

    @AfterEach
    void close() throws Exception {
        runtime.close();
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    @Test
    void reportsRespondingTargets() throws Exception {
        ProbeTarget target = opened(ProbeTarget.responding());
        expect(InstanceCluster.HealthChecker.TCP, target, Result.ALIVE);
        expect(HTTP, target, Result.ALIVE);
    }

    @Test
    void reportsRefusedConnections() throws Exception {
        ProbeTarget target = opened(ProbeTarget.refusing());
        expect(InstanceCluster.HealthChecker.TCP, target, Result.REFUSED);
        expect(HTTP, target, Result.REFUSED);
    }

    @Test
    void acceptsSilentTargetsForTcpOnly() throws Exception {
        ProbeTarget target = opened(ProbeTarget.silent());
        expect(InstanceCluster.HealthChecker.TCP, target, Result.ALIVE);
        expect(HTTP, target, Result.NO_RESPONSE);
    }

    @Test
    void doesNotExtendTheDeadlineForALateResponse() throws Exception {
        ProbeTarget target = opened(ProbeTarget.hesitant(DEADLINE.toMillis() * 3 / 4));
        expect(HTTP, target, Result.NO_RESPONSE);
    }

    @Test
    void reportsTargetsWithAFullBacklogAsSilent() throws Exception {
        ProbeTarget target = opened(ProbeTarget.full());
        expect(InstanceCluster.HealthChecker.TCP, target, Result.NO_RESPONSE);
    }

    @Test
    void endsARequestInTimeThatIsNotRead() throws Exception {
        ProbeTarget target = opened(ProbeTarget.silent());
        expect(http("/" + "x".repeat(16 << 20)), target, Result.NO_RESPONSE);
    }

    @Test
    void reportsInvalidAddressesAsSilent() throws Exception {
        for (int port : List.of(-1, 70_000)) {
            assertThat(
                            timely(
                                    () ->
                                            probe(
                                                    InstanceCluster.HealthChecker.TCP,
                                                    "127.0.0.1",
                                                    port,
                                                    DEADLINE),
                                    DEADLINE))
                    .isEqualTo(Result.NO_RESPONSE);
        }
        assertThat(timely(() -> probe(HTTP, "not an address", 80, DEADLINE), DEADLINE))
                .isEqualTo(Result.NO_RESPONSE);
    }

    @Test
    void endsAtOnceWithoutTime() throws Exception {
        ProbeTarget target = opened(ProbeTarget.silent());
        for (Duration none : List.of(Duration.ZERO, Duration.ofNanos(1))) {
            assertThat(timely(() -> probe(HTTP, "127.0.0.1", target.port(), none), none))
                    .isEqualTo(Result.NO_RESPONSE);
        }
    }

    @Test
    void runsManyChecksAtOnce() throws Exception {
        ProbeTarget silent = opened(ProbeTarget.silent());
        CompletionStage<Set<Result>> meanwhile = probeOften(silent);
        expect(InstanceCluster.HealthChecker.TCP, opened(ProbeTarget.responding()), Result.ALIVE);
        assertThat(StageAwait.answer(meanwhile)).containsExactly(Result.NO_RESPONSE);
        assertThat(timely(() -> probeOften(silent), DEADLINE)).containsExactly(Result.NO_RESPONSE);
    }

    private CompletionStage<Result> probe(
            InstanceCluster.HealthChecker checker, String ip, int port, Duration deadline) {
        return prober.probe(checker, ip, port, deadline).thenApply(Prober.Outcome::result);
    }

    /** Returns the different answers to many probes at the same time. */
    private CompletionStage<Set<Result>> probeOften(ProbeTarget target) {
        List<CompletableFuture<Result>> all = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            all.add(probe(HTTP, "127.0.0.1", target.port(), DEADLINE).toCompletableFuture());
        }
        return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new))
                .thenApply(
                        _ -> all.stream().map(CompletableFuture::join).collect(Collectors.toSet()));
    }

    private void expect(InstanceCluster.HealthChecker checker, ProbeTarget target, Result expected)
            throws Exception {
        scripted.respondWith(checker.type(), target.port(), expected);
        Duration deadline = expected == Result.NO_RESPONSE ? DEADLINE : LONG;
        assertThat(timely(() -> probe(checker, "127.0.0.1", target.port(), deadline), deadline))
                .isEqualTo(expected);
    }

    /** Returns the answer of the first probe that does not block and ends in time. */
    private <T> T timely(Supplier<CompletionStage<T>> probe, Duration deadline) {
        return Awaitility.await("an answer in time")
                .pollDelay(Duration.ZERO)
                .until(() -> answerInTime(probe, deadline), Optional::isPresent)
                .orElseThrow();
    }

    /** Measures against a timer, which a busy machine delays as well. */
    private <T> Optional<T> answerInTime(Supplier<CompletionStage<T>> probe, Duration deadline)
            throws Exception {
        long begunNanos = System.nanoTime();
        CompletionStage<T> stage = probe.get();
        boolean hasBlocked = System.nanoTime() - begunNanos >= DEADLINE.toNanos();
        CompletableFuture<Long> reference = new CompletableFuture<>();
        runtime.after(deadline, loop, () -> reference.complete(System.nanoTime()));
        CompletionStage<Long> at = stage.thenApply(_ -> System.nanoTime());
        T result = StageAwait.answer(stage);
        boolean isLate =
                reference.isDone() && StageAwait.answer(at) - reference.join() >= SOON.toNanos();
        return hasBlocked || isLate ? Optional.empty() : Optional.of(result);
    }

    private ProbeTarget opened(ProbeTarget target) {
        open.add(target);
        return target;
    }

    private static InstanceCluster.HealthChecker http(String path) {
        return new InstanceCluster.HealthChecker("HTTP", new TreeMap<>(Map.of("path", path)));
    }
}
