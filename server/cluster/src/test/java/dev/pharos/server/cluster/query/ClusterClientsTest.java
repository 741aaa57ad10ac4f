package dev.pharos.server.cluster.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.cluster.raft.InProcessNetworks;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.client.Subscriber;
import dev.pharos.server.spi.cluster.ClusterView.Cluster;
import dev.pharos.server.spi.cluster.ClusterView.Node;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Three nodes, each with one client of its own and one that subscribes at all of them. */
final class ClusterClientsTest {
    private static final ServiceName ORDERS =
            new ServiceName(Namespace.PUBLIC, ServiceName.DEFAULT_GROUP, "orders");
    private static final ConfigKey KEY = new ConfigKey(Namespace.ofId("dev"), "g", "app.yaml");

    private final InProcessNetworks hub = new InProcessNetworks();
    private volatile PeerLiveness liveness = PeerLiveness.UP;
    private final List<Own> own = IntStream.rangeClosed(1, 3).mapToObj(Own::new).toList();
    private final List<ClusterClients> whole = own.stream().map(this::open).toList();

    private ClusterClients open(Own one) {
        return ClusterClients.open(one, hub.network(one.id()), () -> cluster(one.id()));
    }

    private Cluster cluster(NodeId self) {
        List<Node> nodes = IntStream.rangeClosed(1, 3).mapToObj(this::node).toList();
        return new Cluster(self, false, Optional.of("c"), nodes, Optional.empty());
    }

    private Node node(int number) {
        return new Node(
                address(number),
                Optional.of(new NodeId("n" + number)),
                0,
                0,
                liveness,
                Duration.ZERO,
                Phrase.EMPTY,
                Optional.empty());
    }

    private static NodeAddress address(int number) {
        return new NodeAddress("10.0.0." + number, 8848);
    }

    @AfterEach
    void close() {
        hub.close();
    }

    @Test
    void returnsTheSameClientsInTheSameOrderOnEveryNode() {
        for (ClusterClients one : whole) {
            await("a node that answers late is left out").untilAsserted(() -> assertWhole(one));
        }
    }

    private static void assertWhole(ClusterClients one) {
        assertThat(now(one.subscribers(ORDERS)).found())
                .containsExactly(
                        subscribed("10.1.0.1"),
                        subscribed("10.1.0.2"),
                        subscribed("10.1.0.3"),
                        subscribed("10.1.0.9"));
        assertThat(now(one.listeners(KEY)))
                .isEqualTo(Map.of("10.1.0.1", "m1", "10.1.0.2", "m2", "10.1.0.3", "m3"));
        assertThat(now(one.listenedFrom("10.1.0.2"))).isEqualTo(Map.of(KEY, "m2"));
        assertThat(now(one.loads()))
                .extracting(ClientDirectory.NodeLoad::clients)
                .containsExactlyInAnyOrder(1, 2, 3);
        assertThat(now(one.programs("10.1.0.")))
                .containsExactlyInAnyOrder(
                        new ClientDirectory.Program("10.1.0.1", "app"),
                        new ClientDirectory.Program("10.1.0.2", "app"),
                        new ClientDirectory.Program("10.1.0.3", "app"),
                        new ClientDirectory.Program("10.1.0.9", ""));
        assertThat(now(one.interests(List.of("10.1.0.1", "10.1.0.2", "10.1.0.3"))).found())
                .allSatisfy(found -> assertThat(found.configs()).isEqualTo(Map.of(KEY, "m")))
                .allSatisfy(found -> assertThat(found.services()).containsExactly(ORDERS))
                .extracting(found -> found.client().ip())
                .containsExactlyInAnyOrder("10.1.0.1", "10.1.0.2", "10.1.0.3");
        assertThat(now(one.interestsByNode(List.of("a", "b", "c"))))
                .map(at -> at.clients().getFirst().client().ip() + " " + at.node())
                .containsExactlyInAnyOrder("a 10.0.0.1:8848", "b 10.0.0.2:8848", "c 10.0.0.3:8848");
        assertThat(now(one.listeningClients(KEY)).found())
                .as("clients over HTTP may be known to several nodes")
                .containsExactly(
                        new ClientDirectory.ListeningClient(subscribed("10.1.0.1").client(), "m"));
        assertThat(now(one.listeningClients(KEY)).silent()).isEmpty();
        assertThat(now(one.pushes())).containsExactlyInAnyOrder(pushed(1), pushed(2), pushed(3));
        assertThat(now(one.resources()))
                .extracting(resources -> resources.memory().used())
                .containsExactlyInAnyOrder(1L, 2L, 3L);
    }

    @Test
    void asksEachNodeToRelocateItsClients() {
        List<ClientDirectory.Relocation> plan =
                List.of(
                        new ClientDirectory.Relocation(address(2), address(1), 4),
                        new ClientDirectory.Relocation(address(3), address(1), 2));

        await("a node that answers late is not counted")
                .until(() -> now(whole.getFirst().relocate(plan)), seen -> seen == 6);
        assertThat(now(whole.get(1).local().relocate(plan))).isEqualTo(4);
    }

    @Test
    void answersLocalQueriesWithoutOtherNodes() {
        assertThat(now(whole.getFirst().local().subscribers(ORDERS)).found())
                .containsExactly(subscribed("10.1.0.9"), subscribed("10.1.0.1"));
    }

    @Test
    void leavesOutNodesThatDoNotRespond() {
        hub.drop(own.get(1).id());
        own.get(2).silent = true;

        assertThat(now(whole.getFirst().loads()))
                .extracting(ClientDirectory.NodeLoad::node)
                .containsExactly(address(1));
    }

    @Test
    void missesNoListenersOfAStoppedNodeOnceTheyHaveHadTimeToMove() {
        hub.stop(own.get(1).id());
        hub.drop(own.get(2).id());
        liveness = PeerLiveness.SUSPECT;
        assertThat(now(whole.getFirst().allListeners(List.of(KEY))).silent())
                .containsExactly(address(2), address(3));

        liveness = PeerLiveness.DOWN;
        var listeners = now(whole.getFirst().allListeners(List.of(KEY)));
        assertThat(listeners.stopped()).containsExactly(address(2));
        assertThat(listeners.silent())
                .as("a node that is only cut off")
                .containsExactly(address(3));
    }

    @Test
    void namesAnUnreachableNodeAndANodeThatDoesNotAnswerInTime() {
        hub.drop(own.get(1).id());
        own.get(2).silent = true;

        var survey = now(whole.getFirst().subscribers(ORDERS));
        assertThat(survey.silent()).containsExactly(address(2), address(3));
        assertThat(survey.found()).containsExactly(subscribed("10.1.0.1"), subscribed("10.1.0.9"));
    }

    /** An exception thrown by the handler itself would end the connection between the nodes. */
    @Test
    void reportsABusyNodeAsAFailure() {
        own.get(1).busy = true;
        CompletionStage<byte[]> answer =
                hub.network(new NodeId("n4"))
                        .request(
                                own.get(1).id(),
                                PeerNetwork.Topic.CLIENT_QUERY,
                                ClientQuery.LOADS.wire().message(""),
                                Duration.ofSeconds(5));

        assertThat(answer)
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(FaultException.class);
    }

    private static <T> T now(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join();
    }

    private static ClientDirectory.PushReport pushed(int node) {
        return new ClientDirectory.PushReport(
                List.of(new ClientDirectory.PushSample(node, 0.5, node)),
                List.of(subscribed("10.1.0." + node).client()));
    }

    private static ClientDirectory.SubscribedClient subscribed(String ip) {
        return new ClientDirectory.SubscribedClient(
                new Subscriber(ip + ":5", ip, 5, "agent", "app"), "");
    }

    /** Clients of one node. */
    private static final class Own implements ClientDirectory {
        private final int number;
        private volatile boolean silent;
        private volatile boolean busy;

        Own(int number) {
            this.number = number;
        }

        NodeId id() {
            return new NodeId("n" + number);
        }

        private <T> CompletionStage<T> reply(T answer) {
            return silent ? new CompletableFuture<>() : CompletableFuture.completedStage(answer);
        }

        @Override
        public ClientDirectory local() {
            return this;
        }

        @Override
        public CompletionStage<Survey<SubscribedClient>> subscribers(ServiceName service) {
            assertThat(service).isEqualTo(ORDERS);
            return reply(
                    Survey.complete(
                            List.of(subscribed("10.1.0.9"), subscribed("10.1.0." + number))));
        }

        @Override
        public CompletionStage<Map<String, String>> listeners(ConfigKey key) {
            assertThat(key).isEqualTo(KEY);
            return reply(Map.of("10.1.0." + number, "m" + number));
        }

        @Override
        public CompletionStage<Survey<ListeningClient>> listeningClients(ConfigKey key) {
            assertThat(key).isEqualTo(KEY);
            return reply(
                    Survey.complete(
                            List.of(new ListeningClient(subscribed("10.1.0.1").client(), "m"))));
        }

        @Override
        public CompletionStage<List<PushReport>> pushes() {
            return reply(List.of(pushed(number)));
        }

        @Override
        public CompletionStage<Listeners> allListeners(List<ConfigKey> keys) {
            return listeningClients(keys.getFirst())
                    .thenApply(
                            all ->
                                    all.found().stream()
                                            .map(
                                                    one ->
                                                            new Listener(
                                                                    keys.getFirst(),
                                                                    one.client(),
                                                                    one.md5(),
                                                                    Listener.Presence.AWAY))
                                            .toList())
                    .thenApply(all -> new Listeners(List.of(all), List.of(), List.of()));
        }

        @Override
        public CompletionStage<List<PendingListener>> pendingListeners() {
            var client = new Subscriber("c" + number, "10.1.0." + number, 1, "go", "shop");
            return reply(List.of(new PendingListener(client, KEY.namespace(), number == 1)));
        }

        @Override
        public CompletionStage<Map<ConfigKey, String>> listenedFrom(String ip) {
            return reply(ip.equals("10.1.0." + number) ? Map.of(KEY, "m" + number) : Map.of());
        }

        @Override
        public CompletionStage<List<NodeLoad>> loads() {
            if (busy) {
                throw new FaultException(new Fault.Busy(Phrase.of("push"), 1));
            }
            return reply(List.of(new NodeLoad(address(number), 7, number, 0.5, 0.25)));
        }

        @Override
        public CompletionStage<Integer> relocate(List<Relocation> plan) {
            return reply(
                    plan.stream()
                            .filter(one -> one.from().equals(address(number)))
                            .mapToInt(Relocation::clients)
                            .sum());
        }

        @Override
        public CompletionStage<List<Program>> programs(String search) {
            return reply(
                    List.of(new Program(search + number, "app"), new Program(search + "9", "")));
        }

        @Override
        public CompletionStage<Survey<ClientInterests>> interests(List<String> ips) {
            Subscriber client = new Subscriber("c", ips.get(number - 1), 1, "agent", "app");
            return reply(
                    Survey.complete(
                            List.of(
                                    new ClientInterests(
                                            client, List.of(ORDERS), Map.of(KEY, "m")))));
        }

        @Override
        public CompletionStage<List<NodeClients>> interestsByNode(List<String> ips) {
            return interests(ips)
                    .thenApply(all -> List.of(new NodeClients(address(number), all.found())));
        }

        @Override
        public CompletionStage<List<NodeResources>> resources() {
            Duration uptime = Duration.ofMillis(number);
            Usage usage = new Usage(number, 10);
            return reply(List.of(new NodeResources(address(number), "1.0", uptime, usage, usage)));
        }
    }
}
