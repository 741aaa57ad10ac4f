package dev.pharos.testkit.fault.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.machine.RealTime;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/**
 * HTTP clients with heartbeats, which take the next node when one does not answer, and readers of
 * their service at each node.
 */
final class Registrations implements AutoCloseable {
    static final String STEADY = "steady";
    private static final List<String> IPS =
            IntStream.rangeClosed(1, 6).mapToObj(i -> "127.0.2." + i).toList();
    private static final Duration BEAT = Duration.ofSeconds(5);
    private static final Duration ANSWER = Duration.ofSeconds(2);

    private final FaultCluster cluster;
    private final ListJudge judge;
    private final Loops loops = new Loops();

    Registrations(FaultCluster cluster, ListJudge judge) {
        this.cluster = cluster;
        this.judge = judge;

        register(STEADY);
        IPS.forEach(ip -> judge.expect(STEADY, ip + ":80", Instant.now()));
        for (int i = 0; i < IPS.size(); i++) {
            int first = i;
            loops.start(BEAT, number -> beat(first + number, IPS.get(first)));
        }
        cluster.nodes().forEach(node -> loops.start(Duration.ofMillis(200), _ -> read(node)));
    }

    /** Registers instances, and waits until all nodes list them. */
    void register(String service) {
        for (int i = 0; i < IPS.size(); i++) {
            sendUntilAnswered(i, "POST", instance("", service, IPS.get(i)));
        }
        for (NodeProcess node : cluster.nodes()) {
            await("registered")
                    .pollDelay(Duration.ZERO)
                    .untilAsserted(
                            () ->
                                    assertThat(
                                                    cluster.http()
                                                            .instances(node, service, ANSWER)
                                                            .orElse(List.of())
                                                            .size())
                                            .isEqualTo(IPS.size()));
        }
    }

    /** Deregisters the instances one by one, at different nodes. */
    void deregister(String service) {
        for (int i = 0; i < IPS.size(); i++) {
            RealTime.pass(Duration.ofMillis(300));
            sendUntilAnswered(i, "DELETE", instance("", service, IPS.get(i)));
        }
    }

    private void beat(int first, String ip) {
        String beat =
                "{\"ip\":\"%s\",\"port\":80,\"serviceName\":\"DEFAULT_GROUP@@%s\"}"
                        .formatted(ip, STEADY);
        sendToAny(
                first,
                "PUT",
                instance("/beat", STEADY, ip)
                        + "&beat="
                        + URLEncoder.encode(beat, StandardCharsets.UTF_8));
    }

    private static String instance(String path, String service, String ip) {
        return "/v1/ns/instance" + path + "?serviceName=" + service + "&ip=" + ip + "&port=80";
    }

    private void sendUntilAnswered(int first, String method, String target) {
        // No node answers during some faults, and the longest fault lasts 70 seconds.
        await(target)
                .atMost(Duration.ofSeconds(70).plusMinutes(1))
                .pollDelay(Duration.ZERO)
                .until(() -> sendToAny(first, method, target));
    }

    private boolean sendToAny(int first, String method, String target) {
        return IntStream.range(first, first + FaultCluster.SIZE)
                .anyMatch(
                        i ->
                                cluster.http()
                                        .send(
                                                cluster.node(i % FaultCluster.SIZE),
                                                method,
                                                target,
                                                ANSWER)
                                        .isOk());
    }

    private void read(NodeProcess node) {
        Instant time = Instant.now();
        cluster.http()
                .healthyAddresses(node, STEADY, ANSWER)
                .ifPresent(listed -> judge.checkLiving(node.address(), STEADY, listed, time));
    }

    /** Returns the nodes that do not show the service empty. */
    List<Promise.Violation> remaining(String service) {
        return cluster.nodes().stream()
                .filter(
                        node ->
                                cluster.http()
                                        .instances(node, service, ANSWER)
                                        .filter(List::isEmpty)
                                        .isEmpty())
                .map(
                        node ->
                                Promise.DEREGISTERED_INSTANCES_GO.broken(
                                        node.address() + " lists instances of " + service))
                .toList();
    }

    @Override
    public void close() {
        loops.close();
    }
}
