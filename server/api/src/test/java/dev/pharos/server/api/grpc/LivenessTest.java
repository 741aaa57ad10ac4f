package dev.pharos.server.api.grpc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Order(1)
@Execution(ExecutionMode.CONCURRENT)
final class LivenessTest {
    private static final String SETUP = "{}";
    private static final String BIG = "{\"pad\":\"" + "x".repeat(200_000) + "\"}";
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofSeconds(2);

    private final ScriptedPayloadHandler handler = new ScriptedPayloadHandler();
    private RunningEngine engine = RunningEngine.ready(RunningEngine.standard(), handler);

    /**
     * Connects once before the tests, since the first connection of a process may take longer than
     * their timeouts.
     */
    @BeforeAll
    static void connectOnce() {
        try (RunningEngine first =
                RunningEngine.ready(GrpcLimits.STANDARD, new ScriptedPayloadHandler())) {
            first.probe().setUp(SETUP);
        }
    }

    @AfterEach
    void stop() {
        engine.close();
    }

    @Test
    void closesASilentClientAfterADetectionRequest() {
        with(RunningEngine.limits(SHORT, LONG));
        RpcProbe probe = engine.probe().setUp(SETUP);
        assertThat(probe.next().type()).isEqualTo("ClientDetectionRequest");
        Status end = RpcProbe.await(probe.streamEnd());
        assertThat(end.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        await().until(() -> handler.disconnected.size(), seen -> seen == 1);
    }

    @Test
    void keepsAClientThatAnswersTheDetectionRequest() {
        // The client gets 20 seconds to answer, because a busy machine can delay its threads.
        Duration toAnswer = Duration.ofSeconds(20);
        GrpcLimits standard = RunningEngine.standard();
        with(
                new GrpcLimits(
                        standard.inbound(),
                        standard.outbound(),
                        new GrpcLimits.Timeouts(LONG, SHORT, SHORT, toAnswer, LONG, LONG)));
        RpcProbe probe = engine.probe().setUp(SETUP);
        // The server sends the second request only if it has accepted the first answer.
        for (int i = 0; i < 2; i++) {
            Payload detection = probe.next();
            assertThat(detection.type()).isEqualTo("ClientDetectionRequest");
            probe.acknowledge(detection);
        }
        assertThat(probe.ask("EchoRequest", "{}").type()).isEqualTo("EchoResponse");
        assertThat(handler.disconnected).isEmpty();
    }

    @Test
    void keepsAConnectionWithRequestsButWithoutAStream() {
        with(RunningEngine.limits(SHORT, LONG));
        RpcProbe probe = engine.probe().setUp(SETUP);
        probe.cancelStream();
        long until = System.nanoTime() + SHORT.multipliedBy(5).toNanos();
        await().pollInterval(Duration.ofMillis(50))
                .until(
                        () -> {
                            probe.ask("HealthCheckRequest", "{}");
                            return System.nanoTime() > until;
                        });
        assertThat(handler.disconnected).isEmpty();
    }

    @Test
    void endsAStreamWithoutASetUp() {
        with(RunningEngine.limits(LONG, LONG));
        RpcProbe probe = engine.probe().openStream();
        Status end = RpcProbe.await(probe.streamEnd());
        assertThat(end.getCode()).isEqualTo(Status.Code.DEADLINE_EXCEEDED);
    }

    @Test
    void closesAConnectionWithoutASetUp() throws IOException {
        with(RunningEngine.limits(SHORT, LONG));
        try (Socket socket = engine.socket()) {
            socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
            socket.getOutputStream().write(new byte[] {0, 0, 0, 4, 0, 0, 0, 0, 0});
            assertThat(socket.getInputStream().readAllBytes()).isNotEmpty();
        }
    }

    @Test
    void closesASilentSocket() throws IOException {
        with(RunningEngine.limits(LONG, LONG));
        try (Socket socket = engine.socket()) {
            assertThat(socket.getInputStream().readAllBytes()).isNotNull();
        }
    }

    @Test
    void closesAClientThatDoesNotReadItsPushes() {
        with(RunningEngine.limits(LONG, SHORT));
        RpcProbe probe = engine.probe().setUp(SETUP);
        probe.stopReading();
        for (int n = 0; n < 10; n++) {
            handler.only().offer(new RecordedPush("key" + n, BIG));
        }
        await().until(() -> handler.disconnected.size(), seen -> seen == 1);
        assertThat(handler.only().offer(new RecordedPush("a", "{}"))).isFalse();
    }

    @Test
    void closesAClientWithTooManyWaitingPushes() {
        GrpcLimits standard = RunningEngine.limits(LONG, LONG);
        with(
                new GrpcLimits(
                        standard.inbound(),
                        new GrpcLimits.OutboundLimits(50, 10, 1 << 20, 1L << 30),
                        standard.timeouts()));
        RpcProbe probe = engine.probe().setUp(SETUP);
        probe.stopReading();
        var connection = handler.only();
        for (int n = 0; n < 10; n++) {
            connection.offer(new RecordedPush("big" + n, BIG));
        }
        // More than the limit wait even if ten have been sent meanwhile.
        for (int n = 0; n < 100; n++) {
            connection.offer(new RecordedPush("key" + n, "{}"));
        }
        await().until(() -> handler.disconnected.size(), seen -> seen == 1);
    }

    @Test
    void closesAClientThatDoesNotReadItsResponses() {
        GrpcLimits limits = RunningEngine.limits(LONG, SHORT);
        with(
                new GrpcLimits(
                        limits.inbound(),
                        new GrpcLimits.OutboundLimits(50, 10, 1 << 20, 1L << 30),
                        limits.timeouts()));
        handler.answer = Payload.of("FixedResponse", new byte[300_000]);
        RpcProbe probe = engine.probe().setUp(SETUP);
        byte[] request = RpcProbe.bytes(RpcProbe.payload("FixedRequest", "{}"));
        for (int n = 0; n < 20; n++) {
            var _ = probe.askWithoutReading(request);
        }
        await().until(() -> handler.disconnected.size(), seen -> seen == 1);
    }

    @Test
    void delaysPushesWhileTooManyAreUnacknowledged() {
        GrpcLimits standard = RunningEngine.limits(LONG, LONG);
        with(
                new GrpcLimits(
                        standard.inbound(),
                        new GrpcLimits.OutboundLimits(1000, 3, 1 << 20, 1L << 30),
                        new GrpcLimits.Timeouts(LONG, SHORT, LONG, LONG, LONG, LONG)));
        RpcProbe probe = engine.probe().setUp(SETUP);
        for (int n = 0; n < 10; n++) {
            handler.only().offer(new RecordedPush("key" + n, "{}"));
        }
        for (int n = 0; n < 10; n++) {
            Payload push = probe.next();
            probe.ask("EchoRequest", "{}");
            assertThat(probe.received()).hasSizeLessThan(3);
            probe.acknowledge(push);
        }
    }

    private void with(GrpcLimits limits) {
        engine.close();
        engine = RunningEngine.ready(limits, handler);
    }
}
