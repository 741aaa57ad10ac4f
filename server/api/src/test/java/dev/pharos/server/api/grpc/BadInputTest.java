package dev.pharos.server.api.grpc;

import static dev.pharos.server.api.net.LoopClock.NEVER;
import static dev.pharos.server.api.net.LoopClock.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class BadInputTest {
    /** More than a client's transport buffers by itself. */
    private static final int LARGE_BYTES = 4 << 20;

    private static final byte[] NOT_PROTOBUF = {0x12, 0x7f, 1, 2, 3};

    private final ScriptedPayloadHandler handler = new ScriptedPayloadHandler();
    private RunningEngine engine = RunningEngine.ready(RunningEngine.standard(), handler);

    @AfterEach
    void stop() {
        engine.close();
    }

    @Test
    void refusesUnknownTypesWith302() {
        RpcProbe probe = engine.probe();
        assertError(probe.ask("PushAckRequest", "{}"), 302, "PushAckRequest");
        probe.setUp("{}");
        assertUnknown(probe.ask("PushAckRequest", "{}"), "PushAckRequest");
        assertUnknown(probe.ask("ConnectionSetupRequest", "{}"), "ConnectionSetupRequest");
        assertUnknown(probe.ask("", "{}"), "unknown request type");
        assertUnknown(probe.ask("a\nb\"c\u0000" + "x".repeat(5000), "{}"), "a?b\\\"c?x");
        checkServed(probe);
    }

    private static void assertUnknown(Payload answer, String text) {
        assertThat(answer.type()).isEqualTo("HealthCheckResponse");
        assertThat(new String(answer.json(), StandardCharsets.UTF_8))
                .contains("\"resultCode\":500,\"errorCode\":302", "Pharos does not support", text);
    }

    @Test
    void refusesTypesForNodesWith502() {
        RpcProbe probe = engine.probe();
        assertError(probe.ask("DistroDataRequest", "{}"), 502, "DistroDataRequest");
        assertError(probe.ask("ServerReloadRequest", "{}"), 502, "ServerReloadRequest");
    }

    @Test
    void refusesUnreadableBodiesWith502() {
        RpcProbe probe = engine.probe().setUp("{}");
        assertError(probe.ask("BrokenRequest", "{"), 502, "BrokenRequest");
        checkServed(probe);
    }

    @Test
    void answersDefectsWith500WithoutDetails() {
        RpcProbe probe = engine.probe().setUp("{}");
        Payload answer = probe.ask("FailingRequest", "{}");
        assertError(answer, 500, "FailingRequest");
        assertThat(RpcProbe.json(answer)).doesNotContain("scripted");
        checkServed(probe);
    }

    @Test
    void refusesMalformedPayloadsWith502() {
        RpcProbe probe = engine.probe().setUp("{}");
        assertError(RpcProbe.await(probe.askLater(NOT_PROTOBUF)), 502, "protobuf");
        probe.sendBytes(NOT_PROTOBUF);
        checkServed(probe);
    }

    @Test
    void endsOnlyTheCallOfAnOversizeRequest() {
        RpcProbe probe = engine.probe().setUp("{}");
        byte[] large = RpcProbe.bytes(Payload.of("EchoRequest", new byte[11 << 20]));
        for (CompletableFuture<Payload> answer :
                List.of(probe.askLater(large), probe.askZipped(large))) {
            var refused =
                    catchThrowableOfType(
                            StatusRuntimeException.class, () -> RpcProbe.await(answer));
            assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        }
        checkServed(probe);
    }

    @Test
    void refusesAResponseThatIsTooLongForClientsInItsOwnType() {
        RpcProbe probe = engine.probe().setUp("{}");
        handler.answer = Payload.of("FixedResponse", new byte[10 << 20]);
        Payload answer = probe.ask("FixedRequest", "{}");
        assertThat(answer.type()).isEqualTo("FixedResponse");
        assertThat(RpcProbe.json(answer))
                .contains("\"success\":false", "longer than clients accept");
        checkServed(probe);
    }

    @Test
    void acceptsAMessageJustBelowTheLimit() {
        RpcProbe probe = engine.probe().setUp("{}");
        byte[] json = new byte[(10 << 20) - 100];
        Arrays.fill(json, (byte) 'x');
        Payload answer =
                RpcProbe.await(probe.askLater(RpcProbe.bytes(Payload.of("EchoRequest", json))));
        assertThat(answer.json()).isEqualTo(json);
    }

    @Test
    void endsTheStreamOfAMalformedSetUp() {
        for (String json : List.of("", "{\"labels\":", "[]", "{\"tenant\":\"a\nb\"}")) {
            RpcProbe probe = engine.probe().openStream();
            probe.send("ConnectionSetupRequest", json);
            Status end = RpcProbe.await(probe.streamEnd());
            assertThat(end.getCode()).as(json).isEqualTo(Status.Code.INVALID_ARGUMENT);
        }
        assertThat(handler.connected).isEmpty();
    }

    @Test
    void endsTheStreamOfAnOversizeSetUp() {
        RpcProbe probe = engine.probe().openStream();
        String large = "{\"labels\":{\"a\":\"" + "x".repeat(70_000) + "\"}}";
        probe.send("ConnectionSetupRequest", large);
        Status end = RpcProbe.await(probe.streamEnd());
        assertThat(end.getDescription()).contains("larger than 65536 bytes");
    }

    @Test
    void endsTheStreamOfASetUpWithWrongTypes() {
        for (String json :
                List.of(
                        "{\"labels\":5}",
                        "{\"labels\":{\"a\":[1]}}",
                        "{\"abilityTable\":[1]}",
                        "{\"abilityTable\":{\"a\":\"b\"}}",
                        "{\"clientVersion\":{\"a\":[1]}}",
                        "{} trailing",
                        "{\"tenant\":\"a\"}{}")) {
            RpcProbe probe = engine.probe().openStream();
            probe.send("ConnectionSetupRequest", json);
            Status end = RpcProbe.await(probe.streamEnd());
            assertThat(end.getCode()).as(json).isEqualTo(Status.Code.INVALID_ARGUMENT);
            assertThat(end.getDescription()).doesNotContain("Source", "REDACTED");
        }
        assertThat(handler.connected).isEmpty();
    }

    @Test
    void acceptsASetUpWithMissingAndUnknownMembers() {
        engine.probe()
                .setUp(
                        "{\"clientVersion\":null,\"tenant\":7,\"labels\":{\"a\":null,\"b\":1},"
                                + "\"abilityTable\":null,\"unknown\":[[{\"a\":null}]]}");
        assertThat(handler.only().setup().namespace()).isEqualTo("7");
        assertThat(handler.only().setup().labels()).containsOnlyKeys("b");
        assertThat(handler.only().setup().abilities()).isEmpty();
    }

    @Test
    void ignoresMalformedMessagesOnTheStream() {
        RpcProbe probe = engine.probe().openStream();
        probe.send("NotifySubscriberResponse", "{\"requestId\":\"1\"}");
        probe.send("ConnectionSetupRequest", "{}");
        for (int n = 0; n < 5000; n++) {
            probe.send("NotifySubscriberResponse", n % 2 == 0 ? "{" : "{\"requestId\":[1]}");
        }
        probe.send("PushAckRequest", "{\"requestId\":\"1\",\"success\":false}");
        RecordedPush push = new RecordedPush("a", "{}");
        await().until(() -> !handler.connected.isEmpty());
        handler.only().offer(push);
        probe.acknowledge(probe.next());
        assertThat(RpcProbe.await(push.outcome)).isEqualTo("acknowledged");
    }

    @Test
    void answersThousandsOfCallsOnOneConnection() {
        RpcProbe probe = engine.probe().setUp("{}");
        byte[] request = RpcProbe.bytes(RpcProbe.payload("EchoRequest", "{}"));
        List<CompletableFuture<Payload>> answers = new ArrayList<>();
        for (int n = 0; n < 5000; n++) {
            answers.add(probe.askLater(request));
        }
        answers.forEach(answer -> assertThat(RpcProbe.await(answer)).isNotNull());
    }

    @Test
    void servesOthersBesideStreamsWithoutASetUp() {
        engine.close();
        GrpcLimits few =
                new GrpcLimits(
                        new GrpcLimits.InboundLimits(
                                1 << 20, 10, 1000, 1 << 10, Duration.ofSeconds(10), 1 << 20, NEVER),
                        GrpcLimits.STANDARD.outbound(),
                        RunningEngine.limits(NEVER, NEVER).timeouts());
        engine = RunningEngine.ready(few, handler);
        RpcProbe greedy = engine.probe();
        greedy.ask("ServerCheckRequest", "{}");
        for (int n = 0; n < 40; n++) {
            greedy.openStream();
        }
        checkServed(engine.probe().setUp("{}"));
        // Its own streams end one by one without a set-up, so that it is served in the end. The
        // request is repeated, because grpc's client does not flush a call that waited for a free
        // stream.
        byte[] check = RpcProbe.bytes(RpcProbe.payload("ServerCheckRequest", "{}"));
        List<CompletableFuture<Payload>> answers = new ArrayList<>();
        await().until(
                        () -> {
                            engine.clock.pass(TIMEOUT);
                            answers.add(greedy.askLater(check));
                            return answers.stream().anyMatch(CompletableFuture::isDone);
                        });
        assertThat(RpcProbe.await(answers.getFirst()).type()).isEqualTo("ServerCheckResponse");
    }

    @Test
    void refusesRequestsOfAClientThatDoesNotRead() {
        engine.close();
        GrpcLimits little =
                new GrpcLimits(
                        GrpcLimits.STANDARD.inbound(),
                        new GrpcLimits.OutboundLimits(100, 100, 1 << 20, 1L << 30),
                        GrpcLimits.STANDARD.timeouts());
        engine = RunningEngine.ready(little, handler);
        handler.answer = Payload.of("FixedResponse", new byte[300_000]);
        RpcProbe probe = engine.probe().setUp("{}");
        byte[] request = fixed();
        List<CompletableFuture<Payload>> unread = new ArrayList<>();
        for (int n = 0; n < 20; n++) {
            unread.add(probe.askWithoutReading(request));
        }
        await().untilAsserted(
                        () ->
                                assertThat(unread)
                                        .anyMatch(CompletableFuture::isCompletedExceptionally));
        await().until(() -> handler.asked.size(), seen -> seen < 20);
        checkServed(engine.probe().setUp("{}"));
    }

    @Test
    void limitsTheUnreadResponsesOfAllClients() {
        engine.close();
        GrpcLimits little =
                new GrpcLimits(
                        GrpcLimits.STANDARD.inbound(),
                        new GrpcLimits.OutboundLimits(100, 100, 1L << 30, 2 << 20),
                        GrpcLimits.STANDARD.timeouts());
        engine = RunningEngine.ready(little, handler);
        handler.answer = Payload.of("FixedResponse", new byte[60_000]);
        byte[] request = fixed();
        List<CompletableFuture<Payload>> unread = new ArrayList<>();
        for (int client = 0; client < 5; client++) {
            RpcProbe probe = engine.probe().setUp("{}");
            for (int n = 0; n < 40; n++) {
                unread.add(probe.askWithoutReading(request));
            }
        }
        await().untilAsserted(
                        () ->
                                assertThat(unread)
                                        .anyMatch(CompletableFuture::isCompletedExceptionally));
        checkServed(engine.probe().setUp("{}"));
    }

    @Test
    void createsALargeResponseOnlyWhenOthersHaveRead() {
        RpcProbe idle = idle();
        CompletableFuture<Boolean> made = new CompletableFuture<>();
        handler.answer =
                Payload.later(
                        "FixedResponse",
                        LARGE_BYTES,
                        () -> {
                            made.complete(true);
                            return Payload.of("FixedResponse", new byte[LARGE_BYTES]);
                        });
        RpcProbe client = engine.probe().setUp("{}");
        CompletableFuture<Payload> answer = client.askLater(fixed());
        checkServed(client);
        assertThat(made).isNotDone();

        idle.close();

        assertThat(RpcProbe.await(answer).jsonLength()).isEqualTo(LARGE_BYTES);
    }

    @Test
    void delaysOnlyLargePushesUntilOthersHaveRead() {
        RpcProbe idle = idle();
        RpcProbe client = engine.probe().setUp("{}");
        await().until(() -> handler.connected.size(), seen -> seen == 2);
        GrpcConnection connection = List.copyOf(handler.connected).getLast();
        RecordedPush large =
                new RecordedPush("large", "{\"a\":\"" + "x".repeat(LARGE_BYTES) + "\"}");
        connection.offer(large);
        connection.offer(new RecordedPush("small", "{}"));
        assertThat(client.next().jsonLength()).isLessThan(100);
        checkServed(client);
        assertThat(large.writtenAtNanos).isNotDone();

        idle.close();

        assertThat(client.next().jsonLength()).isGreaterThan(LARGE_BYTES);
    }

    /**
     * Creates a client that does not read a large response, so that there is no room for other
     * large messages.
     */
    private RpcProbe idle() {
        engine.close();
        GrpcLimits little =
                new GrpcLimits(
                        GrpcLimits.STANDARD.inbound(),
                        new GrpcLimits.OutboundLimits(100, 100, 1L << 30, 1 << 20),
                        GrpcLimits.STANDARD.timeouts());
        engine = RunningEngine.ready(little, handler);
        handler.answer = Payload.of("FixedResponse", new byte[LARGE_BYTES]);
        RpcProbe idle = engine.probe().setUp("{}");
        await().until(() -> handler.connected.size(), seen -> seen == 1);
        var _ = idle.askWithoutReading(fixed());
        await().until(() -> !handler.asked.isEmpty());
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        handler.only().onLoop(() -> written.complete(true));
        RpcProbe.await(written);
        return idle;
    }

    private static byte[] fixed() {
        return RpcProbe.bytes(RpcProbe.payload("FixedRequest", "{}"));
    }

    private static void checkServed(RpcProbe probe) {
        assertThat(RpcProbe.json(probe.ask("EchoRequest", "{\"a\":1}"))).isEqualTo("{\"a\":1}");
    }

    private static void assertError(Payload answer, int errorCode, String message) {
        assertThat(answer.type()).isEqualTo("ErrorResponse");
        assertThat(RpcProbe.json(answer))
                .startsWith(
                        "{\"resultCode\":500,\"errorCode\":" + errorCode + ",\"success\":false,")
                .contains(message);
    }
}
