package dev.pharos.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.golden.json.JsonReader;
import dev.pharos.testkit.golden.json.JsonValue;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Runs three nodes whose clocks differ by ten minutes each, and tests that nothing depends on the
 * clocks.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("all")
final class ClocksFaultIT {
    private static final Duration APART = Duration.ofMinutes(10);
    private static final Duration WATCHED = Duration.ofSeconds(20);

    /** Lets an instance without heartbeats become unhealthy after a minute, and removes it then. */
    private static final String TIMEOUTS =
            "preserved.heart.beat.timeout=60000,preserved.ip.delete.timeout=60000";

    /** The timeouts, the time as an unconfirmed instance, and a margin. */
    private static final Duration REMOVED = Duration.ofMinutes(2);

    private static final Path FOLDER = Path.of("target", "clocks");

    private final List<Curl> curls = new ArrayList<>();
    private NodeCluster cluster;

    @BeforeAll
    void open() {
        cluster =
                NodeCluster.startWith(
                        List.of(
                                ShiftedClock.flags(APART, FOLDER.resolve("ahead")),
                                List.of(),
                                ShiftedClock.flags(APART.negated(), FOLDER.resolve("behind"))),
                        FOLDER,
                        // The clients of several tests fall silent together, so their instances
                        // become unconfirmed.
                        "--set=pharos.registry.unconfirmed-max=10s");
        cluster.nodes().forEach(node -> curls.add(new Curl(node.address())));
    }

    @AfterAll
    void close() {
        curls.forEach(Curl::close);
        cluster.close();
    }

    /** Without this the other tests would prove nothing. */
    @Test
    void startsNodesWithDifferentClocks() {
        long ahead = millis(0);
        long behind = millis(2);
        assertThat(Duration.ofMillis(ahead - millis(1))).isBetween(APART.dividedBy(2), APART);
        assertThat(Duration.ofMillis(millis(1) - behind)).isGreaterThan(APART.minusSeconds(5));
    }

    @Test
    void removesAndRegistersAgainThroughAnyNode() {
        for (int from = 0; from < 3; from++) {
            for (int to = 0; to < 3; to++) {
                String service = "removed" + from + to;
                curls.get(from).ask("POST", "/v1/ns/instance", instance(service));
                awaitEverywhere(service, Set.of("20.18.4.1"));
                curls.get(to).ask("DELETE", "/v1/ns/instance", instance(service));
                awaitEverywhere(service, Set.of());
                curls.get(from).ask("POST", "/v1/ns/instance", instance(service));
                awaitEverywhere(service, Set.of("20.18.4.1"));
            }
        }
    }

    /** A client that has changed nodes ignores a list that seems older than its own. */
    @Test
    void keepsTimestampsOfListsMonotonicAcrossNodes() {
        curls.get(0).ask("POST", "/v1/ns/instance", instance("moving"));
        awaitEverywhere("moving", Set.of("20.18.4.1"));
        long first = listedAt(0, "moving");
        curls.get(2).ask("DELETE", "/v1/ns/instance", instance("moving"));
        awaitEverywhere("moving", Set.of());
        for (int node = 0; node < 3; node++) {
            assertThat(listedAt(node, "moving")).isGreaterThanOrEqualTo(first);
        }
    }

    private long listedAt(int node, String service) {
        String list = curls.get(node).ask("GET", "/v1/ns/instance/list", "serviceName", service);
        return JsonReader.members(list).number("lastRefTime").orElseThrow().longValue();
    }

    @Test
    void removesInstancesWithoutHeartbeatsInTime() {
        for (int node = 0; node < 3; node++) {
            List<String> silent = new ArrayList<>(List.of(instance("silent" + node)));
            silent.addAll(List.of("metadata", TIMEOUTS));
            curls.get(node).ask("POST", "/v1/ns/instance", silent.toArray(String[]::new));
        }
        List<InstanceMonitor> monitors =
                IntStream.range(0, 3).mapToObj(this::monitorSilentInstance).toList();
        // Shorter than the timeout, since part of that has passed already.
        await().during(Duration.ofSeconds(5))
                .untilAsserted(
                        () -> assertThat(monitors).flatMap(InstanceMonitor::flaws).isEmpty());
        monitors.forEach(InstanceMonitor::close);
        for (int node = 0; node < 3; node++) {
            String service = "silent" + node;
            for (Curl curl : curls) {
                await().atMost(REMOVED)
                        .until(() -> curl.instances(service), list -> !list.contains("20.18.4.1"));
            }
        }
    }

    private InstanceMonitor monitorSilentInstance(int node) {
        awaitEverywhere("silent" + node, Set.of("20.18.4.1"));
        return new InstanceMonitor(cluster.nodes(), "silent" + node, Set.of("20.18.4.1"));
    }

    /** The last publish wins on every node, and the history has the same order everywhere. */
    @Test
    void ordersPublishesByTheLogInsteadOfByTheClocks() {
        curls.get(0).publishUntilAccepted("g", "order", "by the node ahead");
        curls.get(2).publishUntilAccepted("g", "order", "by the node behind");
        awaitAtAll(
                curl ->
                        assertThat(curl.tryRead("g", "order").body())
                                .isEqualTo("by the node behind"));
        curls.get(1).publishUntilAccepted("g", "order", "by the node between");
        awaitAtAll(
                curl ->
                        assertThat(curl.tryRead("g", "order").body())
                                .isEqualTo("by the node between"));
        awaitAtAll(curl -> assertThat(history(curl, "order")).hasSize(3));
        List<String> history = history(curls.getFirst(), "order");
        assertThat(history.getLast()).startsWith("I");
        assertThat(curls).allSatisfy(curl -> assertThat(history(curl, "order")).isEqualTo(history));
    }

    @Test
    void datesAChangeByTheMedianOfTheClocks() {
        await().untilAsserted(
                        () -> {
                            for (Curl curl : curls) {
                                Instant before = Instant.now();
                                curl.publishUntilAccepted("g", "dated", "at " + before);
                                long millis =
                                        JsonReader.members(curl.read("g", "dated", "show", "all"))
                                                .number("modifyTime")
                                                .orElseThrow()
                                                .longValue();
                                assertThat(Instant.ofEpochMilli(millis))
                                        .isBetween(
                                                before.minusSeconds(5),
                                                Instant.now().plusSeconds(5));
                            }
                        });
    }

    /** The node whose clock is ahead is killed; in long runs each node in turn. */
    @Test
    void survivesTheDeathOfANodeDuringHeartbeatsAndWrites() throws Exception {
        List<String> ips = IntStream.range(0, 20).mapToObj(i -> "20.18.3." + i).toList();
        try (RoundRobin proxy = new RoundRobin(cluster.nodes());
                HeartbeatClients beats = new HeartbeatClients(proxy.address(), "beating", ips)) {
            awaitEverywhere("beating", new TreeSet<>(ips));
            for (NodeProcess victim : cluster.nodes().subList(0, Repetitions.of(1, 3))) {
                List<NodeProcess> others =
                        cluster.nodes().stream().filter(node -> node != victim).toList();
                try (InstanceMonitor monitor =
                        new InstanceMonitor(others, "beating", new TreeSet<>(ips))) {
                    victim.kill();
                    cluster.awaitLeader();
                    String content = "after the death of " + victim.address();
                    int other = cluster.nodes().indexOf(others.getFirst());
                    curls.get(other).publishUntilAccepted("g", "failover", content);
                    await().during(WATCHED)
                            .untilAsserted(() -> assertThat(monitor.flaws()).isEmpty());
                    victim.restart();
                    awaitAtAll(
                            curl ->
                                    assertThat(curl.tryRead("g", "failover").body())
                                            .isEqualTo(content));
                    awaitEverywhere("beating", new TreeSet<>(ips));
                }
            }
            assertThat(beats.refused()).isEmpty();
        }
    }

    private static String[] instance(String service) {
        return new String[] {"serviceName", service, "ip", "20.18.4.1", "port", "8080"};
    }

    /** Returns the history, newest first: the operation and its number. */
    private static List<String> history(Curl curl, String dataId) {
        String page =
                curl.ask(
                        "GET",
                        "/v1/cs/history",
                        "search",
                        "accurate",
                        "group",
                        "g",
                        "dataId",
                        dataId);
        return JsonReader.members(page).elements("pageItems").stream()
                .map(JsonValue.Members.class::cast)
                .map(row -> row.text("opType").orElseThrow() + row.find("id").orElseThrow())
                .toList();
    }

    /** Returns the time that the clock of a node shows. */
    private long millis(int node) {
        String servers = curls.get(node).ask("GET", "/v1/ns/operator/servers");
        return JsonReader.members(servers).elements("servers").stream()
                .map(JsonValue.Members.class::cast)
                .map(server -> server.number("lastRefTime").orElseThrow())
                .mapToLong(Number::longValue)
                .max()
                .orElseThrow();
    }

    private void awaitEverywhere(String service, Set<String> ips) {
        awaitAtAll(
                curl ->
                        assertThat(InstanceMonitor.healthy(curl.instances(service)))
                                .isEqualTo(ips));
    }

    private void awaitAtAll(Consumer<Curl> check) {
        await().untilAsserted(() -> assertThat(curls).allSatisfy(check));
    }
}
