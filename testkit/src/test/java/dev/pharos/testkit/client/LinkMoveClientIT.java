package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.server.settings.SettingException;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.EmbeddedNode;
import dev.pharos.testkit.cluster.OperatorLogin;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Moves the Java examples across a link to Pharos and back, under constant calls, and counts the
 * failed calls. No call is retried, so the count hides no failure.
 *
 * <p>The other side is a second Pharos. {@code -Dlink.other=HOST:PORT} selects a running server
 * instead, which must have gRPC, and whose v1 API must need no login.
 */
@EnabledIfSystemProperty(
        named = "tests.clients",
        matches = "true",
        disabledReason = "only with --clients")
// ExamplesClientIT builds the same jars, and holds the same lock.
@ResourceLock("jars of the examples")
final class LinkMoveClientIT {
    private static final Path FOLDER = Path.of("target", "clients", "move").toAbsolutePath();
    private static final String EXTERNAL = System.getProperty("link.other", "");

    private static final String CONFIGS = "/v1/cs/configs";
    private static final String FINISHED = "the move is finished";

    /** r-nacos does not reveal its listeners, so the link cannot say more than this pattern. */
    private static final String NOBODY_KNOWN =
            "0 services still have .* at least 0 clients .*\\R.*: r-nacos does not show";

    /**
     * Dubbo fails a call if one thread applies a correct new list just after another thread has
     * chosen the provider that leaves. No registry can prevent that.
     */
    private static final String DUBBO_RACE = "Last error is: This invoker has been destroyed!";

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** The number of calls that end each step. They take longer than any cache of a consumer. */
    private static final int CALLS = 60;

    private final String namespace = "move-" + Long.toHexString(System.nanoTime());
    private final List<EmbeddedNode> nodes = new ArrayList<>();
    private final List<ExampleProcess> applications = new ArrayList<>();
    private final List<ExampleProcess> consumers = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();
    private final List<String> failuresWithLink = new ArrayList<>();
    private Optional<ExampleProcess> provider = Optional.empty();
    private Framework framework = Framework.SPRING_CLOUD;
    private Path folder = FOLDER;
    private String pharos = "";
    private String old = EXTERNAL;
    private boolean hasLinked;

    /** An example with the settings of a careful operator. */
    private enum Framework {
        DUBBO_LOCAL(Example.DUBBO, "dubbo.application.metadata-type=local"),
        DUBBO_REMOTE(Example.DUBBO, "dubbo.application.metadata-type=remote"),
        // By default, a consumer caches instances for 35 seconds, but a stopping provider serves
        // for only 10 more seconds. Calls then fail in every rolling restart, also without a link.
        SPRING_CLOUD(Example.SPRING_CLOUD, "spring.cloud.loadbalancer.cache.ttl=2s");

        private final Example example;
        private final String setting;

        Framework(Example example, String setting) {
            this.example = example;
            this.setting = setting;
        }

        List<String> properties(String server, String namespace, int port) {
            if (example == Example.SPRING_CLOUD) {
                return List.of(
                        setting,
                        "spring.cloud.loadbalancer.cache.enabled=true", // the example turns it off
                        "server.port=" + port,
                        "spring.cloud.nacos.server-addr=" + server,
                        "spring.cloud.nacos.discovery.namespace=" + namespace,
                        "spring.cloud.nacos.config.namespace=" + namespace);
            }
            return List.of(
                    setting,
                    "dubbo.protocol.port=" + port,
                    "dubbo.registry.address=nacos://" + server + "?namespace=" + namespace,
                    "dubbo.application.register-mode=instance",
                    "dubbo.application.service-discovery.migration=FORCE_APPLICATION",
                    "dubbo.consumer.retries=0",
                    // The first call to a new provider is slow on a busy machine.
                    "dubbo.consumer.timeout=20000",
                    "dubbo.json-framework.prefer=fastjson2");
        }
    }

    @BeforeAll
    static void build() throws IOException {
        for (Example example : List.of(Example.DUBBO, Example.SPRING_CLOUD)) {
            Optional<String> missing = example.missing();
            assumeTrue(missing.isEmpty(), missing::orElseThrow);
            example.build(FOLDER);
        }
    }

    @BeforeEach
    void startServers(TestInfo test) throws IOException, SettingException {
        String name = test.getTestMethod().orElseThrow().getName();
        folder = Folders.emptied(FOLDER.resolve(name + EXTERNAL.replace(':', '-')));
        pharos = startNode("pharos");
        if (EXTERNAL.isEmpty()) {
            old = startNode("old");
        }
        try (Curl curl = new Curl(old)) {
            curl.ask(
                    "POST",
                    "/v1/console/namespaces",
                    "customNamespaceId",
                    namespace,
                    "namespaceName",
                    namespace,
                    "namespaceDesc",
                    "made by a test");
        }
    }

    @AfterEach
    void stop() {
        applications.forEach(ExampleProcess::close);
        nodes.forEach(EmbeddedNode::close);
    }

    @Test
    void movesDubboWithLocalMetadata() throws IOException {
        moveAndReturn(Framework.DUBBO_LOCAL);
    }

    @Test
    void movesDubboWithRemoteMetadata() throws IOException {
        moveAndReturn(Framework.DUBBO_REMOTE);
    }

    @Test
    void movesSpringCloud() throws IOException {
        moveAndReturn(Framework.SPRING_CLOUD);
    }

    /** Only the link can bring the mapping and the metadata of this provider to the other side. */
    @Test
    void findsDubboProviderThatHasOnlyRunOnPharos() throws IOException {
        framework = Framework.DUBBO_REMOTE;
        addLink();
        replaceProvider(pharos, old);
        replaceConsumer(old);
        endStep("a new consumer at old calls a new provider at Pharos");
        assertThat(failuresWithLink).isEmpty();
    }

    private void moveAndReturn(Framework moved) throws IOException {
        framework = moved;
        publishGreeting(old, "Ahoy");
        replaceProvider(old, old);
        replaceConsumer(old);
        endStep("without a link: start at old");
        replaceProvider(old, old);
        endStep("without a link: restart the provider");

        addLink();
        awaitGreeting(pharos, "Ahoy");
        endStep("add the link");
        replaceProvider(pharos, old);
        assertThat(link("status").text()).doesNotContain(FINISHED);
        endStep("move the provider to Pharos");
        replaceConsumer(pharos);
        awaitStatus(EXTERNAL.isEmpty() ? FINISHED : FINISHED + "|" + NOBODY_KNOWN);
        endStep("move the consumer to Pharos");
        linkOk("change", "old", "--configurations", "to");
        publishGreeting(pharos, "Moin");
        awaitGreeting(old, "Moin");
        endStep("turn the configurations round");

        replaceProvider(old, pharos);
        awaitStatus("1 service still has instances at old");
        awaitGreeting(old, "Moin");
        endStep("move the provider back");
        replaceConsumer(old);
        endStep("move the consumer back");
        linkOk("remove", "old");
        endStep("remove the link");
        assertThat(failuresWithLink).isEmpty();
    }

    /**
     * Starts a provider. Stops the previous provider as soon as the server of the consumer lists
     * the new provider, as a fast rolling restart does.
     */
    private void replaceProvider(String server, String consumerServer) throws IOException {
        int port = FreePorts.forNode();
        ExampleProcess started = start("provider", server, port);
        started.awaitOutput("Started ProviderApplication");
        try (Curl curl = new Curl(consumerServer)) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(providers(curl)).contains("\"port\":" + port));
        }
        provider.ifPresent(ExampleProcess::stop);
        provider = Optional.of(started);
    }

    /** Starts a consumer, and stops the previous consumer. Its calls count until it is stopped. */
    private void replaceConsumer(String server) throws IOException {
        ExampleProcess started = start("consumer", server, FreePorts.forNode());
        started.awaitOutput(ExampleProcess.ANSWER);
        for (ExampleProcess previous : consumers) {
            calls.addAll(previous.takeCalls());
            previous.stop();
        }
        consumers.clear();
        consumers.add(started);
    }

    private ExampleProcess start(String module, String server, int port) throws IOException {
        List<String> properties = new ArrayList<>(framework.properties(server, namespace, port));
        properties.add("call.interval=50ms");
        Path home = folder.resolve(applications.size() + 1 + "-" + module);
        applications.add(new ExampleProcess(framework.example, module, home, properties));
        return applications.getLast();
    }

    @SuppressWarnings("checkstyle:printing") // The counts are the result of this test.
    private void endStep(String step) {
        consumers.getFirst().awaitCalls(CALLS);
        calls.addAll(consumers.getFirst().takeCalls());
        List<String> failed =
                calls.stream()
                        .filter(call -> call.contains(ExampleProcess.FAILURE))
                        .filter(call -> !call.contains(DUBBO_RACE))
                        .toList();
        String result =
                "%-13s %-54s %5d calls, %4d failed"
                        .formatted(framework, step, calls.size(), failed.size());
        System.out.println(result);
        if (hasLinked && !failed.isEmpty()) {
            failuresWithLink.add(result + "; the first: " + failed.getFirst());
        }
        calls.clear();
    }

    private String providers(Curl curl) {
        String service = framework.example.service();
        return curl.send(
                        "GET",
                        "/v1/ns/instance/list",
                        "namespaceId",
                        namespace,
                        "serviceName",
                        service)
                .body();
    }

    private void publishGreeting(String server, String greeting) {
        try (Curl curl = new Curl(server)) {
            curl.ask("POST", CONFIGS, greetingKey("content", "greeting=" + greeting));
        }
    }

    /** Waits until a server has the greeting, and until the Spring Cloud provider uses it. */
    private void awaitGreeting(String server, String greeting) {
        try (Curl curl = new Curl(server)) {
            await().atMost(TIMEOUT)
                    .untilAsserted(
                            () ->
                                    assertThat(curl.send("GET", CONFIGS, greetingKey()).body())
                                            .isEqualTo("greeting=" + greeting));
        }
        if (framework == Framework.SPRING_CLOUD) {
            calls.addAll(consumers.getFirst().takeCalls());
            consumers.getFirst().awaitOutput(ExampleProcess.ANSWER + greeting);
        }
    }

    private String[] greetingKey(String... further) {
        String[] key = {
            "tenant", namespace, "group", "DEFAULT_GROUP", "dataId", "provider.properties"
        };
        return concat(key, further);
    }

    private void addLink() {
        hasLinked = true;
        String[] add = {"add", "old", "--to", old, "--namespaces", namespace, "--apply"};
        linkOk(concat(add, OperatorLogin.optionsFor(old).toArray(String[]::new)));
        awaitStatus("old: in sync");
    }

    private void awaitStatus(String pattern) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(link("status").text()).containsPattern(pattern));
    }

    private void linkOk(String... words) {
        Cli.Result result = link(words);
        assertThat(result.status()).as(result.text()).isZero();
    }

    private Cli.Result link(String... words) {
        return Cli.runAt(pharos, concat(new String[] {"link"}, words));
    }

    private String startNode(String name) throws IOException, SettingException {
        nodes.add(EmbeddedNode.start(folder.resolve(name), FreePorts.forNode(), Map.of()));
        return nodes.getLast().address();
    }

    private static String[] concat(String[] first, String... second) {
        return Stream.concat(Stream.of(first), Stream.of(second)).toArray(String[]::new);
    }
}
