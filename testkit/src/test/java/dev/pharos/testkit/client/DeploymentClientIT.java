package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests {@code docs/deploy.md}: no call fails while all providers of an example are replaced. The
 * examples run with their own settings. The test only chooses the addresses, raises the rate of
 * calls, and turns the consumer's retries off.
 */
@EnabledIfSystemProperty(
        named = "tests.clients",
        matches = "true",
        disabledReason = "only with --clients")
@ParameterizedClass(allowZeroInvocations = true)
@MethodSource("examples")
// ExamplesClientIT builds the same jars, and holds the same lock.
@ResourceLock("jars of the examples")
final class DeploymentClientIT {
    private static final Path FOLDER = Path.of("target", "clients", "deployment").toAbsolutePath();
    private static final int PROVIDERS = 2;

    /** The number of calls that end each step. They show that the remaining providers answer. */
    private static final int CALLS = 200;

    private final Example example;
    private final Path folder;
    private final Deque<Runnable> closing = new ArrayDeque<>();
    private final List<String> failures = new ArrayList<>();
    private List<String> nodes = List.of();

    DeploymentClientIT(Example example) {
        this.example = example;
        this.folder = FOLDER.resolve(example.name());
    }

    /** Returns both Java examples, or the example that {@code -Dexample=dubbo} names. */
    static Stream<Example> examples() {
        return ExamplesClientIT.examples().filter(Example::isJava);
    }

    @BeforeEach
    void startRegistry() throws IOException {
        Optional<String> missing = example.missing();
        assumeTrue(missing.isEmpty(), missing::orElseThrow);
        example.build(Folders.emptied(folder));
        NodeCluster cluster = NodeCluster.start(folder.resolve("nodes"), 3);
        closing.push(cluster::close);
        cluster.nodes().forEach(node -> ClientFixture.warm(node.curl()));
        nodes = cluster.nodes().stream().map(NodeProcess::address).toList();
    }

    @AfterEach
    void stopAll() {
        closing.forEach(Runnable::run);
    }

    @Test
    void noCallFailsWhileAllProvidersAreReplaced() throws IOException {
        List<ExampleProcess> first = startProviders(PROVIDERS);
        // The consumer has a node of its own, so each change must travel between nodes.
        ExampleProcess consumer = start("consumer", nodes.getFirst());
        consumer.awaitOutput(ExampleProcess.ANSWER);
        consumer.takeCalls();

        List<ExampleProcess> second = new ArrayList<>();
        for (ExampleProcess old : first) {
            second.addAll(startProviders(1));
            old.stop();
        }
        judge("one provider after the other", consumer);

        startProviders(PROVIDERS);
        second.forEach(ExampleProcess::terminate);
        second.forEach(ExampleProcess::awaitEnd);
        judge("all providers at once", consumer);

        assertThat(failures).as("the logs are in %s", folder).isEmpty();
    }

    private List<ExampleProcess> startProviders(int count) throws IOException {
        List<ExampleProcess> providers = new ArrayList<>();
        while (providers.size() < count) {
            providers.add(start("provider", String.join(",", nodes.subList(1, nodes.size()))));
        }
        providers.forEach(provider -> provider.awaitOutput("Started ProviderApplication"));
        return providers;
    }

    private ExampleProcess start(String module, String servers) throws IOException {
        int port = FreePorts.forNode();
        List<String> properties =
                new ArrayList<>(List.of("NACOS_ADDRESS=" + servers, "call.interval=10ms"));
        if (example == Example.SPRING_CLOUD) {
            properties.add("server.port=" + port);
            properties.add("spring.cloud.loadbalancer.retry.enabled=false");
        } else {
            properties.add("dubbo.protocol.port=" + port);
            properties.add("dubbo.consumer.retries=0");
            properties.add("dubbo.json-framework.prefer=fastjson2"); // as in run.sh
        }
        ExampleProcess application =
                new ExampleProcess(example, module, folder.resolve(module + port), properties);
        closing.push(application::close);
        return application;
    }

    private void judge(String step, ExampleProcess consumer) {
        consumer.awaitCalls(CALLS);
        List<String> calls = consumer.takeCalls();
        List<String> failed =
                calls.stream().filter(call -> call.contains(ExampleProcess.FAILURE)).toList();
        String result = "%s: %d of %d calls failed".formatted(step, failed.size(), calls.size());
        System.out.println(example + ", " + result);
        if (!failed.isEmpty()) {
            failures.add(result + ", first " + failed.getFirst());
        }
    }
}
