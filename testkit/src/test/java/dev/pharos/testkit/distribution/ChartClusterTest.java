package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.client.GrpcTestClient;
import dev.pharos.testkit.distribution.PlainContainer.Place;
import dev.pharos.testkit.distribution.UnpackedDistribution.ProcessResult;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The life of three pods of the Helm chart, as plain processes with the rendered variables,
 * arguments, files, probes and hook. Prometheus scrapes the same nodes, which saves three starts.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("all")
final class ChartClusterTest {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration PUSH_MAX = Duration.ofSeconds(20);

    private final Path folder = Folders.emptied(Path.of("target", "chart").toAbsolutePath());
    private final List<PlainContainer> pods = new ArrayList<>();
    private RenderedChart chart;
    private HostsFile hosts;

    @BeforeAll
    void startBeforeTheNamesResolve() throws Exception {
        chart =
                RenderedChart.with(
                        "port=" + FreePorts.forNode(),
                        "drainSeconds=500", // for a busy machine
                        "minReadySeconds=1",
                        "settings.nacos\\.prometheus\\.metrics\\.enabled=true");
        hosts = new HostsFile(folder);
        for (UnpackedDistribution home : ThreeUnpackedNodes.unpack(folder)) {
            int ordinal = pods.size();
            pods.add(
                    chart.start(home.folder(), chart.place(ordinal, "127.0.7.1" + ordinal, hosts)));
        }
        for (PlainContainer pod : pods) {
            awaitProbe("livenessProbe", pod);
        }
    }

    @AfterAll
    void kill() {
        pods.forEach(PlainContainer::close);
    }

    @Test
    @Order(1)
    void foundsAClusterOnceTheNamesResolve() throws Exception {
        for (PlainContainer pod : pods) {
            assertThat(chart.passes("startupProbe", pod)).as("stops an upgrade").isFalse();
        }
        for (PlainContainer pod : pods) {
            pod.place().publish();
        }
        for (PlainContainer pod : pods) {
            pod.awaitMember();
            awaitProbe("startupProbe", pod);
            awaitProbe("readinessProbe", pod);
            await().untilAsserted(
                            () ->
                                    assertThat(pod.health())
                                            .doesNotContain(
                                                    "entry-",
                                                    "not-founded",
                                                    "node-not-listed",
                                                    "peer-port-open"));
        }
        PlainContainer first = pods.getFirst();
        awaitPublished(first, "before");
        assertThat(pods.getLast().read("kept")).isEqualTo("before");
        assertThat(first.curl().ask("GET", "/prometheus")).as("with the setting").isEqualTo("[]");
        assertThat(first.home().resolve("data/logs/nacos-cluster.log")).isNotEmptyFile();
    }

    @Test
    @Order(2)
    void showsThePasswordOnlyToTheCommandOfTheNotes() throws Exception {
        await().until(() -> outputs(), seen -> seen.contains("pharos user reset nacos"));
        assertThat(outputs()).doesNotContain(", password ");

        ProcessResult reset =
                await().until(
                                () ->
                                        pods.getFirst()
                                                .exec(
                                                        List.of(
                                                                "pharos", "user", "reset", "nacos",
                                                                "--json")),
                                result -> result.status() == 0);

        String[] login = {
            "username", "nacos", "password", Document.of(reset.line()).text("password")
        };
        pods.getLast().read("kept"); // waits until that node has the change
        assertThat(pods.getLast().curl().ask("POST", "/v3/auth/user/login", login))
                .contains("\"globalAdmin\":true");
    }

    private String outputs() throws IOException {
        StringBuilder all = new StringBuilder();
        for (PlainContainer pod : pods) {
            all.append(pod.output());
        }
        return all.toString();
    }

    @Test
    @Order(3)
    void everyQueryOfTheBoardHasData() throws Exception {
        Document board = Document.read(Prometheus.SHIPPED.resolve("grafana.json"));
        Set<String> empty = new TreeSet<>();
        for (Document panel : board.items("panels")) {
            panel.items("targets").forEach(target -> empty.add(withValues(target.text("expr"))));
        }
        assertThat(empty).hasSizeGreaterThan(20);
        for (Document variable : board.items("templating", "list")) {
            if (variable.text("type").equals("query")) {
                empty.add(
                        withValues(variable.text("query"))
                                .replaceFirst(
                                        "label_values\\((.*), (\\w+)\\)", "count by ($2) ($1)"));
            }
        }
        empty.add("pharos_findings{code=\"cipher-in-clear\"}");
        PlainContainer pod = pods.getFirst();
        pod.publish("cipher-a", "raises a finding");
        AtomicInteger round = new AtomicInteger();

        try (Prometheus prometheus = scrape("board", pods)) {
            await().pollInterval(POLL)
                    .ignoreExceptions()
                    .untilAsserted(
                            () -> {
                                useAsClient(pod, round.incrementAndGet());
                                for (String query : List.copyOf(empty)) {
                                    if (prometheus.hasData(query)) {
                                        empty.remove(query);
                                    }
                                }
                                assertThat(empty).as("queries without data").isEmpty();
                            });
            // A busy machine may raise others, such as a slow disk.
            await().pollInterval(POLL)
                    .untilAsserted(
                            () ->
                                    assertThat(raised(prometheus))
                                            .contains("PharosFinding")
                                            .doesNotContain(
                                                    "PharosDown",
                                                    "PharosNoLeader",
                                                    "PharosWritesRefused",
                                                    "PharosNodeDown",
                                                    "PharosMemoryNearlyFull",
                                                    "PharosCertificate"));
        }
    }

    private static String withValues(String query) {
        return query.replace("$job", "pharos")
                .replace("$instance", ".*")
                .replace("$__rate_interval", "5m");
    }

    /**
     * Fails: when a node on a busy machine sends its clients away; the next round connects anew.
     */
    private static void useAsClient(PlainContainer pod, int round) {
        Place place = pod.place();
        try (GrpcTestClient client =
                GrpcTestClient.open(place.ip(), place.port() + 1000, "127.0.0.1")) {
            client.ask(
                    "SubscribeServiceRequest", "{\"serviceName\":\"orders\",\"subscribe\":true}");
            pod.curl()
                    .ask(
                            "POST",
                            "/v1/ns/instance",
                            "serviceName",
                            "orders",
                            "ip",
                            "127.0.0.1",
                            "port",
                            String.valueOf(round));
            pod.publish("changing", "round " + round);
            await().atMost(PUSH_MAX).until(() -> client.pushed(), seen -> !seen.isEmpty());
        }
    }

    private Prometheus scrape(String name, List<PlainContainer> nodes) throws IOException {
        return new Prometheus(
                Files.createDirectory(folder.resolve(name)),
                nodes.stream().map(pod -> pod.place().address()).toList());
    }

    /** Returns the alerts whose condition holds, however briefly. */
    private static Set<String> raised(Prometheus prometheus) throws Exception {
        Set<String> raised = new TreeSet<>();
        for (Map.Entry<String, String> alert : Prometheus.alerts().entrySet()) {
            if (prometheus.hasData(alert.getValue())) {
                raised.add(alert.getKey());
            }
        }
        return raised;
    }

    @Test
    @Order(4)
    void replacesAPodUnderANewAddress() throws Exception {
        PlainContainer stays = pods.getFirst();
        PlainContainer old = pods.getLast();
        // On a busy machine the others may be in trouble for a moment, and the drain is refused.
        await().untilAsserted(
                        () ->
                                assertThat(chart.preStop(old).text())
                                        .contains("the node can be stopped"));
        await().until(() -> !chart.passes("readinessProbe", old));
        assertThat(chart.passes("livenessProbe", old)).isTrue();
        assertThat(old.stop()).isZero();
        old.close();
        hosts.remove(old.place().name());
        await().until(() -> stays.health(), seen -> seen.contains("entry-unresolved"));
        awaitPublished(stays, "meanwhile");

        PlainContainer next = chart.start(old.home(), chart.place(2, "127.0.7.22", hosts));
        pods.set(2, next);
        awaitProbe("livenessProbe", next);
        next.place().publish();
        next.awaitMember();
        awaitProbe("startupProbe", next);
        awaitProbe("readinessProbe", next);
        assertThat(next.read("kept")).isEqualTo("meanwhile");
        pods.get(1).close(); // a majority now needs the new pod
        awaitPublished(stays, "after");
        assertThat(next.read("kept")).isEqualTo("after");
    }

    @Test
    @Order(5)
    void anUpgradeWaitsForAPodThatIsDown() throws Exception {
        PlainContainer down = pods.get(1);
        PlainContainer upgraded = pods.getLast();
        RenderedChart hasty = RenderedChart.with("drainSeconds=1", "minReadySeconds=0");
        await().until(() -> upgraded.health(), seen -> seen.contains("entry-refused"));

        FutureTask<ProcessResult> hook = new FutureTask<>(() -> hasty.preStop(upgraded));
        Thread.ofVirtual().start(hook);

        await().until(() -> !chart.passes("readinessProbe", upgraded));
        await().during(Duration.ofSeconds(10)).failFast(hook::isDone).until(() -> !hook.isDone());
        awaitPublished(pods.getFirst(), "while the hook waits");
        pods.set(1, chart.start(down.home(), down.place()));
        assertThat(hook.get().text())
                .contains("the majority needs this node", "does not need to wait");
    }

    @Test
    @Order(6)
    void theLastPodStaysAliveAndReady() throws Exception {
        pods.subList(1, 3).forEach(PlainContainer::close);
        PlainContainer last = pods.getFirst();
        await().until(() -> last.health(), seen -> seen.contains("no-majority"));

        assertThat(chart.passes("livenessProbe", last)).isTrue();
        awaitProbe("readinessProbe", last);
    }

    @Test
    @Order(7)
    void aLostMajorityRaisesItsAlerts() throws Exception {
        try (Prometheus prometheus = scrape("alerts", pods)) {
            await().pollInterval(POLL)
                    .untilAsserted(
                            () ->
                                    assertThat(raised(prometheus))
                                            .contains(
                                                    "PharosNoLeader",
                                                    "PharosWritesRefused",
                                                    "PharosNodeDown")
                                            .doesNotContain("PharosDown"));
        }
    }

    @Test
    @Order(8)
    void theLastPodStopsWithoutWaiting() throws Exception {
        ProcessResult hook = chart.preStop(pods.getFirst());

        assertThat(hook.status()).as("not that of timeout").isZero();
        assertThat(hook.text()).contains("no other node");
        assertThat(pods.getFirst().stop()).isZero();
    }

    /** An election may refuse a write, also without a fault on a busy machine. */
    private static void awaitPublished(PlainContainer pod, String content) {
        await().untilAsserted(() -> assertThat(pod.publish("kept", content)).isEqualTo("true"));
    }

    private void awaitProbe(String probe, PlainContainer pod) {
        await(probe)
                .pollInterval(Duration.ofMillis(300))
                .failFast(pod::requireRunning)
                .until(() -> chart.passes(probe, pod));
    }
}
