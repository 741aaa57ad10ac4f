package dev.pharos.server.api.naming;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.contact.CloseDetails;
import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.NamingValidator;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.health.HealthCheckState;
import dev.pharos.core.replication.LiveNodes;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.core.replication.RendezvousHash;
import dev.pharos.server.api.endpoint.EndpointCalls;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cluster.query.PeerInstanceRecords;
import dev.pharos.server.cluster.query.PeerUnconfirmed;
import dev.pharos.server.cluster.raft.InProcessNetworks;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.InMemoryCommandLog;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.fixtures.ScriptedView;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.effect.EffectService;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingWriter;
import dev.pharos.server.service.naming.NodeAddresses;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.service.naming.ServiceHistoryService;
import dev.pharos.server.service.naming.UnconfirmedService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.log.CommitHandler;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.spi.naming.InstanceRecords;
import dev.pharos.server.spi.naming.LastChecks;
import dev.pharos.server.spi.naming.Prober;
import dev.pharos.server.spi.naming.ProviderConnections;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Three nodes in virtual time, each with another wall clock; the first one is asked. */
final class ServiceHistoryTest {
    private static final ServiceName ORDERS =
            new ServiceName(Namespace.PUBLIC, "DEFAULT_GROUP", "orders");
    private static final Caller OPERATOR =
            new Caller("127.0.0.9", "curl/8", "shop", Caller.OPERATOR);
    private static final Caller SCRIPT = new Caller("127.0.0.8", "", "", "");
    private static final String BY_OPERATOR =
            "request by (operator) from 127.0.0.9, application shop, client curl/8";
    private static final String BY_SCRIPT = "request from 127.0.0.8";
    private static final String UNCONFIRMED = "UNCONFIRMED connections of providers have broken";
    private static final Instance ONE = Instance.at(ORDERS, "127.0.1.1", 80);
    private static final ClientId CONNECTION = ClientId.connection("c1");

    private final InProcessNetworks links = new InProcessNetworks();
    private final AccessControl access = new AccessControl(() -> AccessView.EMPTY);
    private final List<Node> running = new ArrayList<>();
    private final Node a = new Node("a", Duration.ZERO);
    private final Node b = new Node("b", Duration.ofHours(1));
    private final Node c = new Node("c", Duration.ofMinutes(-5));
    private final ServiceHistoryService histories =
            new ServiceHistoryService(
                    access,
                    ScriptedView.lost(),
                    new NodeAddresses(a.runtime, ScriptedView.lost()),
                    a.state,
                    a.peers);

    private final class Node implements CommitHandler {
        final NodeId id;
        final ManualRuntime runtime = new ManualRuntime();
        final NamingStateMachine state =
                new NamingStateMachine(
                        runtime,
                        StateSettings.STANDARD,
                        new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh()));
        final InstanceService instances;
        final ServiceCatalogService catalog;
        final Function<NodeId, InstanceRecords> peers;

        Node(String name, Duration clockAhead) {
            id = new NodeId(name);
            runtime.setClock(clockAhead);
            NamingValidator validator = new NamingValidator(4096);
            NamingWriter writer =
                    new NamingWriter(
                            state::submit,
                            new InMemoryCommandLog(runtime, this),
                            state,
                            new NamingWriter.Limits("", 64 << 20, new NamingWriter.Share("", 100)),
                            new MemoryMonitor(new FindingRegistry(), () -> StateMemoryLimits.NONE),
                            access);
            instances = new InstanceService(runtime, validator, writer, state);
            catalog = new ServiceCatalogService(validator, writer, state);
            peers =
                    PeerInstanceRecords.open(
                            runtime, links.network(id), state, state.unconfirmed());
            state.replica().joinCluster(new NodeIncarnation(id, 1));
            state.replica()
                    .onWrites(
                            writes ->
                                    others().forEach(
                                                    other ->
                                                            other.state
                                                                    .replica()
                                                                    .applyInOrder(writes)));
            state.start();
            running.add(this);
        }

        List<Node> others() {
            return running.stream().filter(node -> node != this).toList();
        }

        @Override
        public <O extends Outcome> CompletionStage<O> committed(Command<O> command) {
            others().forEach(other -> other.state.committed((PersistentCommand) command));
            return CommitHandler.typed(state.committed((PersistentCommand) command));
        }
    }

    ServiceHistoryTest() {
        tellLiveness();
    }

    @AfterEach
    void close() {
        links.close();
    }

    @Test
    void namesTheCallersThatOtherNodesHaveSeen() {
        done(b.instances.register(OPERATOR, ORDERS, ONE));
        done(c.instances.override(SCRIPT, ORDERS, ONE.withEnabled(false), true));
        done(a.catalog.resetOverride(OPERATOR, ORDERS, ONE.address()));
        done(c.instances.deregister(SCRIPT, ORDERS, ONE.ip(), 80, true));
        done(b.instances.register(SCRIPT, ORDERS, ONE));

        assertThat(events(""))
                .containsExactly(
                        "REGISTERED 8851 " + BY_OPERATOR,
                        "DISABLED 8852 " + BY_SCRIPT,
                        "ENABLED 8850 " + BY_OPERATOR,
                        "REMOVED 8852 " + BY_SCRIPT,
                        "REGISTERED 8851 " + BY_SCRIPT);
        assertThat(answer("").objects("pageItems"))
                .as("by the clock of the node that is asked")
                .allMatch(event -> event.number("time", -1) == 0);
        assertThat(answer("").texts("silentNodes")).isEmpty();
    }

    @Test
    void tellsSinceWhenHeartbeatsAreMissingAndOutlivesTheService() {
        Node owner = ownerOf(ONE);
        done(owner.instances.register(OPERATOR, ORDERS, ONE));
        pass(20);
        ClientId client = ClientId.address(ONE.ip(), 80, true);
        done(
                owner.state.submit(
                        new EphemeralCommand.Renew(
                                ORDERS, client, "127.0.0.1", owner.runtime.steadyMillis())));
        assertThat(done(histories.contacts(OPERATOR, ORDERS, List.of(ONE))))
                .containsExactly(
                        Map.entry(
                                ONE.address(),
                                new InstanceRecords.Contact(
                                        ONE.address(), Optional.of(20_000L), Optional.empty())));
        pass(200);

        assertThat(a.state.find(ORDERS)).isEmpty();
        assertThat(reasons())
                .containsExactly(
                        "REGISTERED " + BY_OPERATOR,
                        "UNHEALTHY no heartbeat since 1970-01-01T00:00:00Z",
                        "HEALTHY heartbeats have resumed",
                        "UNHEALTHY no heartbeat since 1970-01-01T00:00:20Z",
                        "REMOVED no heartbeat since 1970-01-01T00:00:20Z");
    }

    @Test
    void doesNotTakeTheStartOfANodeForTheLastHeartbeat() {
        done(ownerOf(ONE).instances.register(SCRIPT, ORDERS, ONE));
        pass(10);
        ownerOf(ONE).state.start();
        pass(60);

        assertThat(reasons())
                .endsWith(
                        "UNHEALTHY no heartbeat since at least 1970-01-01T00:00:10Z",
                        "REMOVED no heartbeat since at least 1970-01-01T00:00:10Z");
    }

    @Test
    void guessesMissingHeartbeatsOnlyWhenTheirJudgeCannotBeAsked() {
        List<Instance> ofC =
                IntStream.range(1, 100)
                        .mapToObj(port -> Instance.at(ORDERS, ONE.ip(), port))
                        .filter(one -> ownerOf(one) == c)
                        .toList();
        Instance healthy = ofC.get(0);
        Instance deregistered = ofC.get(1);
        Instance silent = ofC.get(2);
        for (Instance one : List.of(healthy, deregistered, silent)) {
            done(c.instances.register(SCRIPT, ORDERS, one));
        }
        done(c.instances.deregister(SCRIPT, ORDERS, healthy.ip(), healthy.port(), true));
        pass(22);
        done(c.instances.deregister(SCRIPT, ORDERS, deregistered.ip(), deregistered.port(), true));
        pass(60);
        assertThat(reasons()).hasSize(8).noneMatch(reason -> reason.contains("probably"));
        links.drop(c.id);

        String guess =
                "probably missed heartbeats; reported by node 127.0.0.1:8852 without a reason";
        assertThat(reasons("&address=" + silent.ip() + ":" + silent.port()))
                .endsWith("UNHEALTHY " + guess, "REMOVED " + guess);
        assertThat(events("&address=" + healthy.ip() + ":" + healthy.port()))
                .hasSize(2)
                .allMatch(event -> event.endsWith("the reason is not known"));
    }

    @Test
    void namesTheConnectionThatHasEnded() {
        done(b.instances.register(SCRIPT, ORDERS, CONNECTION, List.of(ONE)));
        b.instances.disconnect(CONNECTION, ConnectionEnd.ORDERLY);

        assertThat(events(""))
                .containsExactly(
                        "REGISTERED 8851 " + BY_SCRIPT + ", connection c1",
                        "REMOVED 8851 its connection c1 ended");
    }

    @Test
    void keepsWhatTheOthersKnowWhenANodeDies() {
        done(c.instances.register(SCRIPT, ORDERS, CONNECTION, List.of(ONE)));
        done(c.instances.register(SCRIPT, ORDERS, persistent()));
        running.remove(c);
        links.drop(c.id);
        tellLiveness(LiveNodes.Presence.AWAY);
        pass(30);
        tellLiveness();
        pass(12);

        assertThat(reasons("&address=" + persistent().ip()))
                .containsExactly("REGISTERED request from an unknown caller");
        assertThat(reasons("&address=" + ONE.ip()))
                .containsExactly(
                        "REGISTERED reported by node 127.0.0.1:8852; the reason is not known",
                        "REMOVED the node that owns its client is unreachable: 127.0.0.1:8852");
        assertThat(answer("").texts("silentNodes")).containsExactly("127.0.0.1:8852");
    }

    @Test
    void saysWhenTheNodeOfAClientIsBack() {
        done(c.instances.register(SCRIPT, ORDERS, CONNECTION, List.of(ONE)));
        running.remove(c);
        tellLiveness();
        pass(310);
        c.runtime.pass(Duration.ofSeconds(310));
        running.add(c);
        tellLiveness();

        assertThat(reasons())
                .hasSize(4)
                .endsWith(
                        "UNCONFIRMED a node that the client may use is unreachable",
                        "REMOVED it was unconfirmed for the longest allowed time",
                        "REGISTERED the node that owns its client is reachable again");
    }

    @Test
    void saysThatAClientDidNotComeBackAfterItMoved() {
        ClientId direct = ClientId.connection(ClientId.connectionId(1, ONE.ip(), 1));
        done(c.instances.register(SCRIPT, ORDERS, direct, List.of(ONE)));
        c.instances.disconnect(direct, ConnectionEnd.MOVED, new CloseDetails(true, ""));
        pass(60);

        assertThat(reasons())
                .hasSize(2)
                .endsWith("REMOVED its client did not reconnect after the connection ended");
    }

    @Test
    void hasTheResultOfTheLeadersHealthCheck() {
        Instance instance = persistent();
        done(a.instances.register(SCRIPT, ORDERS, instance));
        Prober.Outcome failed = new Prober.Outcome(HealthCheckState.Result.REFUSED, 500);
        b.state.setLastChecks((_, _) -> Optional.of(new LastChecks.Check(0, failed)));
        done(b.committed(new PersistentCommand.MarkHealth(ORDERS, instance.address(), false)));

        assertThat(events("&event=unhealthy"))
                .containsExactly("UNHEALTHY 8851 health check: HTTP status 500");
        assertThat(done(histories.contacts(OPERATOR, ORDERS, List.of(instance))).values())
                .containsExactly(
                        new InstanceRecords.Contact(
                                instance.address(), Optional.of(0L), Optional.of(failed)));
    }

    @Test
    void saysThatAnInstanceIsDisabledFromItsStart() {
        done(a.catalog.create(OPERATOR, ORDERS, ServiceDefinition.DEFAULT));
        done(a.instances.override(OPERATOR, ORDERS, ONE.withEnabled(false), true));
        done(b.instances.register(SCRIPT, ORDERS, ONE));

        assertThat(reasons())
                .containsExactly(
                        "REGISTERED " + BY_SCRIPT,
                        "DISABLED an operator had disabled an earlier instance at this address");
    }

    @Test
    void filtersByTheExactAddress() {
        for (String ip : List.of("127.0.1.1", "127.0.1.10", "127.0.11.1", "::1")) {
            done(a.instances.register(SCRIPT, ORDERS, Instance.at(ORDERS, ip, 80)));
        }
        Function<String, List<String>> found =
                address ->
                        answer("&address=" + address).objects("pageItems").stream()
                                .map(event -> event.text("ip", ""))
                                .toList();

        assertThat(found.apply("127.0.1.1")).containsExactly("127.0.1.1");
        assertThat(found.apply("127.0.1.1:80")).containsExactly("127.0.1.1");
        assertThat(found.apply("127.0.1.1:8")).isEmpty();
        assertThat(found.apply("127.0.1.")).containsExactly("127.0.1.1", "127.0.1.10");
        assertThat(found.apply("%5B::1%5D:80")).containsExactly("::1");
    }

    @Test
    void findsWhyTheInstancesOfAnAddressAreGone() {
        ServiceName carts = new ServiceName(Namespace.PUBLIC, "shop", "carts");
        done(
                b.instances.register(
                        SCRIPT, carts, CONNECTION, List.of(Instance.at(carts, ONE.ip(), 81))));
        b.instances.disconnect(CONNECTION, ConnectionEnd.ORDERLY);
        pass(1);
        for (Instance one :
                List.of(
                        ONE,
                        Instance.at(ORDERS, ONE.ip(), 82),
                        Instance.at(ORDERS, "127.0.1.10", 80))) {
            done(a.instances.register(SCRIPT, ORDERS, one));
            done(b.instances.deregister(OPERATOR, ORDERS, one.ip(), one.port(), true));
        }
        done(a.instances.register(SCRIPT, ORDERS, ONE));
        links.drop(c.id);

        JsonObject found = get("instance/search?address=" + ONE.ip());
        assertThat(found.objects("pageItems")).hasSize(1);
        assertThat(found.objects("gone"))
                .extracting(
                        one ->
                                String.join(
                                        " ",
                                        one.text("serviceName", ""),
                                        one.text("port", ""),
                                        one.text("time", ""),
                                        one.object("reason").orElseThrow().text("message", "")))
                .containsExactly(
                        "orders 82 1000 " + BY_OPERATOR, "carts 81 0 its connection c1 ended");
        assertThat(found.texts("silentNodes")).containsExactly("127.0.0.1:8852");
    }

    @Test
    void saysThatASearchLeavesOutInstancesThatAreGone() {
        done(
                a.instances.register(
                        SCRIPT,
                        ORDERS,
                        CONNECTION,
                        IntStream.rangeClosed(1, 101)
                                .mapToObj(port -> Instance.at(ORDERS, ONE.ip(), port))
                                .toList()));
        a.instances.disconnect(CONNECTION, ConnectionEnd.ORDERLY);

        JsonObject found = get("instance/search?address=127.0.1.");
        assertThat(found.objects("gone")).hasSize(100);
        assertThat(found.text("goneTruncated", "")).isEqualTo("true");
    }

    @Test
    void saysThatAnInstanceWasUnconfirmedForTooLong() {
        breakThreeConnections();
        pass(310);

        assertThat(laterEventsOfPort(1))
                .containsExactly(
                        UNCONFIRMED, "REMOVED it was unconfirmed for the longest allowed time");
    }

    @Test
    void recordsTheReturnOfClientsAndWhyTheLastInstanceLeaves() {
        breakThreeConnections();
        b.state.observe(new AnsweringConnections());
        connect("again", 1);
        connect("again", 2);
        pass(60);

        assertThat(laterEventsOfPort(1))
                .containsExactly(UNCONFIRMED, "CONFIRMED the contact with its client is back");
        assertThat(laterEventsOfPort(3))
                .containsExactly(
                        UNCONFIRMED,
                        "REMOVED the contact with its client was lost, and other providers"
                                + " of its Nacos cluster are in contact");
    }

    @Test
    void removesTheUnconfirmedInstancesOfAnotherNodeAndNamesASilentNode() {
        breakThreeConnections();
        links.drop(c.id);
        var service =
                new UnconfirmedService(
                        a.runtime,
                        a.catalog.writer(),
                        ScriptedView.lost(),
                        a.state.unconfirmed(),
                        new PeerUnconfirmed(links.network(new NodeId("asking"))));

        assertThat(done(service.remove(OPERATOR, Optional.empty())))
                .isEqualTo(new UnconfirmedService.RemovalReport(3, List.of("127.0.0.1:8852")));
        pass(10);
        assertThat(a.state.instances(ORDERS)).isEmpty();
        assertThat(laterEventsOfPort(1))
                .containsExactly(
                        UNCONFIRMED, "REMOVED an operator has removed the unconfirmed instances");
    }

    private void breakThreeConnections() {
        List.of(connect("first", 1), connect("first", 2), connect("first", 3))
                .forEach(client -> b.instances.disconnect(client, ConnectionEnd.BROKEN));
        pass(5);
    }

    private static final class AnsweringConnections implements ProviderConnections {
        @Override
        public Map<ClientId, Duration> findSilent() {
            return Map.of();
        }

        @Override
        public Map<ClientId, Duration> ping(Set<ClientId> connections) {
            return connections.stream()
                    .collect(Collectors.toMap(client -> client, _ -> Duration.ZERO));
        }

        @Override
        public void closeReplaced(Collection<ClientId> connections) {}
    }

    private ClientId connect(String name, int port) {
        ClientId client = ClientId.connection(name + port);
        done(
                b.instances.register(
                        SCRIPT, ORDERS, client, List.of(Instance.at(ORDERS, ONE.ip(), port))));
        return client;
    }

    /** Returns the events of an instance after its registration. */
    private List<String> laterEventsOfPort(int port) {
        return reasons("&address=" + ONE.ip() + ":" + port).stream().skip(1).toList();
    }

    private Node ownerOf(Instance instance) {
        NodeId owner =
                new RendezvousHash(List.of(a.id, b.id, c.id))
                        .of(ClientId.address(instance.ip(), instance.port(), true));
        return running.stream().filter(node -> node.id.equals(owner)).findFirst().orElseThrow();
    }

    private static Instance persistent() {
        return new Instance("127.0.1.2", 80, "DEFAULT", 1, true, true, false, new TreeMap<>(), "");
    }

    private void tellLiveness() {
        tellLiveness(LiveNodes.Presence.HIDDEN);
    }

    private void tellLiveness(LiveNodes.Presence ofStopped) {
        List<NodeId> living = running.stream().map(node -> node.id).toList();
        for (Node node : running) {
            TreeMap<NodeId, LiveNodes.Peer> peers = new TreeMap<>();
            for (Node other : List.of(a, b, c)) {
                peers.put(
                        other.id,
                        new LiveNodes.Peer(
                                1,
                                running.contains(other) ? LiveNodes.Presence.PRESENT : ofStopped));
            }
            peers.remove(node.id);
            done(
                    node.state
                            .replica()
                            .updateLiveNodes(new LiveNodes(peers, living, living.size() == 3, 0)));
        }
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            running.forEach(node -> node.runtime.pass(Duration.ofSeconds(1)));
        }
    }

    private List<String> reasons() {
        return reasons("");
    }

    private List<String> reasons(String filter) {
        return events(filter).stream().map(event -> event.replaceFirst(" 885.", "")).toList();
    }

    /** Returns kind, port of the node, and reason of each event. */
    private List<String> events(String filter) {
        return answer(filter).objects("pageItems").stream()
                .map(
                        event ->
                                String.join(
                                        " ",
                                        event.text("event", ""),
                                        event.text("node", "").replace("127.0.0.1:", ""),
                                        event.object("reason").orElseThrow().text("message", "")))
                .toList();
    }

    private JsonObject answer(String filter) {
        return get("service/history?serviceName=orders&oldestFirst=true" + filter);
    }

    private JsonObject get(String path) {
        HttpCall call = HttpCall.of("GET", "/nacos/v3/admin/ns/" + path, Map.of(), new byte[0]);
        byte[] body =
                EndpointCalls.serve(
                                new ServiceHistoryEndpoints(
                                        histories,
                                        a.catalog,
                                        (_, _) -> new EffectService.Suspects(List.of(), List.of()),
                                        (_, _) -> List.of()),
                                call)
                        .join()
                        .body();
        return Json.parse(new String(body, UTF_8)).object("data").orElseThrow();
    }

    private static <T> T done(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
