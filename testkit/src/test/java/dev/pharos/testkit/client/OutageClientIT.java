package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.testkit.cluster.NginxProxy;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeNetwork;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.RealTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Tests that applications do not notice faults of the registry. Spring Cloud and Dubbo consumers
 * call their providers all the time, without retries. Go and Python consumers watch their lists.
 * The providers reach three nodes through one nginx, and the consumers through another nginx.
 */
@EnabledIfSystemProperty(
        named = "tests.clients",
        matches = "true",
        disabledReason = "only with --clients")
// ExamplesClientIT builds the same jars, and holds the same lock.
@ResourceLock("jars of the examples")
@ResourceLock("cut cables")
final class OutageClientIT {
    private static final Path FOLDER = Path.of("target", "clients", "outage").toAbsolutePath();
    private static final List<Example> FRAMEWORKS = List.of(Example.SPRING_CLOUD, Example.DUBBO);
    private static final List<ClientRelease> SDKS =
            List.of(
                    ClientRelease.GO_1_1,
                    ClientRelease.GO_2_3,
                    ClientRelease.PYTHON_2_0,
                    ClientRelease.PYTHON_3_2);
    private static final int PROVIDERS = 2;
    private static final Duration RESTART = Duration.ofSeconds(1);
    private static final Duration HANG = Duration.ofSeconds(45);
    private static final Duration CUT = Duration.ofMinutes(1);

    /** The time after a fault in which the clients reconnect, and which counts for that fault. */
    private static final Duration RECOVERY = Duration.ofSeconds(30);

    private final Deque<Runnable> closing = new ArrayDeque<>();
    private final Map<Example, ExampleProcess> consumers = new EnumMap<>(Example.class);
    private final List<WatchedService> services = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private NodeNetwork network;
    private NodeCluster cluster;
    private NginxProxy providersProxy;
    private NginxProxy consumersProxy;

    @BeforeAll
    static void build() throws IOException {
        assumeTrue(NodeNetwork.possible(), "needs the right to create a network namespace");
        assumeTrue(NginxProxy.isInstalled(), "needs nginx");
        Optional<String> missing =
                Stream.concat(
                                FRAMEWORKS.stream().map(Example::missing),
                                SDKS.stream().map(ClientRelease::missing))
                        .flatMap(Optional::stream)
                        .findFirst();
        assumeTrue(missing.isEmpty(), missing::orElseThrow);
        Folders.emptied(FOLDER);
        for (Example example : FRAMEWORKS) {
            example.build(FOLDER);
        }
    }

    @BeforeEach
    void startRegistry() throws IOException {
        network = NodeNetwork.of(3);
        closing.push(network::close);
        cluster = NodeCluster.start(FOLDER, network);
        closing.push(cluster::close);
        cluster.nodes().forEach(node -> ClientFixture.warm(node.curl()));
        List<String> nodes = cluster.nodes().stream().map(NodeProcess::address).toList();
        // The Spring consumer registers too. From the same address, it would prove that this proxy
        // works.
        int host = network.addHost();
        providersProxy =
                new NginxProxy(
                        FOLDER.resolve("providers-proxy"),
                        nodes,
                        network.address(host),
                        network.inside(host));
        closing.push(providersProxy::close);
        consumersProxy = new NginxProxy(FOLDER.resolve("consumers-proxy"), nodes);
        closing.push(consumersProxy::close);
    }

    @AfterEach
    void stopAll() {
        closing.forEach(Runnable::run);
    }

    @Test
    void noCallFailsAndNoProviderIsMissed() throws IOException {
        for (Example example : FRAMEWORKS) {
            startSystem(example);
        }
        SDKS.forEach(this::startService);
        consumers.values().forEach(ExampleProcess::takeCalls);
        List<NginxProxy> both = List.of(providersProxy, consumersProxy);

        judge("both proxies restart", () -> restart(both));
        judge("the providers' proxy restarts", () -> restart(List.of(providersProxy)));
        judge("both proxies hang", () -> hang(both));
        judge("the providers' proxy hangs", () -> hang(List.of(providersProxy)));
        judge("all nodes pause", this::pauseNodes);
        // A partition may hide a living provider, but it must empty no service.
        judge("the leader loses its peers", 1, this::cutOffLeader);

        assertThat(failures).as("the logs are in %s", FOLDER).isEmpty();
        // A consumer that had lost its subscription would have missed nothing either.
        String node = cluster.nodes().getFirst().address();
        services.forEach(service -> service.addProvider(node));
        services.forEach(WatchedService::awaitAllProviders);
    }

    private void startSystem(Example example) throws IOException {
        List<ExampleProcess> providers = new ArrayList<>();
        for (int number = 1; number <= PROVIDERS; number++) {
            providers.add(start(example, "provider", number, providersProxy));
        }
        providers.forEach(provider -> provider.awaitOutput("Started ProviderApplication"));
        ExampleProcess consumer = start(example, "consumer", PROVIDERS + 1, consumersProxy);
        consumer.awaitOutput(ExampleProcess.ANSWER);
        consumers.put(example, consumer);
    }

    private ExampleProcess start(Example example, String module, int number, NginxProxy proxy)
            throws IOException {
        int port = FreePorts.forNode();
        List<String> properties =
                new ArrayList<>(List.of("NACOS_ADDRESS=" + proxy.address(), "call.interval=100ms"));
        if (example == Example.SPRING_CLOUD) {
            String ip = "127.0.5." + number;

            properties.add("server.address=" + ip);
            properties.add("server.port=" + port);
            properties.add("spring.cloud.nacos.discovery.ip=" + ip);
            // The cache keeps a list for 35 seconds, which would hide most empty lists.
            properties.add("spring.cloud.loadbalancer.cache.enabled=false");
        } else {

            properties.add("dubbo.protocol.port=" + port);
            properties.add("dubbo.consumer.retries=0");
            properties.add("dubbo.json-framework.prefer=fastjson2");
            // The first call to a provider is slow on a busy machine.
            properties.add("dubbo.consumer.timeout=20000");
        }
        Path home = FOLDER.resolve(example + "-" + module + number);
        ExampleProcess application = new ExampleProcess(example, module, home, properties);
        closing.push(application::close);
        return application;
    }

    private void startService(ClientRelease sdk) {
        WatchedService service = new WatchedService(sdk, FOLDER, consumersProxy.address());
        closing.push(service::close);
        for (int i = 0; i < PROVIDERS; i++) {
            service.addProvider(providersProxy.address());
        }
        service.subscribe();
        services.add(service);
    }

    private void judge(String name, Runnable fault) {
        judge(name, PROVIDERS, fault);
    }

    private void judge(String name, int required, Runnable fault) {
        System.out.println(Instant.now() + " " + name);
        fault.run();
        RealTime.pass(RECOVERY);
        List<String> found = new ArrayList<>();
        consumers.forEach(
                (example, consumer) -> {
                    consumer.awaitCalls(1);
                    List<String> calls = consumer.takeCalls();
                    List<String> failed =
                            calls.stream()
                                    .filter(call -> call.contains(ExampleProcess.FAILURE))
                                    .toList();
                    System.out.printf(
                            "  %s: %d calls, %d failed%n", example, calls.size(), failed.size());
                    failed.stream().limit(1).forEach(call -> found.add(example + ": " + call));
                });
        services.forEach(service -> found.addAll(service.drainShorterThan(required)));
        for (String failure : found) {
            System.out.println("  " + failure);
            failures.add(name + ": " + failure);
        }
    }

    private static void restart(List<NginxProxy> proxies) {
        proxies.forEach(NginxProxy::kill);
        RealTime.pass(RESTART);
        proxies.forEach(NginxProxy::restart);
    }

    private static void hang(List<NginxProxy> proxies) {
        proxies.forEach(NginxProxy::freeze);
        RealTime.pass(HANG);
        proxies.forEach(NginxProxy::thaw);
    }

    private void pauseNodes() {
        cluster.nodes().forEach(NodeProcess::freeze);
        RealTime.pass(HANG);
        cluster.nodes().forEach(NodeProcess::thaw);
    }

    private void cutOffLeader() {
        int leader = cluster.nodes().indexOf(cluster.awaitLeader());
        for (int other = 0; other < network.size(); other++) {
            if (other != leader) {
                network.cut(leader, other);
                network.cut(other, leader);
            }
        }
        RealTime.pass(CUT);
        network.heal();
    }
}
