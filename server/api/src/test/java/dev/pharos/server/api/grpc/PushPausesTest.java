package dev.pharos.server.api.grpc;

import static dev.pharos.server.api.net.LoopClock.NEVER;
import static dev.pharos.server.api.net.LoopClock.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class PushPausesTest {
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final ScriptedPayloadHandler handler = new ScriptedPayloadHandler();
    private final RunningEngine engine =
            RunningEngine.ready(RunningEngine.limits(NEVER, NEVER), handler);
    private final RpcProbe probe = engine.probe().setUp("{}");

    @AfterEach
    void stop() {
        engine.close();
    }

    @Test
    void holdsTheLatestPushOfAKeyUntilTheOneBeforeIsAcknowledged() {
        offer("config", 1);
        Payload first = probe.next();
        offer("config", 2);
        offer("config", 3);
        offer("other", 4);
        Payload other = probe.next();
        assertThat(RpcProbe.json(other)).endsWith("\"n\":4}");
        probe.acknowledge(first);
        assertThat(RpcProbe.json(probe.next())).endsWith("\"n\":3}");
        assertThat(probe.received()).isEmpty();
    }

    @Test
    void sendsWhatItHeldToAClientThatAcknowledgesNothing() {

        offer("config", 1);
        probe.next();
        offer("config", 2);
        engine.clock.pass(TIMEOUT);

        assertThat(RpcProbe.json(probe.next())).endsWith("\"n\":2}");
    }

    @Test
    void sendsWhatItHeldOnTheStreamOfANewSetUp() {
        offer("config", 1);
        probe.next();
        offer("config", 2);
        probe.setUp("{}");
        assertThat(RpcProbe.json(probe.next())).endsWith("\"n\":2}");
    }

    @Test
    void holdsPushesBehindAnAnswerAboutTheSameSubject() {
        GrpcConnection connection = handler.only();
        connection.pause(List.of("config"), PAUSE);
        connection.pause(List.of("config"), Duration.ofMinutes(2));
        offer("config", 1);
        offer("other", 2);
        assertThat(RpcProbe.json(probe.next())).endsWith("\"n\":2}");
        engine.clock.pass(Duration.ofMinutes(2));
        assertThat(RpcProbe.json(probe.next())).endsWith("\"n\":1}");
    }

    /** The pushes are offered at many moments around the end of a pause. */
    @Test
    void alwaysSendsTheLastPushOfAKey() {
        for (int round = 0; round < 30; round++) {
            int last = 100 * round + 99;
            Thread.ofVirtual().start(() -> offerUpTo(last));
            Payload arrived;
            do {
                arrived = probe.next();
                probe.acknowledge(arrived);
            } while (!RpcProbe.json(arrived).endsWith("\"n\":" + last + "}"));
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // lets pushes leave in between more often
    private void offerUpTo(int last) {
        for (int n = last - 99; n <= last; n++) {
            offer("config", n);
            Thread.yield();
        }
    }

    private void offer(String key, int n) {
        handler.only().offer(new Paced(new RecordedPush(key, "{\"n\":" + n + "}")));
    }

    /** A push with a pause after it. */
    private record Paced(RecordedPush push) implements PushRequest {
        @Override
        public String key() {
            return push.key();
        }

        @Override
        public Duration pause() {
            return PAUSE;
        }

        @Override
        public Payload payload(String requestId) {
            return push.payload(requestId);
        }

        @Override
        public void acknowledged() {
            push.acknowledged();
        }

        @Override
        public void missing() {
            push.missing();
        }
    }
}
