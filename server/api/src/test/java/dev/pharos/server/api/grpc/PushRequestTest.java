package dev.pharos.server.api.grpc;

import static dev.pharos.server.api.net.LoopClock.NEVER;
import static dev.pharos.server.api.net.LoopClock.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class PushRequestTest {
    private static final String SETUP = "{\"labels\":{\"module\":\"naming\"}}";
    private static final String BIG = "{\"pad\":\"" + "x".repeat(40_000) + "\",\"n\":";

    private final ScriptedPayloadHandler handler = new ScriptedPayloadHandler();
    private RunningEngine engine = RunningEngine.ready(RunningEngine.limits(NEVER, NEVER), handler);

    @AfterEach
    void stop() {
        engine.close();
    }

    @Test
    void reportsAnAcknowledgedPush() {
        RpcProbe probe = engine.probe().setUp(SETUP);
        RecordedPush push = new RecordedPush("a", "{\"serviceInfo\":{}}");
        handler.only().offer(push);
        Payload arrived = probe.next();
        assertThat(RpcProbe.json(arrived))
                .isEqualTo("{\"headers\":{},\"requestId\":\"1\",\"serviceInfo\":{}}");
        probe.acknowledge(arrived);
        assertThat(RpcProbe.await(push.outcome)).isEqualTo("acknowledged");
    }

    @Test
    void doesNotSendPushesThatAreTooLongForClients() {
        RpcProbe probe = engine.probe().setUp(SETUP);
        RecordedPush tooLong = new RecordedPush("a", "{\"pad\":\"" + "x".repeat(10 << 20) + "\"}");
        handler.only().offer(tooLong);
        offered("b");
        assertThat(RpcProbe.json(probe.next())).hasSizeLessThan(1_000);
        assertThat(tooLong.outcome).as("it will not be repeated").isNotDone();
    }

    @Test
    void reportsNegativeAcknowledgementsAsMissing() {
        RpcProbe probe = engine.probe().setUp(SETUP);
        List<String> negative =
                List.of(
                        "{\"requestId\":\"%s\",\"resultCode\":500,\"success\":true}",
                        "{\"success\":false,\"requestId\":\"%s\"}",
                        "{\"requestId\":%s,\"resultCode\":404}");
        for (String ack : negative) {
            RecordedPush push = offered("a");
            String requestId = RpcProbe.requestId(probe.next());
            probe.send("NotifySubscriberResponse", ack.formatted(requestId));
            assertThat(RpcProbe.await(push.outcome)).as(ack).isEqualTo("missing");
        }
        RecordedPush push = offered("a");
        String requestId = RpcProbe.requestId(probe.next());
        probe.send("ErrorResponse", "{\"requestId\":\"" + requestId + "\"}");
        assertThat(RpcProbe.await(push.outcome)).isEqualTo("missing");
    }

    @Test
    void prefersTheResultCodeOverSuccess() {
        RpcProbe probe = engine.probe().setUp(SETUP);
        RecordedPush push = offered("a");
        String requestId = RpcProbe.requestId(probe.next());
        probe.send(
                "NotifySubscriberResponse",
                "{\"success\":false,\"resultCode\":200,\"requestId\":\"" + requestId + "\"}");
        assertThat(RpcProbe.await(push.outcome)).isEqualTo("acknowledged");
    }

    @Test
    void reportsAMissingAcknowledgementAndIgnoresALateOne() {
        RpcProbe probe = engine.probe().setUp(SETUP);
        RecordedPush first = offered("a");
        RecordedPush second = offered("b");
        Payload arrived = probe.next();
        Payload other = probe.next();
        probe.acknowledge(other);
        assertThat(RpcProbe.await(second.outcome)).isEqualTo("acknowledged");
        assertThat(first.outcome).isNotDone();
        engine.clock.pass(TIMEOUT);
        assertThat(RpcProbe.await(first.outcome)).isEqualTo("missing");
        probe.acknowledge(arrived);
        assertThat(probe.ask("EchoRequest", "{}").type()).isEqualTo("EchoResponse");
        assertThat(handler.disconnected).isEmpty();
    }

    @Test
    void sendsOnlyTheLatestPushToASlowClient() {
        RpcProbe probe = engine.probe().setUp(SETUP);
        probe.stopReading();
        List<RecordedPush> offered = new ArrayList<>();
        for (int n = 0; n < 200; n++) {
            RecordedPush push = new RecordedPush("a", BIG + n + "}");
            offered.add(push);
            assertThat(handler.only().offer(push)).isTrue();
        }
        // When this is answered, the event loop has processed all offered pushes.
        probe.ask("EchoRequest", "{}");
        probe.resumeReading();
        List<String> arrived = new ArrayList<>();
        do {
            arrived.add(RpcProbe.json(probe.next()));
        } while (!arrived.getLast().endsWith(":199}"));
        assertThat(arrived).hasSizeLessThan(20);
        assertThat(offered.stream().filter(push -> push.writtenAtNanos.isDone()).count())
                .isEqualTo(arrived.size());
    }

    @Test
    void waitsWithPushesAfterTheSetUp() {
        RecordedPush push = new RecordedPush("a", "{}");
        long[] connectedAtNanos = new long[1];
        handler.onConnected =
                connection -> {
                    connectedAtNanos[0] = System.nanoTime();
                    connection.offer(push);
                };
        RpcProbe probe = engine.probe().setUp("{\"abilityTable\":{}}");
        long written = RpcProbe.await(push.writtenAtNanos);
        assertThat(Duration.ofNanos(written - connectedAtNanos[0]))
                .isGreaterThanOrEqualTo(Duration.ofMillis(100));
        assertThat(probe.next().type()).isEqualTo("SetupAckRequest");
        assertThat(probe.next().type()).isEqualTo("NotifySubscriberRequest");
    }

    /**
     * A response from another thread waits in the queue behind an offered push. The push is created
     * later and carries newer state, so the response must be written first.
     */
    @Test
    void createsAPushAfterWaitingResponses() {
        engine.close();
        GrpcLimits standard = GrpcLimits.STANDARD;
        GrpcLimits oneAnswer =
                new GrpcLimits(
                        standard.inbound(),
                        new GrpcLimits.OutboundLimits(100, 100, 1, 1L << 30),
                        standard.timeouts());
        engine = RunningEngine.ready(oneAnswer, handler);
        RpcProbe probe = engine.probe().setUp(SETUP);
        GrpcConnection connection = handler.only();
        CompletableFuture<Payload> late = new CompletableFuture<>();
        handler.late = late;
        CompletableFuture<Payload> answer =
                probe.askLater(RpcProbe.bytes(RpcProbe.payload("LateRequest", "{}")));
        await().until(() -> !handler.asked.isEmpty());

        CountDownLatch release = holdLoop(connection);
        CompletableFuture<Boolean> answerWasWritten = new CompletableFuture<>();
        RecordedPush push = new RecordedPush("a", "{}");
        push.whenMade = () -> answerWasWritten.complete(!connection.outbound().acceptsAnswers());
        connection.offer(push);
        late.complete(RpcProbe.payload("LateResponse", "{}"));
        release.countDown();

        assertThat(RpcProbe.await(answer).type()).isEqualTo("LateResponse");
        assertThat(RpcProbe.await(answerWasWritten)).isTrue();
        assertThat(probe.next().type()).isEqualTo("NotifySubscriberRequest");
    }

    private static CountDownLatch holdLoop(GrpcConnection connection) {
        CountDownLatch held = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        connection.onLoop(
                () -> {
                    held.countDown();
                    awaitLatch(release);
                });
        awaitLatch(held);
        return release;
    }

    private static void awaitLatch(CountDownLatch latch) {
        try {
            if (!latch.await(RpcProbe.TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError("the latch was not opened");
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void acceptsPushesFromManyThreads() throws InterruptedException {
        RpcProbe probe = engine.probe().setUp(SETUP);
        List<Thread> threads = new ArrayList<>();
        for (int t = 0; t < 4; t++) {
            int from = t * 500;
            threads.add(Thread.ofVirtual().start(() -> offerAll(from, from + 500)));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        for (int n = 0; n < 2000; n++) {
            probe.acknowledge(probe.next());
        }
        await().until(() -> probe.received(), seen -> seen.isEmpty());
    }

    @Test
    void reportsAPushThatCannotBeCreatedAsMissing() {
        RpcProbe probe = engine.probe().setUp(SETUP);
        RecordedPush push = new RecordedPush("a", "not an object");
        handler.only().offer(push);
        assertThat(RpcProbe.await(push.outcome)).isEqualTo("missing");
        RecordedPush good = offered("a");
        probe.acknowledge(probe.next());
        assertThat(RpcProbe.await(good.outcome)).isEqualTo("acknowledged");
    }

    @Test
    void dropsUnacknowledgedPushesWithTheConnection() {
        RpcProbe probe = engine.probe().setUp(SETUP);
        RecordedPush push = offered("a");
        probe.next();
        probe.close();
        await().until(() -> !handler.disconnected.isEmpty());
        assertThat(push.outcome).isNotDone();
    }

    private void offerAll(int from, int to) {
        for (int n = from; n < to; n++) {
            handler.only().offer(new RecordedPush("key" + n, "{}"));
        }
    }

    private RecordedPush offered(String key) {
        RecordedPush push = new RecordedPush(key, "{}");
        assertThat(handler.only().offer(push)).isTrue();
        return push;
    }
}
