package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.distribution.PlainContainer.Place;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The image with the variables and probes of Nacos' Helm chart and Compose files. */
final class NacosManifestsTest {
    private static final List<String> PROBES =
            List.of("/v3/console/health/readiness", "/v3/console/health/liveness");

    private final List<PlainContainer> containers = new ArrayList<>();
    private final int port = FreePorts.forNode();

    @AfterEach
    void kill() {
        containers.forEach(PlainContainer::close);
    }

    private PlainContainer start(Path home, HostsFile hosts, String ip, Map<String, String> more)
            throws IOException {
        Map<String, String> variables = new HashMap<>(more);
        variables.put("NACOS_SERVER_PORT", String.valueOf(port));
        variables.put("NACOS_APPLICATION_PORT", String.valueOf(port));
        variables.put("PREFER_HOST_MODE", "hostname");
        variables.put("EMBEDDED_STORAGE", "embedded");
        List.of("TOKEN", "IDENTITY_KEY", "IDENTITY_VALUE")
                .forEach(name -> variables.put("NACOS_AUTH_" + name, "nil"));
        containers.add(
                new PlainContainer(home, new Place(hosts, ip, ip, port), variables, List.of()));
        return containers.getLast();
    }

    private static int status(String url, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + url));
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            (headers.length == 0 ? request : request.headers(headers)).build(),
                            BodyHandlers.discarding())
                    .statusCode();
        }
    }

    private static void awaitProbes(PlainContainer pod) {
        for (String probe : PROBES) {
            await(probe)
                    .failFast(pod::requireRunning)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> status(pod.place().ip() + ":8080" + probe), seen -> seen == 200);
        }
    }

    @Test
    void startsOnAVolumeOfNacosOnlyWithoutItsDerbyData() throws Exception {
        Path folder = Folders.emptied(Path.of("target", "nacos-standalone").toAbsolutePath());
        Path home = UnpackedDistribution.into(folder.resolve("home")).folder();
        HostsFile hosts = new HostsFile(folder);
        Map<String, String> standalone = Map.of("MODE", "standalone");
        Path derby = Files.createDirectories(home.resolve("data/derby-data"));
        PlainContainer refused = start(home, hosts, "127.0.9.10", standalone);
        await().untilAsserted(
                        () ->
                                assertThat(refused.output())
                                        .contains("pharos: the first start", "derby-unread"));
        refused.close();

        Files.move(derby, derby.resolveSibling("derby-data.old"));
        PlainContainer pod = start(home, hosts, "127.0.9.10", standalone);
        awaitProbes(pod);
        assertThat(pod.output()).contains("logins-undecided", "NACOS_AUTH_ENABLE");
        assertThat(pod.health()).contains("logins-undecided");
        assertThat(
                        status(
                                pod.place().address()
                                        + "/nacos/v3/auth/user/list?pageNo=1&pageSize=1",
                                "nil",
                                "nil"))
                .isEqualTo(403);
    }

    @Test
    @Tag("all")
    void podsFindEachOtherThroughTheHeadlessService() throws Exception {
        Path folder = Folders.emptied(Path.of("target", "nacos-cluster").toAbsolutePath());
        List<UnpackedDistribution> homes = ThreeUnpackedNodes.unpack(folder);
        HostsFile hosts = new HostsFile(folder);
        Map<String, String> cluster =
                Map.of(
                        "SERVICE_NAME",
                        "nacos-hs",
                        "POD_NAMESPACE",
                        "prod",
                        "DOMAIN_NAME",
                        "cluster.local");
        // In the second round, all pods have restarted with new addresses.
        for (int round = 2; round <= 3; round++) {
            String[] ips = new String[homes.size()];
            for (int i = 0; i < ips.length; i++) {
                ips[i] = "127.0.9." + round + i;
                start(homes.get(i).folder(), hosts, ips[i], cluster);
            }
            hosts.put("nacos-hs.prod.svc.cluster.local", ips);
            for (PlainContainer pod : containers) {
                pod.awaitMember();
                awaitProbes(pod);
            }
            String dataId = "round" + round;
            await().until(
                            () -> containers.getFirst().publish(dataId, "kept"),
                            seen -> seen.equals("true"));
            await().until(() -> containers.getLast().read("round2"), seen -> seen.equals("kept"));
            kill();
            containers.clear();
        }
    }
}
