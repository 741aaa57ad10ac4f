package dev.pharos.testkit.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.PeerNetwork.Topic;
import dev.pharos.server.spi.cluster.PeerNetwork.UnreachableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Contract test of {@code spi.PeerNetwork}; {@link Kind} lists the implementations. */
@ParameterizedClass
@EnumSource(PeerNetworkContract.Kind.class)
final class PeerNetworkContract {
    private static final NodeId ONE = new NodeId("one");
    private static final NodeId TWO = new NodeId("two");
    private static final Duration ANSWER = Duration.ofMinutes(1);
    private static final int MESSAGES = 1000;

    enum Kind {
        PEERS,
        SIMULATED;

        PeerNetworkFixture open() {
            return switch (this) {
                case PEERS -> new PeerNetworkFixture.Real();
                case SIMULATED -> new PeerNetworkFixture.Simulated();
            };
        }
    }

    private final PeerNetworkFixture fixture;
    private PeerNetwork one;
    private PeerNetwork two;

    PeerNetworkContract(Kind kind) {
        this.fixture = kind.open();
    }

    @BeforeEach
    void meet() {
        one = fixture.start(ONE);
        two = fixture.start(TWO);
        fixture.await(() -> one.reaches(TWO) && two.reaches(ONE));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void answersAtTheAddressedNodeWithTheSendersId() {
        two.handle(Topic.MEMBERSHIP, (from, message) -> answered(from + " asks " + text(message)));
        one.handle(Topic.MEMBERSHIP, (_, _) -> answered("wrong node"));

        assertThat(answer(ask(one, TWO, Topic.MEMBERSHIP, "hello"))).isEqualTo("one asks hello");
    }

    @Test
    void dispatchesMessagesByTopic() {
        for (Topic topic : Topic.values()) {
            two.handle(topic, (_, _) -> answered(topic.name()));
        }
        for (Topic topic : Topic.values()) {
            assertThat(answer(ask(one, TWO, topic, ""))).isEqualTo(topic.name());
        }
    }

    /** A repeated message may come late, so only its first arrival counts. */
    @Test
    void deliversMessagesOfATopicInOrder() {
        List<String> received = Collections.synchronizedList(new ArrayList<>());
        two.handle(
                Topic.REPLICATION,
                (_, message) -> {
                    received.add(text(message));
                    return answered("dropped");
                });
        List<String> sent = new ArrayList<>();
        for (int i = 0; i < MESSAGES; i++) {
            sent.add("message " + i);
            one.send(TWO, Topic.REPLICATION, sent.getLast().getBytes(UTF_8));
        }
        fixture.await(() -> received.contains(sent.getLast()));
        assertThat(List.copyOf(received).stream().distinct()).containsExactlyElementsOf(sent);
    }

    @Test
    void deliversRequestsOfATopicInOrder() {
        List<String> received = Collections.synchronizedList(new ArrayList<>());
        two.handle(
                Topic.RAFT,
                (_, message) -> {
                    received.add(text(message));
                    return answered("");
                });
        List<String> asked = new ArrayList<>();
        List<CompletionStage<byte[]>> answers = new ArrayList<>();
        for (int i = 0; i < MESSAGES; i++) {
            asked.add("question " + i);
            answers.add(ask(one, TWO, Topic.RAFT, asked.getLast()));
        }
        answers.forEach(this::answer);
        assertThat(received).containsExactlyElementsOf(asked);
    }

    @Test
    void deliversMessagesOfTheMaximumSize() {
        two.handle(Topic.REPLICATION, (_, message) -> answered("" + message.length));

        CompletionStage<byte[]> answer =
                one.request(TWO, Topic.REPLICATION, new byte[PeerNetwork.MESSAGE_MAX], ANSWER);

        assertThat(answer(answer)).isEqualTo("" + PeerNetwork.MESSAGE_MAX);
    }

    @Test
    void refusesLargerMessages() {
        List<Integer> received = Collections.synchronizedList(new ArrayList<>());
        two.handle(
                Topic.REPLICATION,
                (_, message) -> {
                    received.add(message.length);
                    return answered("");
                });
        byte[] large = new byte[PeerNetwork.MESSAGE_MAX + 1];

        one.send(TWO, Topic.REPLICATION, large);
        CompletionStage<byte[]> asked = one.request(TWO, Topic.REPLICATION, large, ANSWER);

        assertThat(failure(asked)).isInstanceOf(UnreachableException.class);
        answer(ask(one, TWO, Topic.REPLICATION, "small"));
        assertThat(received).containsOnly("small".length());
    }

    @Test
    void reportsRequestsThatWereNotSent() {
        NodeId unknown = new NodeId("unknown");

        assertThat(one.reaches(unknown)).isFalse();
        assertThat(failure(ask(one, unknown, Topic.MEMBERSHIP, "")))
                .isInstanceOf(UnreachableException.class);
        assertThatCode(() -> one.send(unknown, Topic.MEMBERSHIP, new byte[0]))
                .doesNotThrowAnyException();
    }

    @Test
    void doesNotReportRequestsAsUnsentThatMayHaveArrived() {
        CompletableFuture<byte[]> never = new CompletableFuture<>();
        two.handle(Topic.FORWARD, (_, _) -> never);
        two.handle(
                Topic.REPLICATION,
                (_, _) -> CompletableFuture.failedStage(new IllegalStateException("broken")));

        CompletionStage<byte[]> late =
                one.request(TWO, Topic.FORWARD, new byte[0], Duration.ofMillis(200));
        assertThat(failure(late)).as("in time").isNotInstanceOf(UnreachableException.class);
        assertThat(failure(ask(one, TWO, Topic.REPLICATION, "")))
                .isNotInstanceOf(UnreachableException.class);
        assertThat(failure(ask(one, TWO, Topic.RAFT, "")))
                .as("a topic without a handler")
                .isNotInstanceOf(UnreachableException.class);
    }

    /** Operators read it. */
    @Test
    void passesOnTheReasonOfAFailureWithoutItsClass() {
        CompletionStage<byte[]> failed =
                CompletableFuture.failedStage(new IllegalStateException("it does not lead"));
        two.handle(Topic.LEADER_TRANSFER, (_, _) -> failed.thenApply(body -> body));

        assertThat(failure(ask(one, TWO, Topic.LEADER_TRANSFER, "")))
                .hasMessageContaining("it does not lead")
                .hasMessageNotContaining("Exception");
    }

    @Test
    void notifiesWhenAPeerBecomesReachableOrUnreachable() {
        List<String> changes = Collections.synchronizedList(new ArrayList<>());
        one.addListener((peer, reached) -> changes.add(peer + " " + reached));
        two.handle(Topic.MEMBERSHIP, (_, _) -> new CompletableFuture<>());
        CompletionStage<byte[]> asked = ask(one, TWO, Topic.MEMBERSHIP, "");

        fixture.stop(TWO);
        fixture.await(() -> !one.reaches(TWO));
        assertThat(failure(asked)).isNotInstanceOf(UnreachableException.class);
        assertThat(failure(ask(one, TWO, Topic.MEMBERSHIP, "")))
                .isInstanceOf(UnreachableException.class);

        PeerNetwork again = fixture.start(TWO);
        again.handle(Topic.MEMBERSHIP, (_, _) -> answered("back"));
        fixture.await(() -> one.reaches(TWO));
        assertThat(answer(ask(one, TWO, Topic.MEMBERSHIP, ""))).isEqualTo("back");
        assertThat(changes).startsWith("two false").endsWith("two true");
    }

    private static CompletionStage<byte[]> ask(
            PeerNetwork from, NodeId to, Topic topic, String message) {
        return from.request(to, topic, message.getBytes(UTF_8), ANSWER);
    }

    private String answer(CompletionStage<byte[]> stage) {
        CompletableFuture<byte[]> answer = stage.toCompletableFuture();
        fixture.await(answer::isDone);
        return text(answer.join());
    }

    private Throwable failure(CompletionStage<byte[]> stage) {
        CompletableFuture<byte[]> answer = stage.toCompletableFuture();
        fixture.await(answer::isDone);
        Throwable why = answer.handle((_, failure) -> failure).join();
        assertThat(why).as("a failure").isNotNull();
        return why instanceof CompletionException e && e.getCause() != null ? e.getCause() : why;
    }

    private static CompletionStage<byte[]> answered(String text) {
        return CompletableFuture.completedStage(text.getBytes(UTF_8));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }
}
