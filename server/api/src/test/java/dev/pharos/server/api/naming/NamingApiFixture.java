package dev.pharos.server.api.naming;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.naming.NamingValidator;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.server.api.endpoint.EndpointCalls;
import dev.pharos.server.api.http.ErrorResponder;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.http.RouteLookup;
import dev.pharos.server.api.http.Router;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.api.net.UdpSender;
import dev.pharos.server.api.node.ConnectedClients;
import dev.pharos.server.api.node.LogLevelEndpoints;
import dev.pharos.server.api.node.RaftStateEndpoints;
import dev.pharos.server.api.response.Routers;
import dev.pharos.server.api.udp.UdpSubscriptions;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.InMemoryCommandLog;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.fixtures.ScriptedView;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.LocalClients;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingSettingsService;
import dev.pharos.server.service.naming.NamingWriter;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.service.naming.SubscriptionService;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.log.CommitHandler;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** The naming API over real services in memory, called without a socket and with virtual time. */
final class NamingApiFixture implements AutoCloseable {
    private static final long MEMORY = 64 << 20;
    static final Map<String, String> PLAIN = Map.of("User-Agent", "curl/8");
    static final Map<String, String> SDK = Map.of("User-Agent", "Nacos-Java-Client:v1.1.3");

    final ManualRuntime runtime = new ManualRuntime();
    final NamingSettingsService settings;
    final List<PersistentCommand> committed = new ArrayList<>();

    final List<String> levels = new ArrayList<>();
    private final EventLoops loops = new EventLoops(1);
    private final UdpSender sender;

    private final Router router;

    NamingApiFixture() throws IOException {
        this(ScriptedView.alone());
    }

    NamingApiFixture(ClusterView view) throws IOException {
        PushDispatcher dispatcher =
                new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
        NamingStateMachine stateMachine =
                new NamingStateMachine(runtime, StateSettings.STANDARD, dispatcher);
        InMemoryCommandLog log =
                new InMemoryCommandLog(runtime, new OfRegistry(stateMachine, committed));
        NamingValidator validator = new NamingValidator(4096);
        NamingWriter writer =
                new NamingWriter(
                        stateMachine::submit,
                        log,
                        stateMachine,
                        new NamingWriter.Limits("", MEMORY, new NamingWriter.Share("", 100)),
                        new MemoryMonitor(new FindingRegistry(), () -> StateMemoryLimits.NONE),
                        new AccessControl(() -> AccessView.EMPTY));
        InstanceService instances = new InstanceService(runtime, validator, writer, stateMachine);
        ServiceCatalogService catalog = new ServiceCatalogService(validator, writer, stateMachine);
        SubscriptionService subscriptions =
                new SubscriptionService(validator, instances, dispatcher);
        this.settings = new NamingSettingsService(writer, stateMachine);
        this.sender =
                new UdpSender(
                        loops,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        UdpSender.Limits.standard(),
                        UdpSubscriptions::acknowledged);
        UdpSubscriptions pushes =
                new UdpSubscriptions(
                        runtime, subscriptions, sender, AllowedNetworks.parse("127.0.0.1"));
        ClientDirectory clients =
                new LocalClients(
                        dispatcher,
                        ConnectedClients.connections(
                                () -> view.now().ownNode().address(), List::of, List::of),
                        List::of,
                        List::of);
        NodeAddress node = new NodeAddress("127.0.0.1", 8848);
        List<Route> routes =
                EndpointCalls.routes(
                        new InstanceWriteEndpoints(instances, catalog, settings),
                        new HeartbeatEndpoints(instances, settings),
                        new DiscoveryEndpoints(instances, pushes, settings, runtime.loop("lists")),
                        new InstanceReadEndpoints(instances, catalog),
                        new MetadataEndpoints(instances, catalog),
                        new ServiceWriteEndpoints(catalog),
                        new ServiceReadEndpoints(instances, catalog, clients),
                        new CatalogEndpoints(catalog),
                        new NamingOperatorEndpoints(
                                instances,
                                catalog,
                                subscriptions,
                                settings,
                                pushes.statistics(),
                                node),
                        new RaftStateEndpoints(runtime, view, catalog),
                        new LogLevelEndpoints((file, level) -> levels.add(file + " " + level)));
        this.router =
                Routers.of(routes.stream().map(new NamingGate(settings)::over).toList(), "/nacos");
        stateMachine.start();
        pushes.start();
    }

    /** Sends a request with all its parameters in the query. */
    HttpResponse call(String method, String rest, Map<String, String> headers) {
        HttpCall call = HttpCall.of(method, "/nacos/v1/ns/" + rest, headers, new byte[0]);
        Optional<Route> route = RouteLookup.find(router, method, call.path());
        ErrorResponder errors = router.errorsFor(call.path());
        try {
            return route.isEmpty()
                    ? errors.notFound(call)
                    : route.get().handler().serve(call).toCompletableFuture().join();
        } catch (CompletionException e) {
            return errors.response(call, Objects.requireNonNull(e.getCause()));
        } catch (RuntimeException e) {
            return errors.response(call, e);
        }
    }

    /**
     * Returns the response to a client that is not an SDK: the body, after the status if that is
     * not 200.
     */
    String send(String method, String rest) {
        return send(call(method, rest, PLAIN));
    }

    /** Returns the instances in the response to a client that is not an SDK. */
    List<JsonObject> hosts(String service) {
        return Json.parse(send("GET", "instance/list?serviceName=" + service)).objects("hosts");
    }

    static String send(HttpResponse response) {
        String body = new String(response.body(), UTF_8);
        return response.status() == 200 ? body : response.status() + " " + body;
    }

    void pass(Duration time) {
        runtime.pass(time);
    }

    @Override
    public void close() {
        sender.close();
        loops.close();
    }

    private record OfRegistry(NamingStateMachine stateMachine, List<PersistentCommand> committed)
            implements CommitHandler {
        @Override
        public <O extends Outcome> CompletionStage<O> committed(Command<O> command) {
            committed.add((PersistentCommand) command);
            return CommitHandler.typed(stateMachine.committed((PersistentCommand) command));
        }
    }
}
