package dev.pharos.server.api.grpc;

import static dev.pharos.server.api.net.LoopClock.NEVER;
import static dev.pharos.server.api.net.LoopClock.TIMEOUT;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.contact.ConnectionEnd;
import io.grpc.Status;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LivenessTest {
    private static final String SETUP = "{}";
    private static final String PYTHON_SETUP = "{\"clientVersion\":\"Nacos-Python-Client:v3.2.0\"}";
    private static final String BIG = "{\"pad\":\"" + "x".repeat(200_000) + "\"}";

    private final ScriptedPayloadHandler handler = new ScriptedPayloadHandler();
    private RunningEngine engine = RunningEngine.ready(RunningEngine.standard(), handler);

    @AfterEach
    void stop() {
        engine.close();
    }

    @Test
    void evictsOnlyAsManyClientsAsNeededAndExpectsThemBack() {
        engine.probe().setUp(SETUP);
        engine.probe().setUp(SETUP);
        assertThat(engine.server.evict(1)).as("connections in the reserve").isZero();
        handler.connected.forEach(one -> one.lasting().resize(1 << 20));

        assertThat(engine.server.evict(1)).isEqualTo(1 << 20);

        await().until(() -> engine.server.connectionBudget().used(), used -> used == 1 << 20);
        await().untilAsserted(
                        () ->
                                assertThat(handler.disconnected)
                                        .extracting(GrpcConnection::end)
                                        .containsExactly(ConnectionEnd.REPLACED));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void tellsAResetFromACloseByThePeer(boolean isReset) throws IOException {
        try (TcpRelay relay = new TcpRelay(engine.server.port());
                RpcProbe probe = RpcProbe.to(relay.port())) {
            probe.setUp(SETUP);
            await().until(() -> handler.connected.size(), seen -> seen == 1);

            if (isReset) {
                relay.reset();
            } else {
                relay.endOutput();
            }

            await().until(() -> handler.disconnected.size(), seen -> seen == 1);
            assertThat(handler.only().end()).isEqualTo(ConnectionEnd.BROKEN);
            assertThat(handler.only().isClosedByPeer()).isEqualTo(!isReset);
        }
    }

    /** The Java client closes its socket with unread data, so its kernel sends a reset. */
    @Test
    void takesAResetAfterAGoodbyeForACloseByThePeer() throws IOException {
        try (TcpRelay relay = new TcpRelay(engine.server.port());
                RpcProbe probe = RpcProbe.to(relay.port())) {
            probe.setUp(SETUP).halfClose();
            assertThat(RpcProbe.await(probe.streamEnd()).isOk()).isTrue();

            relay.reset();

            await().until(() -> handler.disconnected.size(), seen -> seen == 1);
            assertThat(handler.only().isClosedByPeer()).isTrue();
        }
    }

    @Test
    void closesASilentClientAfterADetectionRequest() {
        with(RunningEngine.limits(TIMEOUT, NEVER));
        RpcProbe probe = engine.probe().setUp(SETUP);
        engine.clock.pass(TIMEOUT);
        assertThat(probe.next().type()).isEqualTo("ClientDetectionRequest");
        assertThat(handler.disconnected).isEmpty();
        engine.clock.pass(TIMEOUT);
        Status end = RpcProbe.await(probe.streamEnd());
        assertThat(end.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        await().until(() -> handler.disconnected.size(), seen -> seen == 1);
    }

    @Test
    void keepsAClientThatAnswersTheDetectionRequest() {
        with(RunningEngine.limits(TIMEOUT, NEVER));
        RpcProbe probe = engine.probe().setUp(PYTHON_SETUP);
        // The server sends the second request only if it has accepted the first answer.
        answerADetectionRequest(probe);
        answerADetectionRequest(probe);
        assertThat(probe.ask("EchoRequest", "{}").type()).isEqualTo("EchoResponse");
        assertThat(handler.disconnected).isEmpty();
    }

    @Test
    void endsTheStreamOfAnAbandonedPythonConnectionWithoutAnError() {
        with(RunningEngine.limits(TIMEOUT, NEVER));
        RpcProbe probe = setUpWithoutRequests(engine.probe(), PYTHON_SETUP);

        answerADetectionRequest(probe);
        engine.clock.pass(TIMEOUT);

        assertThat(RpcProbe.await(probe.streamEnd()).getCode()).isEqualTo(Status.Code.OK);
        await().until(() -> handler.disconnected.size(), seen -> seen == 1);
        await().until(engine.server::connections, sockets -> sockets == 0);
    }

    @Test
    void waitsThirtySecondsForAPythonClientToEndItsAbandonedStream() throws IOException {
        with(RunningEngine.limits(TIMEOUT, NEVER));
        try (TcpRelay relay = new TcpRelay(engine.server.port());
                RpcProbe probe = RpcProbe.to(relay.port())) {
            answerADetectionRequest(setUpWithoutRequests(probe, PYTHON_SETUP));
            relay.dropTraffic();
            engine.clock.pass(TIMEOUT);
            await().until(() -> handler.disconnected.size(), seen -> seen == 1);

            engine.clock.pass(Duration.ofSeconds(1));
            assertThat(engine.server.connections()).isOne();

            engine.clock.pass(Duration.ofSeconds(29));
            // The server forgets a closed socket only in a later task of its event loop.
            await().atMost(Duration.ofSeconds(5))
                    .until(engine.server::connections, sockets -> sockets == 0);
        }
    }

    @Test
    void keepsAnUnusedPythonConnectionForConfigurations() {
        with(RunningEngine.limits(TIMEOUT, NEVER));
        RpcProbe probe =
                setUpWithoutRequests(
                        engine.probe(),
                        PYTHON_SETUP.replace("{", "{\"labels\":{\"module\":\"config\"},"));

        answerADetectionRequest(probe);
        answerADetectionRequest(probe);

        assertThat(handler.disconnected).isEmpty();
    }

    private RpcProbe setUpWithoutRequests(RpcProbe probe, String setup) {
        probe.ask("ServerCheckRequest", "{}");
        probe.openStream().send("ConnectionSetupRequest", setup);
        await().until(() -> handler.connected.size(), seen -> seen == 1);
        return probe;
    }

    private void answerADetectionRequest(RpcProbe probe) {
        engine.clock.pass(TIMEOUT);
        Payload detection = probe.next();
        assertThat(detection.type()).isEqualTo("ClientDetectionRequest");
        probe.acknowledge(detection);
        await().until(() -> handler.only().silence(), silence -> silence.compareTo(TIMEOUT) < 0);
    }

    @Test
    void keepsAConnectionWithRequestsButWithoutAStream() {
        with(RunningEngine.limits(TIMEOUT, NEVER));
        RpcProbe probe = engine.probe().setUp(SETUP);
        probe.cancelStream();
        for (int i = 0; i < 10; i++) {
            engine.clock.pass(TIMEOUT.dividedBy(2));
            probe.ask("HealthCheckRequest", "{}");
        }
        assertThat(handler.disconnected).isEmpty();
    }

    @Test
    void endsAStreamWithoutASetUp() {
        with(RunningEngine.limits(NEVER, NEVER));
        RpcProbe probe = engine.probe();
        probe.ask("ServerCheckRequest", "{}");
        probe.openStream();
        Status end = engine.clock.passDuring(probe.streamEnd()::get);
        assertThat(end.getCode()).isEqualTo(Status.Code.DEADLINE_EXCEEDED);
    }

    @Test
    void closesAConnectionWithoutASetUp() throws IOException {
        with(RunningEngine.limits(TIMEOUT, NEVER));
        try (Socket socket = engine.socket()) {
            socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
            socket.getOutputStream().write(new byte[] {0, 0, 0, 4, 0, 0, 0, 0, 0});
            assertThat(engine.clock.passDuring(socket.getInputStream()::readAllBytes)).isNotEmpty();
        }
    }

    @Test
    void closesASilentSocket() throws IOException {
        with(RunningEngine.limits(NEVER, NEVER));
        try (Socket socket = engine.socket()) {
            assertThat(engine.clock.passDuring(socket.getInputStream()::readAllBytes)).isNotNull();
        }
    }

    @Test
    void closesAClientThatDoesNotReadItsPushes() {
        with(RunningEngine.limits(NEVER, TIMEOUT));
        RpcProbe probe = engine.probe().setUp(SETUP);
        probe.stopReading();
        for (int n = 0; n < 10; n++) {
            handler.only().offer(new RecordedPush("key" + n, BIG));
        }
        engine.clock.passUntil(() -> handler.disconnected.size(), seen -> seen == 1);
        assertThat(handler.only().offer(new RecordedPush("a", "{}"))).isFalse();
    }

    @Test
    void closesAClientWithTooManyWaitingPushes() {
        GrpcLimits standard = RunningEngine.limits(NEVER, NEVER);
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
        GrpcLimits limits = RunningEngine.limits(NEVER, TIMEOUT);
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
        engine.clock.passUntil(() -> handler.disconnected.size(), seen -> seen == 1);
    }

    @Test
    void delaysPushesWhileTooManyAreUnacknowledged() {
        GrpcLimits standard = RunningEngine.limits(NEVER, NEVER);
        with(
                new GrpcLimits(
                        standard.inbound(),
                        new GrpcLimits.OutboundLimits(1000, 3, 1 << 20, 1L << 30),
                        standard.timeouts()));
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
