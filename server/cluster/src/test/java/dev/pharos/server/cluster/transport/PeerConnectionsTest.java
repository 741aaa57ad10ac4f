package dev.pharos.server.cluster.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.PeerNetwork.Topic;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PeerConnectionsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration PING = Duration.ofMillis(50);

    /** Silence limit for tests in which no node falls silent. */
    private static final Duration LONG = Duration.ofSeconds(10);

    private final SystemRuntime runtime = new SystemRuntime((_, _) -> {});
    private final Deque<PeerConnections> open = new ArrayDeque<>();

    @AfterEach
    void close() {
        open.forEach(PeerConnections::close);
        runtime.close();
    }

    @Test
    void returnsTheAnswerOfTheNode() throws Exception {
        PeerConnections one = node("one", 1);
        PeerConnections two = node("two", 2);
        two.handle(Topic.MEMBERSHIP, (from, message) -> answer(from + " said " + text(message)));
        one.setTargets(List.of(at(two)));
        awaitReached(one, "two");

        assertThat(ask(one, "two", "hello")).isEqualTo("one said hello");
        assertThat(one.status())
                .singleElement()
                .satisfies(status -> assertThat(status.reached()).isTrue());
        assertThat(two.listener.acceptedPeers).containsOnlyKeys(id("one"));
    }

    @Test
    void deliversMessagesInOrder() throws Exception {
        PeerConnections one = node("one", 1);
        PeerConnections two = node("two", 2);
        List<String> received = Collections.synchronizedList(new ArrayList<>());
        two.handle(
                Topic.REPLICATION,
                (_, message) -> {
                    received.add(text(message));
                    return answer("");
                });
        one.setTargets(List.of(at(two)));
        awaitReached(one, "two");

        List<String> frames = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            frames.add("message " + i);
            one.send(id("two"), Topic.REPLICATION, frames.getLast().getBytes(UTF_8));
        }

        await().untilAsserted(() -> assertThat(received).isEqualTo(frames));
    }

    @Test
    void answersOtherTopicsWhileOneTopicHasABacklog() throws Exception {
        PeerConnections one = node("one", 1);
        PeerConnections two = node("two", 2);
        two.handle(Topic.REPLICATION, (_, _) -> new CompletableFuture<>());
        two.handle(Topic.MEMBERSHIP, (_, _) -> answer("served"));
        one.setTargets(List.of(at(two)));
        awaitReached(one, "two");

        for (int i = 0; i < 4_096; i++) {
            one.send(id("two"), Topic.REPLICATION, new byte[0]);
        }

        assertThat(one.request(id("two"), Topic.REPLICATION, new byte[0], TIMEOUT))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("the receiving node is overloaded");
        assertThat(ask(one, "two", "hello")).isEqualTo("served");
    }

    @Test
    void measuresRoundTrips() {
        PeerConnections one = node("one", 1);
        PeerConnections two = node("two", 2);
        one.setTargets(List.of(at(two)));

        String where = at(two).entry().toString();
        await().until(() -> one.meter().roundTrips(), seen -> seen.containsKey(where));
        assertThat(two.meter().roundTrips()).isEmpty();
    }

    @Test
    void knowsWhetherSomethingListensAtEachTarget() throws Exception {
        PeerConnections one = node("one", 1);
        assertThat(one.areAllPresent()).isTrue();
        try (ServerSocket free = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            PeerTarget silent =
                    new PeerTarget(
                            new NodeAddress("127.0.0.1", free.getLocalPort()), free.getLocalPort());
            one.setTargets(List.of(silent));
            free.accept().close();
            assertThat(one.areAllPresent()).isTrue();
        }
        await().until(() -> !one.areAllPresent());
    }

    @Test
    void knowsWhetherTheClusterExistedBeforeThisNode() {
        PeerConnections one = node("one", 1);
        PeerConnections two = node("two", 2);
        PeerConnections three = node("three", 3, 0, Optional.empty(), Optional.of("cluster"));
        assertThat(one.hasFoundCluster()).isFalse();

        one.setTargets(List.of(at(three)));
        await().until(one::hasFoundCluster);
        one.setTargets(List.of(at(three), at(two)));
        await().until(() -> !one.hasFoundCluster());
        two.setCluster("cluster");
        assertThat(one.hasFoundCluster()).isFalse();
    }

    @Test
    void failsACallToANodeThatIsNotConnected() {
        PeerConnections one = node("one", 1);

        assertThatThrownBy(() -> ask(one, "two", "hello"))
                .hasCauseInstanceOf(PeerNetwork.UnreachableException.class);
    }

    @Test
    void failsACallWithoutAHandler() {
        PeerConnections one = node("one", 1);
        PeerConnections two = node("two", 2);
        one.setTargets(List.of(at(two)));
        awaitReached(one, "two");

        assertThatThrownBy(() -> ask(one, "two", "hello"))
                .hasCauseInstanceOf(IOException.class)
                .hasMessageContaining("does not handle this kind of request yet");
    }

    @Test
    void failsACallWithoutAnAnswerInTime() {
        PeerConnections one = node("one", 1);
        PeerConnections two = node("two", 2);
        two.handle(Topic.MEMBERSHIP, (_, _) -> new CompletableFuture<>());
        one.setTargets(List.of(at(two)));
        awaitReached(one, "two");

        assertThatThrownBy(
                        () ->
                                one.request(
                                                id("two"),
                                                Topic.MEMBERSHIP,
                                                new byte[0],
                                                Duration.ofMillis(100))
                                        .toCompletableFuture()
                                        .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .hasMessageContaining("no answer within 100 ms");
    }

    @Test
    void reconnectsToANodeThatComesBackAndFailsOpenCalls() throws Exception {
        PeerConnections one = node("one", 1);
        PeerConnections two = node("two", 2);
        two.handle(Topic.MEMBERSHIP, (_, _) -> new CompletableFuture<>());
        one.setTargets(List.of(at(two)));
        awaitReached(one, "two");
        CompletableFuture<byte[]> asked =
                one.request(id("two"), Topic.MEMBERSHIP, new byte[0], TIMEOUT)
                        .toCompletableFuture();

        two.close();

        assertThatThrownBy(() -> asked.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .hasMessageContaining("the connection was lost");
        await().until(() -> !one.reaches(id("two")));

        PeerConnections again = node("two", 3, two.port(), Optional.empty(), Optional.empty());
        again.handle(Topic.MEMBERSHIP, (_, _) -> answer("back"));
        awaitReached(one, "two");
        assertThat(ask(one, "two", "hello")).isEqualTo("back");
    }

    @Test
    void recognizesItselfAmongItsTargets() {
        PeerConnections one = node("one", 1);
        one.setTargets(List.of(at(one)));

        await().until(() -> one.status().getFirst().handshake(), seen -> seen.isPresent());
        PeerStatus status = one.status().getFirst();
        assertThat(status.handshake().orElseThrow().isSameRun(greeting("one", 1, Optional.empty())))
                .isTrue();
        assertThat(status.reached()).isFalse();
        assertThat(one.reaches(id("one"))).isFalse();
    }

    @Test
    void refusesAnotherSecret() {
        PeerConnections one = node("one", 1, 0, Optional.of("a"), Optional.empty());
        PeerConnections two = node("two", 2, 0, Optional.of("b"), Optional.empty());
        PeerConnections three = node("three", 3, 0, Optional.empty(), Optional.empty());
        one.setTargets(List.of(at(two), at(three)));
        three.setTargets(List.of(at(one)));

        awaitProblem(one, 0, "secret");
        awaitProblem(one, 1, "secret");
        awaitProblem(three, 0, "secret");
        assertThat(one.listener.acceptedPeers).isEmpty();
        assertThat(two.listener.acceptedPeers).isEmpty();
    }

    @Test
    void acceptsTheSameSecret() {
        PeerConnections one = node("one", 1, 0, Optional.of("a"), Optional.empty());
        PeerConnections two = node("two", 2, 0, Optional.of("a"), Optional.empty());
        one.setTargets(List.of(at(two)));

        awaitReached(one, "two");
    }

    /** An empty text means no secret. */
    @ParameterizedTest
    @CsvSource({"old, new", "'', new", "old, ''"})
    void acceptsBothSecretsDuringAChange(String previous, String current) {
        PeerConnections changing = changing("changing", previous, current);
        Map<String, PeerConnections> accepted =
                Map.of(
                        "before", withSecret("before", previous),
                        "after", withSecret("after", current),
                        "same", changing("same", previous, current));
        PeerConnections stranger = withSecret("stranger", "other");

        changing.setTargets(
                Stream.concat(Stream.of(stranger), accepted.values().stream())
                        .map(PeerConnectionsTest::at)
                        .toList());
        accepted.forEach(
                (name, node) -> {
                    node.setTargets(List.of(at(changing)));
                    awaitReached(node, "changing");
                    awaitReached(changing, name);
                });

        stranger.setTargets(List.of(at(changing)));
        awaitProblem(stranger, 0, "secret");
        awaitProblem(changing, 0, "secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "00"})
    void refusesAWrongProofDuringAChange(String proof) throws Exception {
        PeerConnections changing = changing("changing", "old", "new");
        byte[] frame = bytes(PeerFrame.of(PeerFrame.Kind.PROOF, out -> out.text(proof)));

        assertThat(answerTo(changing, hello("two"), frame)).contains("the secret is not that");
    }

    private PeerConnections withSecret(String id, String secret) {
        return node(
                id, 1, 0, Optional.of(secret).filter(text -> !text.isEmpty()), Optional.empty());
    }

    private PeerConnections changing(String id, String previous, String current) {
        return node(
                new PeerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        Phrase.of("test.port"),
                        Optional.of(current).filter(text -> !text.isEmpty()),
                        Optional.of(previous),
                        PING,
                        LONG,
                        Optional.empty()),
                greeting(id, 1, Optional.empty()));
    }

    @Test
    void callsANodeUnlistedOnlyWhenItKnowsTheAddressesOfItsList() {
        PeerConnections one = node("one", 1);
        Handshake caller = greeting("two", 2, Optional.empty());
        InetAddress remote = InetAddress.ofLiteral("192.0.2.1");
        Supplier<String> refusal =
                () -> one.listener.refusalOfAddress(caller, remote).orElseThrow().english();

        assertThat(refusal.get()).contains("has not resolved");

        one.setTargets(List.of(at(one)));
        await().until(refusal::get, text -> text.contains("192.0.2.1 is not in the list"));
    }

    @Test
    void trustsLoopbackOnlyIfTheListIsOnLoopback() {
        Handshake caller = greeting("two", 2, Optional.empty());
        InetAddress sidecar = InetAddress.ofLiteral("127.0.0.6");
        var elsewhere =
                new Handshake(
                        id("one"), 1, Optional.empty(), new NodeAddress("192.0.2.1", 1), 2, 3);
        PeerConnections behindSidecar =
                node(settings(0, Optional.empty(), LONG.toMillis()), elsewhere);

        assertThat(behindSidecar.listener.refusalOfAddress(caller, sidecar)).isPresent();
        assertThat(node("three", 3).listener.refusalOfAddress(caller, sidecar)).isEmpty();
    }

    @Test
    void remembersAShutdownAfterThePortHasFallenSilent() throws Exception {
        PeerConnections one = nodeWithShortSilence();
        PeerConnections two = node("two", 2);
        int port = two.port();
        one.setTargets(List.of(at(two)));
        awaitReached(one, "two");

        two.close();
        try (ServerSocket _ = new ServerSocket(port, 50, InetAddress.getLoopbackAddress())) {
            awaitProblem(one, 0, "silent");
            await().during(Duration.ofSeconds(3))
                    .until(() -> one.isStopped(id("two")) && one.silentPeers() == 0);

            one.heardElsewhere(id("two"), runtime.steadyMillis());

            assertThat(one.isStopped(id("two"))).isFalse();
            assertThat(one.silentPeers()).isOne();
        }
    }

    @Test
    void authenticatesAllAgainAfterANewSecret() {
        PeerConnections one = node("one", 1);
        PeerConnections two = node("two", 2);
        one.setTargets(List.of(at(two)));
        two.setTargets(List.of(at(one)));
        awaitReached(one, "two");
        awaitReached(two, "one");

        one.setSecret("a");
        awaitProblem(two, 0, "it asks for the secret of its cluster");
        awaitProblem(one, 0, "it does not know the secret");
        assertThat(one.listener.acceptedPeers).isEmpty();

        two.setSecret("a");
        awaitReached(one, "two");
        awaitReached(two, "one");
    }

    @Test
    void refusesNodesOfAnotherCluster() {
        PeerConnections one = node("one", 1, 0, Optional.empty(), Optional.of("red"));
        PeerConnections two = node("two", 2, 0, Optional.empty(), Optional.of("blue"));
        one.setTargets(List.of(at(two)));

        awaitProblem(one, 0, "belongs to the cluster blue");
        awaitProblem(one, 0, "belongs to the cluster red");
        assertThat(one.status().getFirst().handshake().orElseThrow().cluster()).contains("blue");
    }

    @Test
    void closesConnectionsToNodesOfAnotherCluster() {
        PeerConnections one = node("one", 1);
        PeerConnections two = node("two", 2, 0, Optional.empty(), Optional.of("blue"));
        one.setTargets(List.of(at(two)));
        awaitReached(one, "two");

        one.setCluster("red");

        awaitProblem(one, 0, "blue");
    }

    @Test
    void refusesANodeWithACopyOfTheDataFolder() {
        PeerConnections one = node("one", 1);
        PeerConnections copy = node("one", 2);
        one.setTargets(List.of(at(copy)));

        awaitProblem(one, 0, "copy");
        assertThat(one.status().getFirst().handshake().orElseThrow().boot()).isEqualTo(2);
        assertThat(one.status().getFirst().reached()).isFalse();
    }

    @Test
    void aRestartedNodeReplacesItsSilentConnection() {
        PeerConnections one = node("one", 1);
        InetSocketAddress bind = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        Duration never = Duration.ofDays(1);
        PeerConnections vanished =
                node(
                        new PeerSettings(
                                bind,
                                Phrase.of("test.port"),
                                Optional.empty(),
                                never,
                                never,
                                Optional.empty()),
                        greeting("two", 2, Optional.empty()));
        vanished.setTargets(List.of(at(one)));
        awaitReached(vanished, "one");

        PeerConnections restarted = node("two", 3);
        restarted.setTargets(List.of(at(one)));
        awaitReached(restarted, "one");
        assertThat(vanished.reaches(id("one"))).as("the old connection is still open").isTrue();
    }

    @Test
    void closesASilentConnection() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            PeerConnections one = nodeWithShortSilence();
            one.setTargets(
                    List.of(
                            new PeerTarget(
                                    new NodeAddress("127.0.0.1", 1), silent.getLocalPort())));

            awaitProblem(one, 0, "silent");
        }
    }

    @Test
    void keepsTheReasonOfACloseThatDropsUnsentMessages() {
        PeerConnections one = nodeWithShortSilence();
        PeerConnections two = node("two", 2);
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        two.handle(
                Topic.MEMBERSHIP,
                (_, message) -> {
                    resumed.join(); // blocks the event loop, so the node neither reads nor answers
                    return CompletableFuture.completedFuture(message);
                });
        one.setTargets(List.of(at(two)));
        awaitReached(one, "two");
        CompletableFuture<PeerProblem> reason = new CompletableFuture<>();
        one.addStatusListener(
                () -> {
                    PeerStatus status = one.status().getFirst();
                    if (!status.reached()) {
                        reason.complete(status.problem());
                    }
                });

        try {
            for (int i = 0; i < 32; i++) {
                one.send(id("two"), Topic.MEMBERSHIP, new byte[1 << 20]);
            }
            assertThat(reason).succeedsWithin(TIMEOUT).asString().contains("silent");
        } finally {
            resumed.complete(null);
        }
    }

    @Test
    void refusesLargeFramesBeforeAuthentication() throws Exception {
        PeerConnections one = node("one", 1);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), one.port())) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.getOutputStream().write(new byte[] {0x7f, 0, 0, 0, 8, 0});
            byte[] answer = socket.getInputStream().readAllBytes();
            assertThat(new String(answer, UTF_8)).contains("a frame of").contains("expected");
        }
    }

    @Test
    void acceptsANodeWhileManyStrangersAreConnected() throws Exception {
        PeerConnections one =
                node(
                        settings(0, Optional.empty(), 3 * TIMEOUT.toMillis()),
                        greeting("one", 1, Optional.empty()));
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < 300; i++) {
                sockets.add(new Socket(InetAddress.getLoopbackAddress(), one.port()));
            }
            PeerConnections two = node("two", 2);
            two.setTargets(List.of(at(one)));

            awaitReached(two, "one");
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    @Test
    void closesAConnectionWithoutAuthentication() throws Exception {
        PeerConnections one = nodeWithShortSilence();

        assertThat(answerTo(one, hello("two"))).contains("did not authenticate within 500 ms");
    }

    @Test
    void refusesPingsAndASecondHelloBeforeAuthentication() throws Exception {
        PeerConnections one = node("one", 1);

        assertThat(answerTo(one, bytes(PeerFrame.of(PeerFrame.Kind.PING))))
                .contains("PING was sent out");
        assertThat(answerTo(one, hello("two"), hello("three"))).contains("HELLO was sent out");
    }

    /** Returns everything that a connection receives after it has sent only these frames. */
    private static String answerTo(PeerConnections connections, byte[]... frames)
            throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), connections.port())) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            for (byte[] frame : frames) {
                socket.getOutputStream().write(frame);
            }
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static byte[] hello(String id) {
        return bytes(
                PeerFrame.of(
                        PeerFrame.Kind.HELLO,
                        out -> {
                            out.int32(PeerFrame.VERSION);
                            out.text("a number");
                            Handshake.FORMAT.write(out, greeting(id, 2, Optional.empty()));
                        }));
    }

    private static byte[] bytes(PeerFrame frame) {
        EmbeddedChannel channel = new EmbeddedChannel(new PeerFrameCodec());
        channel.writeOutbound(frame);
        ByteBuf out = channel.readOutbound();
        return ByteBufUtil.getBytes(out);
    }

    /** Returns a node with a short silence limit. */
    private PeerConnections nodeWithShortSilence() {
        return node(settings(0, Optional.empty(), 500), greeting("one", 1, Optional.empty()));
    }

    private PeerConnections node(String id, long boot) {
        return node(id, boot, 0, Optional.empty(), Optional.empty());
    }

    private PeerConnections node(
            String id, long boot, int port, Optional<String> secret, Optional<String> cluster) {
        return node(settings(port, secret, LONG.toMillis()), greeting(id, boot, cluster));
    }

    private static PeerSettings settings(int port, Optional<String> secret, long silence) {
        InetSocketAddress bind = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        return new PeerSettings(
                bind,
                Phrase.of("test.port"),
                secret,
                PING,
                Duration.ofMillis(silence),
                Optional.empty());
    }

    private PeerConnections node(PeerSettings settings, Handshake handshake) {
        try {
            PeerConnections connections = PeerConnections.open(runtime, settings, handshake);
            open.push(connections);
            return connections;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Handshake greeting(String id, long boot, Optional<String> cluster) {
        return new Handshake(id(id), boot, cluster, new NodeAddress("127.0.0.1", 1), 2, 3);
    }

    private static PeerTarget at(PeerConnections connections) {
        return new PeerTarget(new NodeAddress("127.0.0.1", connections.port()), connections.port());
    }

    private static NodeId id(String id) {
        return new NodeId(id);
    }

    private static CompletableFuture<byte[]> answer(String text) {
        return CompletableFuture.completedFuture(text.getBytes(UTF_8));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }

    private static String ask(PeerConnections connections, String node, String what)
            throws InterruptedException, ExecutionException {
        return text(
                connections
                        .request(id(node), Topic.MEMBERSHIP, what.getBytes(UTF_8), TIMEOUT)
                        .toCompletableFuture()
                        .get());
    }

    private static void awaitReached(PeerConnections connections, String node) {
        await().until(() -> connections.reaches(id(node)));
    }

    private static void awaitProblem(PeerConnections connections, int target, String part) {
        await().untilAsserted(
                        () ->
                                assertThat(connections.status().get(target).problem().text())
                                        .contains(part));
    }
}
