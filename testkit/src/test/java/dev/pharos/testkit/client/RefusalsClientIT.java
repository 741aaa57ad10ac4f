package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.testkit.client.TroubledNode.Trouble;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.RealTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests what applications see while their only node is in trouble, and that they recover without a
 * restart. Each kind of trouble is a column of a table, and each SDK or framework is a row. All
 * rows share the node of a column. {@code -Dtrouble=NO_LEADER} selects one column.
 */
@EnabledIfSystemProperty(
        named = "tests.clients",
        matches = "true",
        disabledReason = "only with --clients")
// ExamplesClientIT builds the same jars, and holds the same lock.
@ResourceLock("jars of the examples")
final class RefusalsClientIT {
    private static final Path FOLDER = Path.of("target", "clients", "refusals").toAbsolutePath();
    private static final String GROUP = "DEFAULT_GROUP";
    private static final List<Example> FRAMEWORKS = List.of(Example.SPRING_CLOUD, Example.DUBBO);
    private static final List<ClientRelease> SDKS =
            List.of(
                    ClientRelease.NACOS_1_4,
                    ClientRelease.NACOS_2_5,
                    ClientRelease.NACOS_3_1,
                    ClientRelease.GO_1_1,
                    ClientRelease.GO_2_2,
                    ClientRelease.GO_2_3,
                    ClientRelease.PYTHON_2_0,
                    ClientRelease.PYTHON_3_2,
                    ClientRelease.NPM);

    /** Some clients wait for a minute after repeated failures. */
    private static final Duration RECOVERY = Duration.ofMinutes(2);

    private static final int REFUSALS_PER_SECOND_MAX = 50;

    private final Deque<Runnable> closing = new ConcurrentLinkedDeque<>();
    private final List<Row> rows = new ArrayList<>();
    private final Map<String, Throwable> failures = new ConcurrentSkipListMap<>();
    private Trouble trouble;
    private Path folder;
    private TroubledNode node;

    private interface Row {
        String name();

        void before() throws IOException;

        void during() throws IOException;

        void after() throws IOException;
    }

    @BeforeAll
    static void build() throws IOException {
        Optional<String> missing =
                Stream.concat(
                                FRAMEWORKS.stream().map(Example::missing),
                                SDKS.stream().map(ClientRelease::missing))
                        .flatMap(Optional::stream)
                        .findFirst();
        assumeTrue(missing.isEmpty(), missing::orElseThrow);
        for (Example example : FRAMEWORKS) {
            example.build(FOLDER);
        }
    }

    static Stream<Trouble> columns() {
        String wanted = System.getProperty("trouble", ".*");
        return Stream.of(Trouble.values()).filter(one -> one.name().matches(wanted));
    }

    @AfterEach
    void stopAll() {
        closing.forEach(Runnable::run);
    }

    @ParameterizedTest
    @MethodSource("columns")
    void applicationsKeepTheirDataAndRecover(Trouble column) {
        trouble = column;
        folder = Folders.emptied(FOLDER.resolve(column.name()));
        node = new TroubledNode(column, folder);
        closing.push(node::close);
        node.curl().publishUntilAccepted(GROUP, "known", "before");
        node.curl().publishUntilAccepted(GROUP, "provider.properties", "greeting=Before");
        SDKS.forEach(sdk -> rows.add(new SdkRow(sdk)));
        FRAMEWORKS.forEach(example -> rows.add(new FrameworkRow(example)));
        inAllRows(Row::before);

        node.begin();
        inAllRows(Row::during);
        double refusalsPerSecond = measureRefusals();

        node.end();
        node.curl().publishUntilAccepted(GROUP, "known", "after");
        node.curl().publishUntilAccepted(GROUP, "provider.properties", "greeting=After");
        inAllRows(Row::after);

        assertThat(failures).as("%s; the logs are in %s", column, folder).isEmpty();
        assertThat(refusalsPerSecond).as("refusals per second").isLessThan(REFUSALS_PER_SECOND_MAX);
    }

    /** Runs a step in parallel in all rows that have not failed yet. */
    private void inAllRows(ThrowingConsumer<Row> step) {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            rows.stream()
                    .filter(row -> !failures.containsKey(row.name()))
                    .forEach(row -> threads.execute(() -> run(step, row)));
        }
    }

    private void run(ThrowingConsumer<Row> step, Row row) {
        try {
            step.accept(row);
        } catch (Throwable failure) {
            System.out.println(trouble + " " + row.name() + ": " + failure);
            failures.put(row.name(), failure);
        }
    }

    /**
     * Returns how many requests per second the node refuses while the clients retry by themselves.
     */
    private double measureRefusals() {
        String refused = "(http|grpc)_server_requests_seconds_count.*=\"503\".*";
        long startNanos = System.nanoTime();
        double before = node.metric(refused);
        assertThat(before).as("refusals so far").isPositive();
        RealTime.pass(Duration.ofSeconds(5));
        double rate = (node.metric(refused) - before) * 1e9 / (System.nanoTime() - startNanos);
        System.out.printf("%s: %.0f refusals per second%n", trouble, rate);
        return rate;
    }

    /** An application that runs before the trouble begins, and makes new calls during it. */
    private final class SdkRow implements Row {
        private final ClientRelease sdk;
        private final String old;
        private final String added;
        private final String late;
        private final int port = FreePorts.forNode();
        private ClientProcess client;
        private boolean isRegistered;
        private boolean isSubscribed;

        SdkRow(ClientRelease sdk) {
            this.sdk = sdk;
            this.old = "old-" + sdk;
            this.added = "added-" + sdk;
            this.late = "late-" + sdk;
        }

        @Override
        public String name() {
            return sdk.title();
        }

        @Override
        public void before() throws IOException {

            client =
                    ClientProcess.start(
                            sdk, ClientWorkspace.at(node.address(), folder, sdk.name()));
            closing.push(client::kill);
            client.open();
            await().until(() -> read("known"), seen -> seen.equals("before"));
            client.call("register", instance(old));
            client.call("subscribe", "service", old);
            client.expectInstances(old, list -> !list.isEmpty());
        }

        @Override
        public void during() {
            // Python 3.2 does not use its snapshot when all nodes are dead either.
            boolean lacksSnapshot =
                    trouble == Trouble.CATCHING_UP && sdk == ClientRelease.PYTHON_3_2;
            assertThat(read("known"))
                    .as("a known configuration")
                    .isEqualTo(lacksSnapshot ? "error" : "before");
            assertThat(read("optional"))
                    .as("a missing configuration")
                    .isEqualTo(expectedForMissing());
            assertThat(succeeds("publish", "dataId", added, "content", "x"))
                    .as("published")
                    .isEqualTo(trouble == Trouble.OVERLOADED);
            isRegistered = succeeds("register", instance(added));
            assertThat(isRegistered).as("registered").isEqualTo(trouble != Trouble.OVERLOADED);
            isSubscribed = succeeds("subscribe", "service", late);
            client.call("listen", "dataId", "known");
            assertThat(client.call("query", "service", old).instances())
                    .as("known providers")
                    .hasSize(1);
        }

        private String expectedForMissing() {
            boolean isRefused = trouble == Trouble.NO_LEADER || trouble == Trouble.CATCHING_UP;
            return switch (sdk) {
                case NACOS_1_4, NACOS_2_5, NACOS_3_1, PYTHON_2_0 -> "nothing";
                default -> isRefused ? "error" : "nothing";
            };
        }

        @Override
        public void after() {
            // Only an application with an HTTP client must repeat a call that has failed.
            if (!isRegistered && !sdk.grpc()) {
                await().until(() -> succeeds("register", instance(added)));
            }
            if (!isSubscribed && !sdk.grpc()) {
                client.call("subscribe", "service", late);
            }
            await("the registration")
                    .until(() -> node.curl().instances(added), seen -> seen.contains("127.0.0.1"));
            await().until(() -> succeeds("register", instance(late)));
            client.expectInstances(late, list -> !list.isEmpty(), RECOVERY);
            client.expectContent("known", "after", RECOVERY);
            client.publish(added, "y");
            assertThat(client.drainInstances(old))
                    .as("lists of a living provider")
                    .noneMatch(List::isEmpty);
        }

        private String[] instance(String service) {
            return new String[] {
                "service", service, "ip", "127.0.0.1", "port", String.valueOf(port)
            };
        }

        private String read(String dataId) {
            DriverMessage reply = client.attempt("get", "dataId", dataId);
            return reply.need("ok").equals("true")
                    ? reply.find("content").orElse("nothing")
                    : "error";
        }

        private boolean succeeds(String verb, String... pairs) {
            DriverMessage reply = client.attempt(verb, pairs);
            return reply.need("ok").equals("true")
                    && reply.find("done").orElse("true").equals("true");
        }
    }

    /**
     * A provider and a consumer that start during the trouble. At an overloaded node they start
     * earlier, because both frameworks end their start after a refused registration.
     */
    private final class FrameworkRow implements Row {
        private final Example example;
        private ExampleProcess provider;
        private ExampleProcess consumer;

        FrameworkRow(Example example) {
            this.example = example;
        }

        @Override
        public String name() {
            return example.title();
        }

        @Override
        public void before() throws IOException {
            if (trouble == Trouble.OVERLOADED) {
                startBoth();
            }
        }

        @Override
        public void during() throws IOException {
            if (trouble != Trouble.OVERLOADED) {
                startBoth();
            }
            // A new application has no snapshot, so it uses its default if the node has no data.
            boolean isConfigured =
                    example == Example.SPRING_CLOUD && trouble != Trouble.CATCHING_UP;
            String answer = ExampleProcess.ANSWER + (isConfigured ? "Before" : "Hello");
            consumer.awaitCalls(3);
            assertThat(consumer.takeCalls()).allMatch(call -> call.contains(answer));
        }

        @Override
        public void after() throws IOException {
            assertThat(consumer.takeCalls())
                    .noneMatch(call -> call.contains(ExampleProcess.FAILURE));
            if (example == Example.SPRING_CLOUD) {
                consumer.awaitOutput(ExampleProcess.ANSWER + "After");
            } else {
                provider.close();
                startProvider();
                consumer.takeCalls();
                consumer.awaitOutput(ExampleProcess.ANSWER);
            }
        }

        private void startBoth() throws IOException {
            startProvider();
            consumer = start("consumer");
            consumer.awaitOutput(ExampleProcess.ANSWER);
            consumer.takeCalls();
        }

        private void startProvider() throws IOException {
            provider = start("provider");
            provider.awaitOutput("Started ProviderApplication");
        }

        private ExampleProcess start(String module) throws IOException {
            int port = FreePorts.forNode();
            List<String> properties =
                    List.of(
                            "NACOS_ADDRESS=" + node.address(),
                            "call.interval=500ms",
                            "spring.cloud.loadbalancer.cache.enabled=false",
                            "dubbo.protocol.port=" + port,
                            "dubbo.consumer.timeout=20000",
                            "dubbo.json-framework.prefer=fastjson2");
            Path home = folder.resolve(example + "-" + module + port);
            ExampleProcess application = new ExampleProcess(example, module, home, properties);
            closing.push(application::close);
            return application;
        }
    }
}
