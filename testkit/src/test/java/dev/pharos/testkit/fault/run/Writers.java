package dev.pharos.testkit.fault.run;

import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.golden.json.JsonReader;
import dev.pharos.testkit.golden.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Clients of one round, two at each node: one publishes new configurations, the other registers
 * persistent instances, which the replicated log orders with either store. Readers ask each node
 * for what was acknowledged a while ago.
 */
final class Writers {
    /** Age of a write from which no node may call it absent. */
    static final Duration KNOWN_AFTER = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration ANSWER = Duration.ofSeconds(15);

    private final FaultCluster cluster;
    private final String name;
    private final Loops loops = new Loops();
    private final ConcurrentNavigableMap<Long, String> configs = new ConcurrentSkipListMap<>();
    private final ConcurrentNavigableMap<Long, String> instances = new ConcurrentSkipListMap<>();
    private final Queue<Promise.Violation> absences = new ConcurrentLinkedQueue<>();

    private final Queue<Promise.Violation> failures = new ConcurrentLinkedQueue<>();
    private long faultNanos;

    /** Starts the clients; {@code name} is that of the round's group and service. */
    Writers(FaultCluster cluster, String name) {
        this.cluster = cluster;
        this.name = name;
        for (int i = 0; i < FaultCluster.SIZE; i++) {
            int place = i;
            loops.start(PAUSE, number -> publish(place, name + "-" + place + "-" + number));
            loops.start(PAUSE, number -> register(place, number + 1));
            loops.start(PAUSE.multipliedBy(2), _ -> readEarlier(cluster.node(place)));
        }
    }

    private void publish(int place, String dataId) {
        if (write(place, config(dataId) + "&content=" + dataId)) {
            record(configs, dataId);
        }
    }

    private void register(int place, int port) {
        String ip = "198.51.100." + (place + 1); // outside of the allowed networks, so never probed
        if (write(
                place,
                "/v1/ns/instance?ephemeral=false&serviceName="
                        + name
                        + "&ip="
                        + ip
                        + "&port="
                        + port)) {
            record(instances, ip + ":" + port);
        }
    }

    /** Sends a write once, and returns whether it was acknowledged. */
    private boolean write(int place, String target) {
        Http.Answer answer = cluster.http().send(cluster.node(place), "POST", target);
        if (!answer.isOk()) {
            failures.add(Promise.SLOW_NODES_WRITE.broken(Instant.now() + " " + answer));
        }
        return answer.isOk();
    }

    private static void record(ConcurrentNavigableMap<Long, String> acknowledged, String write) {
        long nanos = System.nanoTime();
        while (acknowledged.putIfAbsent(nanos, write) != null) {
            nanos++;
        }
    }

    private void readEarlier(NodeProcess node) {
        Map.Entry<Long, String> earlier =
                configs.floorEntry(System.nanoTime() - KNOWN_AFTER.toNanos());
        if (earlier != null
                && cluster.http().send(node, "GET", config(earlier.getValue())).status() == 404) {
            absences.add(
                    Promise.NO_FALSE_ABSENCE.broken(
                            Instant.now()
                                    + " "
                                    + node.address()
                                    + " answers 404 for "
                                    + earlier.getValue()));
        }
    }

    private String config(String dataId) {
        return "/v1/cs/configs?group=" + name + "&dataId=" + dataId;
    }

    /** Waits until both kinds of writes have been acknowledged once more. */
    void awaitProgress() {
        long since = System.nanoTime();
        await("writes go on")
                .pollInterval(Duration.ofMillis(20))
                .until(
                        () ->
                                configs.higherKey(since) != null
                                        && instances.higherKey(since) != null);
    }

    void stop() {
        loops.close();
    }

    int acknowledged() {
        return configs.size() + instances.size();
    }

    void beginFault() {
        faultNanos = System.nanoTime();
    }

    /**
     * Returns the longest time since the fault began in which no node acknowledged a write of one
     * of the two kinds.
     */
    Duration longestOutage() {
        return Duration.ofNanos(Math.max(longestGap(configs), longestGap(instances)));
    }

    private long longestGap(ConcurrentNavigableMap<Long, String> acknowledged) {
        List<Long> all = new ArrayList<>(List.of(faultNanos));
        all.addAll(acknowledged.tailMap(faultNanos).keySet());
        return IntStream.range(1, all.size())
                .mapToLong(i -> all.get(i) - all.get(i - 1))
                .max()
                .orElse(0);
    }

    List<Promise.Violation> falseAbsences() {
        return List.copyOf(absences);
    }

    List<Promise.Violation> failedWrites() {
        return List.copyOf(failures);
    }

    /**
     * Returns the acknowledged writes that a node or a member of the MySQL group lacks, except for
     * the excused configurations.
     */
    List<Promise.Violation> lost(Set<String> excused) {
        List<Promise.Violation> lost = new ArrayList<>();
        for (NodeProcess node : cluster.nodes()) {
            Set<String> found = new HashSet<>(excused);
            found.addAll(configsAt(node));
            cluster.http()
                    .instances(node, name, ANSWER)
                    .orElse(List.of())
                    .forEach(
                            one ->
                                    found.add(
                                            one.text("ip").orElseThrow()
                                                    + ":"
                                                    + one.number("port").orElseThrow()));
            Stream.concat(configs.values().stream(), instances.values().stream())
                    .filter(write -> !found.contains(write))
                    .forEach(
                            write ->
                                    lost.add(
                                            Promise.DURABLE.broken(
                                                    node.address()
                                                            + " lacks "
                                                            + write
                                                            + " of "
                                                            + name)));
        }
        for (MariaDb member : cluster.groupMembers()) {
            String query = "SELECT content FROM config_info WHERE group_id = '" + name + "'";
            Set<String> stored = new HashSet<>();
            member.rows("nacos", query).forEach(stored::addAll);
            configs.values().stream()
                    .filter(write -> !stored.contains(write))
                    .map(write -> "the MySQL server at port " + member.port() + " lacks " + write)
                    .forEach(text -> lost.add(Promise.DURABLE.broken(text)));
        }
        return lost;
    }

    /** Returns the contents of this round's configurations, which are their data ids. */
    private Set<String> configsAt(NodeProcess node) {
        Set<String> contents = new HashSet<>();
        for (int page = 1; ; page++) {
            Http.Answer answer =
                    cluster.http()
                            .send(
                                    node,
                                    "GET",
                                    "/v1/cs/configs?search=accurate&dataId=&pageSize=500&group="
                                            + name
                                            + "&pageNo="
                                            + page);
            List<JsonValue> items =
                    answer.isOk()
                            ? JsonReader.members(answer.body()).elements("pageItems")
                            : List.of();
            if (!contents.addAll(
                    items.stream()
                            .map(item -> ((JsonValue.Members) item).text("content").orElseThrow())
                            .toList())) {
                return contents;
            }
        }
    }
}
