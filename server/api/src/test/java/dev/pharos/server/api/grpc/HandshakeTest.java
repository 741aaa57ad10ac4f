package dev.pharos.server.api.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.server.spi.NodeAddress;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class HandshakeTest {
    private static final String PLAIN =
            """
            {"headers":{},"clientVersion":"Nacos-Go-Client:v2.2.0","tenant":"dev",
             "labels":{"source":"sdk","module":"naming","AppName":null},
             "clientAbilities":{"naming":{"deep":[1,2]}},"module":"internal"}\
            """;
    private static final String NEGOTIATING =
            """
            {"clientVersion":"Nacos-Java-Client:v2.5.1","tenant":null,"labels":{},
             "abilityTable":{"fuzzyWatch":true,"lock":false}}\
            """;

    private final ScriptedPayloadHandler handler = new ScriptedPayloadHandler();
    private final RunningEngine engine = RunningEngine.ready(RunningEngine.standard(), handler);

    @AfterEach
    void stop() {
        engine.close();
    }

    @Test
    void returnsTheConnectionIdOnAServerCheck() {
        Payload answer = engine.probe().ask("ServerCheckRequest", "{}");
        assertThat(answer.type()).isEqualTo("ServerCheckResponse");
        assertThat(RpcProbe.json(answer))
                .matches(
                        "\\{\"resultCode\":200,\"errorCode\":0,\"success\":true,"
                                + "\"connectionId\":\"1730000000123_127.0.0.1_\\d+\","
                                + "\"supportAbilityNegotiation\":true}");
    }

    @Test
    void acknowledgesTheSetUpOfClientsThatNegotiate() {
        RpcProbe probe = engine.probe().setUp(NEGOTIATING);
        Payload ack = probe.next();
        assertThat(ack.type()).isEqualTo("SetupAckRequest");
        assertThat(RpcProbe.json(ack))
                .isEqualTo(
                        "{\"headers\":{},"
                                + "\"abilityTable\":{\"supportPersistentInstanceByGrpc\":true,"
                                + "\"fuzzyWatch\":true,\"mcp\":true,\"mcpDraftRelease\":false,"
                                + "\"lock\":true,\"agent\":true,\"agentCardV1\":true,"
                                + "\"radV1\":false,\"radWatchV1\":false},"
                                + "\"module\":\"internal\"}");
        assertThat(handler.only().setup().abilities())
                .contains(Map.of("fuzzyWatch", true, "lock", false));
        assertThat(handler.only().setup().namespace()).isEmpty();
    }

    @Test
    void acknowledgesAnEmptyAbilityTable() {
        RpcProbe probe = engine.probe().setUp("{\"abilityTable\":{}}");
        assertThat(probe.next().type()).isEqualTo("SetupAckRequest");
    }

    @Test
    void doesNotAcknowledgeTheSetUpOfOtherClients() {
        RpcProbe probe = engine.probe().setUp(PLAIN);
        RecordedPush push = new RecordedPush("k", "{}");
        assertThat(handler.only().offer(push)).isTrue();
        assertThat(probe.next().type()).isEqualTo("NotifySubscriberRequest");
        assertThat(handler.only().setup().abilities()).isEmpty();
        assertThat(handler.only().setup().clientVersion()).isEqualTo("Nacos-Go-Client:v2.2.0");
        assertThat(handler.only().setup().namespace()).isEqualTo("dev");
        assertThat(handler.only().setup().labels())
                .isEqualTo(Map.of("source", "sdk", "module", "naming"));
    }

    @Test
    void takesTheAddressThatTheClientSends() {
        RpcProbe probe = engine.probe().openStream();
        byte[] json = PLAIN.getBytes(StandardCharsets.UTF_8);
        probe.sendBytes(
                RpcProbe.bytes(new Payload("ConnectionSetupRequest", Map.of(), "10.9.8.7", json)));
        await().until(() -> !handler.connected.isEmpty());
        assertThat(handler.only().setup().clientIp()).isEqualTo("10.9.8.7");
        assertThat(handler.only().remote().getAddress().isLoopbackAddress()).isTrue();
    }

    @Test
    void refusesRequestsBeforeTheSetUpWith301() {
        RpcProbe probe = engine.probe();
        for (String type : new String[] {"EchoRequest", "HealthCheckRequest"}) {
            Payload answer = probe.ask(type, "{}");
            assertThat(answer.type()).isEqualTo("ErrorResponse");
            assertThat(RpcProbe.json(answer))
                    .contains("\"resultCode\":500,\"errorCode\":301,\"success\":false");
        }
        assertThat(handler.asked).isEmpty();
    }

    @Test
    void registersTheConnectionBeforeTheNextRequest() {
        for (int i = 0; i < 20; i++) {
            RpcProbe probe = engine.probe().openStream();
            probe.send("ConnectionSetupRequest", PLAIN);
            // A request that follows the set-up on the same connection finds it done, since both
            // use one event loop. The test still waits, because grpc may hold back the first
            // message until the transport is ready.
            await().until(
                            () -> probe.ask("EchoRequest", "{}").type(),
                            seen -> seen.equals("EchoResponse"));
        }
        assertThat(handler.connected).hasSize(20);
    }

    @Test
    void replacesTheStreamOnASecondSetUp() {
        RpcProbe probe = engine.probe().setUp(PLAIN);
        var firstEnd = probe.streamEnd();
        probe.openStream().send("ConnectionSetupRequest", NEGOTIATING);
        assertThat(RpcProbe.await(firstEnd).getCode()).isEqualTo(Status.Code.ABORTED);
        assertThat(probe.next().type()).isEqualTo("SetupAckRequest");
        RecordedPush push = new RecordedPush("k", "{}");
        handler.only().offer(push);
        probe.acknowledge(probe.next());
        assertThat(RpcProbe.await(push.outcome)).isEqualTo("acknowledged");
        assertThat(handler.connected).hasSize(1);
        assertThat(handler.disconnected).isEmpty();
        assertThat(handler.only().setup().clientVersion()).isEqualTo("Nacos-Java-Client:v2.5.1");
    }

    @Test
    void unregistersWhenTheTransportEnds() {
        RpcProbe probe = engine.probe().setUp(PLAIN);
        probe.close();
        await().untilAsserted(() -> assertThat(handler.disconnected).contains(handler.only()));
        assertThat(handler.only().offer(new RecordedPush("k", "{}"))).isFalse();
    }

    @Test
    void completesAStreamThatTheClientHasHalfClosed() {
        RpcProbe probe = engine.probe().setUp(PLAIN);
        probe.halfClose();
        assertThat(RpcProbe.await(probe.streamEnd()).isOk()).isTrue();
        assertThat(probe.ask("EchoRequest", "{}").type()).isEqualTo("EchoResponse");
        assertThat(handler.disconnected).isEmpty();
    }

    @Test
    void keepsTheConnectionWhenItsStreamEnds() {
        RpcProbe probe = engine.probe().setUp(PLAIN);
        probe.cancelStream();
        RpcProbe.await(probe.streamEnd());
        assertThat(probe.ask("EchoRequest", "{}").type()).isEqualTo("EchoResponse");
        assertThat(handler.disconnected).isEmpty();
    }

    @Test
    void unregistersAndClosesOnClose() {
        RpcProbe probe = engine.probe().setUp(PLAIN);
        handler.only().close("closed by the test", ConnectionEnd.ORDERLY);
        assertThat(RpcProbe.await(probe.streamEnd()).isOk()).isFalse();
        await().until(() -> handler.disconnected.size(), seen -> seen == 1);
    }

    @Test
    void sendsAResetWithAnotherServer() {
        RpcProbe probe = engine.probe().setUp(PLAIN);
        handler.only().reset(Optional.of(new NodeAddress("10.0.0.2", 8848)));
        Payload reset = probe.next();
        assertThat(reset.type()).isEqualTo("ConnectResetRequest");
        assertThat(RpcProbe.json(reset))
                .isEqualTo(
                        "{\"headers\":{},\"requestId\":\"1\",\"serverIp\":\"10.0.0.2\","
                                + "\"serverPort\":\"8848\",\"module\":\"internal\"}");
    }

    @Test
    void closesAConnectionThatCannotBeRegistered() {
        handler.onConnected =
                _ -> {
                    throw new IllegalStateException("as scripted");
                };
        RpcProbe probe = engine.probe().openStream();
        probe.send("ConnectionSetupRequest", PLAIN);
        assertThat(RpcProbe.await(probe.streamEnd()).isOk()).isFalse();
    }

    @Test
    void refusesRequestsUntilTheServerIsReady() {
        try (RunningEngine starting =
                new RunningEngine(GrpcLimits.STANDARD, new ScriptedPayloadHandler())) {
            RpcProbe probe = starting.probe();
            assertThat(RpcProbe.json(probe.ask("ServerCheckRequest", "{}")))
                    .contains("\"errorCode\":300");
            probe.openStream();
            assertThat(RpcProbe.await(probe.streamEnd()).isOk()).isTrue();
            starting.server.ready();
            assertThat(starting.probe().ask("ServerCheckRequest", "{}").type())
                    .isEqualTo("ServerCheckResponse");
        }
    }

    @Test
    void unregistersAllConnectionsWhenStopping() {
        engine.probe().setUp(PLAIN);
        engine.probe().setUp(PLAIN);
        engine.server.close();
        await().until(() -> handler.disconnected.size(), seen -> seen == 2);
    }
}
