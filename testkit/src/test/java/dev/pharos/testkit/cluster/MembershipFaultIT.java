package dev.pharos.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.client.ClientProcess;
import dev.pharos.testkit.client.ClientRelease;
import dev.pharos.testkit.client.ClientWorkspace;
import dev.pharos.testkit.cluster.Cli.Result;
import dev.pharos.testkit.cluster.NodeProcess.Site;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replaces a node, takes it back and drains one, with the commands of the manual. */
@Tag("all")
final class MembershipFaultIT {
    private static final Path FOLDER = Path.of("target", "membership").toAbsolutePath();
    private static final String READINESS = "/v1/console/health/readiness";
    private static final String[] CONFIG = {"dataId", "a", "group", "G", "content", "1"};

    private final int firstPort = FreePorts.forNodes(4);
    private final List<NodeProcess> nodes = new ArrayList<>();

    @AfterEach
    void close() {
        nodes.forEach(NodeProcess::close);
    }

    @Test
    void followsTheManual() throws IOException {
        Folders.emptied(FOLDER);
        for (int node = 0; node < 3; node++) {
            launch(node, 0, 1, 2);
        }
        nodes.forEach(NodeProcess::awaitReady);
        await().until(
                        () -> send(0, "POST", "/v1/cs/configs", CONFIG).statusCode(),
                        observed -> observed == 200);
        awaitServing(0, 1, 2);

        movesTheLeadFromAnyNode();
        keepsTheInstanceOfAClientWhileItsNodeIsReplaced();
        takesTheRemovedNodeBack();
        tellsANodeThatWasAwayOfItsRemoval();
        drainsOnlyWhileAnotherNodeCanServe();
    }

    private void movesTheLeadFromAnyNode() {
        for (int leader : new int[] {1, 0}) {
            // On a busy machine a new leader may step down at once, and refuse the next transfer.
            await().until(
                            () -> pharos(2, "cluster", "transfer-leader", address(leader)),
                            new Result(0, address(leader) + " is the leader")::equals);
        }
        Result unknown = pharos(2, "cluster", "transfer-leader", address(3));
        assertThat(unknown.status()).isOne();
        assertThat(unknown.text()).contains("expected: one of [" + address(0));
    }

    private void keepsTheInstanceOfAClientWhileItsNodeIsReplaced() throws IOException {
        String servers = address(0) + "," + address(1);
        try (ClientProcess client =
                        ClientProcess.start(
                                ClientRelease.NACOS_2_5,
                                ClientWorkspace.at(servers, FOLDER, "client"));
                ClientProcess subscriber =
                        ClientProcess.start(
                                ClientRelease.NACOS_2_5,
                                ClientWorkspace.at(address(2), FOLDER, "subscriber"))) {
            client.call("open", "what", "naming");
            client.call("register", "service", "moves", "ip", "127.0.0.9", "port", "80");
            subscriber.call("open", "what", "naming");
            subscriber.call("subscribe", "service", "moves");
            subscriber.expectInstances("moves", seen -> seen.size() == 1);
            send(1, "GET", "/v2/core/loader/reloadCurrent", "count", "0");
            await().until(
                            () -> send(0, "GET", "/v2/core/loader/current").body(),
                            observed -> observed.contains("connectionId"));

            replacesTheLeader();
            assertThat(subscriber.drainInstances("moves")).noneMatch(List::isEmpty);
            subscriber.assertFinds("moves", Set.of("127.0.0.9:80"));
        }
    }

    private void replacesTheLeader() throws IOException {
        Result check = pharos(1, "cluster", "check", write("edited", 1, 2, 3).toString());
        assertThat(check.status()).as(check.text()).isZero();
        assertThat(check.text())
                .containsPattern(address(0) + " +leaves")
                .containsPattern(address(3) + " +joins")
                .endsWith("afterwards: 3 members, of which durable writes need 2");
        assertThat(pharos(1, "cluster", "check", write("empty").toString()).status()).isEqualTo(1);

        for (int node = 0; node < 3; node++) {
            write("list" + node, 1, 2, 3);
        }
        String waits =
                address(0)
                        + " stays a member, because its replacement "
                        + address(3)
                        + " has not joined";
        await().until(() -> nodes.getFirst().output(), observed -> observed.contains(waits));
        launch(3, 1, 2, 3).awaitReady();
        awaitServing(3);
        awaitRemoved(0);
        await().until(
                        () -> send(0, "GET", "/v2/core/loader/current").body(),
                        observed -> !observed.contains("connectionId"));
        nodes.getFirst().kill();
        nodes.getFirst().restart();
        assertRemoved(0);
        assertThat(send(3, "POST", "/v1/cs/configs", CONFIG).statusCode()).isEqualTo(200);
    }

    private void takesTheRemovedNodeBack() throws IOException {
        write("list2", 0, 1, 2, 3);
        awaitServing(0);
        assertThat(send(0, "POST", "/v1/cs/configs", CONFIG).statusCode()).isEqualTo(200);
    }

    private void tellsANodeThatWasAwayOfItsRemoval() throws IOException {
        nodes.getFirst().stop();
        write("list0", 0, 1, 2, 3);
        write("list2", 1, 2, 3);
        for (int node = 1; node < 4; node++) {
            int asked = node;
            await().until(
                            () -> send(asked, "GET", "/v1/ns/raft/state").body(),
                            observed -> !observed.contains(address(0)));
        }
        nodes.getFirst().restart();
        awaitRemoved(0);
        nodes.getFirst().stop();
    }

    private void drainsOnlyWhileAnotherNodeCanServe() {
        assertThat(pharos(1, "drain").status()).isZero();
        assertThat(pharos(2, "status").text()).contains("node " + address(1) + " is drained");
        assertThat(send(1, "POST", "/v1/cs/configs", CONFIG).statusCode()).isEqualTo(200);
        assertThat(pharos(1, "drain", "--undo").status()).isZero();
        awaitServing(1);

        nodes.get(3).stop();
        Result unsafe = pharos(1, "drain");
        assertThat(unsafe.status()).isEqualTo(1);
        assertThat(unsafe.text()).contains("1 of 3 members are healthy");
        Result refused = pharos(2, "drain");
        assertThat(refused.status()).isEqualTo(2);
        assertThat(refused.text()).contains("no other node can serve");

        nodes.get(2).stop();
        await().until(() -> send(1, "GET", READINESS).statusCode(), observed -> observed == 200);
    }

    private void awaitRemoved(int node) {
        await().until(
                        () -> send(node, "GET", READINESS).body(),
                        observed -> observed.contains("was removed"));
        assertRemoved(node);
    }

    private void assertRemoved(int node) {
        String cause = "node " + address(node) + " was removed from the cluster";
        String[] instance = {"serviceName", "s", "ip", "127.0.0.1", "port", "80"};
        assertThat(
                        List.of(
                                send(node, "GET", READINESS),
                                send(node, "GET", "/v1/cs/configs", CONFIG),
                                send(node, "POST", "/v1/cs/configs", CONFIG),
                                send(node, "POST", "/v1/ns/instance", instance),
                                send(node, "GET", "/v1/ns/instance/list", instance)))
                .allSatisfy(
                        response -> {
                            assertThat(response.statusCode()).isEqualTo(503);
                            assertThat(response.body()).contains(cause, "add " + address(node));
                        });
        assertThat(send(node, "GET", "/actuator/health").body()).contains(cause);
        assertThat(pharos(node, "status").text()).contains("not ready", cause);
        await().until(() -> nodes.get(node).output(), observed -> observed.contains(cause));
    }

    private void awaitServing(int... all) {
        for (int node : all) {
            try (Curl curl = new Curl(address(node))) {
                await().untilAsserted(
                                () -> {
                                    curl.assertTakesPart();
                                    assertThat(curl.send("GET", READINESS).statusCode())
                                            .isEqualTo(200);
                                    assertThat(curl.send("GET", "/v1/cs/configs", CONFIG).body())
                                            .isEqualTo("1");
                                });
            }
        }
    }

    private NodeProcess launch(int node, int... listed) throws IOException {
        List<String> options =
                List.of(
                        "--set",
                        "nacos.standalone=false",
                        "--set",
                        "pharos.cluster.file=" + write("list" + node, listed));
        Site site = Site.loopback(firstPort + node);
        nodes.add(
                NodeProcess.launch(
                        ServerBuild.current(), FOLDER.resolve("node" + node), site, options));
        return nodes.getLast();
    }

    private Path write(String file, int... listed) throws IOException {
        return Files.write(
                FOLDER.resolve(file), IntStream.of(listed).mapToObj(this::address).toList());
    }

    private String address(int node) {
        return "127.0.0.1:" + (firstPort + node);
    }

    private HttpResponse<String> send(int node, String method, String path, String... parameters) {
        try (Curl curl = new Curl(address(node))) {
            return curl.send(method, path, parameters);
        }
    }

    private Result pharos(int node, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--data", nodes.get(node).folder().resolve("data").toString()));
        return Cli.run(all.toArray(String[]::new));
    }
}
