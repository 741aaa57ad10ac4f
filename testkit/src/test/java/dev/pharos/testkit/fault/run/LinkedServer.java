package dev.pharos.testkit.fault.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.OperatorLogin;
import dev.pharos.testkit.golden.json.JsonValue;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A standalone Pharos to which the cluster is linked. It suffers no faults. The cluster copies its
 * instances and configurations, and it gets copies of the instances of the run's other clients.
 */
final class LinkedServer {
    private static final String LINK = "/v3/admin/ops/link";
    private static final String IMPORTED = "linked";

    private static final List<String> EXPORTED =
            List.of(Registrations.STEADY, Subscription.STAYING, Subscription.MOVING);

    private static final String IP = "127.0.4.1";
    private static final int PORTS = 6;
    private static final int CONFIGS = 4;
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration ANSWER = Duration.ofSeconds(2);

    /** Metadata that lets an instance live for an hour without heartbeats. */
    private static final String LONG_LIFE =
            URLEncoder.encode(
                    "{\"preserved.heart.beat.timeout\":\"3600000\","
                            + "\"preserved.ip.delete.timeout\":\"3600000\"}",
                    StandardCharsets.UTF_8);

    private final FaultCluster cluster;
    private final NodeProcess server;
    private final Map<Integer, Integer> weightsByPort = new TreeMap<>();
    private final Map<Integer, String> contents = new TreeMap<>();
    private int changes;

    LinkedServer(FaultCluster cluster) {
        this.cluster = cluster;
        this.server = cluster.startStandalone();
        // This configuration stays, so the link never takes removals for a loss of all data.
        publish(CONFIGS);
        String add =
                LINK
                        + "?name=other&to="
                        + server.address()
                        + "&"
                        + OperatorLogin.parametersFor(server.address())
                        + "&services="
                        + IMPORTED
                        + ","
                        + String.join(",", EXPORTED);
        Http.Answer added = cluster.http().send(cluster.node(0), "POST", add);
        assertThat(added.isOk()).as(added.body()).isTrue();
    }

    /** Changes instances and configurations on this server until the result is closed. */
    Loops startChanges(long seed) {
        Random random = new Random(seed);
        Loops loops = new Loops();
        loops.start(
                PAUSE,
                _ -> {
                    changeInstance(1 + random.nextInt(PORTS), random.nextInt(3) == 0);
                    changeConfig(random.nextInt(CONFIGS), random.nextInt(4) == 0);
                });
        return loops;
    }

    private void changeInstance(int port, boolean removes) {
        String instance = "/v1/ns/instance?serviceName=" + IMPORTED + "&ip=" + IP + "&port=" + port;
        if (removes) {
            send("DELETE", instance);
            weightsByPort.remove(port);
        } else {
            int weight = 1 + changes++ % 1_000;
            send("POST", instance + "&weight=" + weight + "&metadata=" + LONG_LIFE);
            weightsByPort.put(port, weight);
        }
    }

    private void changeConfig(int number, boolean removes) {
        if (removes) {
            send("DELETE", config(number));
            contents.remove(number);
        } else {
            publish(number);
        }
    }

    private void publish(int number) {
        String content = "v" + changes++;
        send("POST", config(number) + "&content=" + content);
        contents.put(number, content);
    }

    private static String config(int number) {
        return "/v1/cs/configs?group=linked&dataId=linked-" + number;
    }

    private void send(String method, String target) {
        Http.Answer answer = cluster.http().send(server, method, target);
        assertThat(answer.isOk()).as("%s %s: %s", method, target, answer).isTrue();
    }

    /**
     * Resolves the conflicts that can remain after the database has gone back in time. The link
     * does not recognize a copy that it has replaced with an unknown outcome, or a lost copy that
     * it had deleted before.
     */
    void repairRewind() {
        IntStream.range(0, CONFIGS)
                .filter(number -> !contents.containsKey(number))
                .forEach(number -> cluster.http().send(cluster.node(0), "DELETE", config(number)));
        cluster.http()
                .send(cluster.node(0), "POST", LINK + "/overwrite?name=other&configurations=*");
    }

    /** Returns all that differs between the two sides, and the problems that the link reports. */
    List<Promise.Violation> disagreements() {
        List<Promise.Violation> found = new ArrayList<>();
        List<String> originals =
                weightsByPort.entrySet().stream()
                        .map(one -> IP + ":" + one.getKey() + " weight " + one.getValue())
                        .toList();
        compare(found, server, IMPORTED, originals, instances(server, IMPORTED));
        for (NodeProcess node : cluster.nodes()) {
            compare(found, node, IMPORTED, copies(originals, "other"), instances(node, IMPORTED));
            for (String service : EXPORTED) {
                compare(
                        found,
                        server,
                        service + " of " + node.address(),
                        copies(instances(node, service), "pharos"),
                        instances(server, service));
            }
            for (int number = 0; number <= CONFIGS; number++) {
                Http.Answer read = cluster.http().send(node, "GET", config(number));
                compare(
                        found,
                        node,
                        "linked-" + number,
                        contents.getOrDefault(number, "nothing"),
                        read.status() == 404 ? "nothing" : read.body());
            }
            String status = cluster.http().send(node, "GET", LINK).body();
            if (!status.contains("\"state\":\"in-sync\"")) {
                // The status goes on with all configurations that only the cluster has.
                String start = status.replaceFirst("\\{\"code\":\"only-here\".*", "");
                found.add(
                        Promise.LINKED_SIDES_AGREE.broken(
                                node.address() + " has the status " + start));
            }
        }
        return found;
    }

    private static <T> void compare(
            List<Promise.Violation> found, NodeProcess node, String item, T expected, T actual) {
        if (!actual.equals(expected)) {
            found.add(
                    Promise.LINKED_SIDES_AGREE.broken(
                            node.address()
                                    + " has "
                                    + actual
                                    + " for "
                                    + item
                                    + ", not "
                                    + expected));
        }
    }

    private static List<String> copies(List<String> originals, String origin) {
        return originals.stream().map(one -> one + " from " + origin).toList();
    }

    private List<String> instances(NodeProcess node, String service) {
        return cluster.http()
                .instances(node, service, ANSWER)
                .map(all -> all.stream().map(LinkedServer::describe).sorted().toList())
                .orElse(List.of("no answer"));
    }

    private static String describe(JsonValue.Members instance) {
        return instance.text("ip").orElseThrow()
                + ":"
                + instance.number("port").orElseThrow()
                + " weight "
                + instance.number("weight").orElseThrow().intValue()
                + (instance.isTrue("healthy") ? "" : " unhealthy")
                + instance.find("metadata")
                        .flatMap(all -> ((JsonValue.Members) all).text("sourceClusterId"))
                        .map(origin -> " from " + origin)
                        .orElse("");
    }
}
