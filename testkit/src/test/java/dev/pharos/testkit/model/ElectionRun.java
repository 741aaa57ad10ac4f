package dev.pharos.testkit.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/**
 * Kills the leader of a cluster while clients make audited changes. Each acknowledged change must
 * then have exactly one audit entry.
 */
final class ElectionRun {
    private static final int CLIENTS = 12;
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Limits the changes, so that the trail keeps all their entries. */
    private final Semaphore allowed = new Semaphore(3_000);

    /** A pattern for the entry of each acknowledged change. */
    private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();

    private final Set<Integer> failedClients = ConcurrentHashMap.newKeySet();
    private volatile boolean isOver;

    void run(Path folder, String... storage) throws Exception {

        try (NodeCluster cluster = NodeCluster.start(folder, 3, storage);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            NodeProcess leader = cluster.awaitLeader();
            Curl curl = cluster.otherThan(leader).curl();
            NodeProcess third =
                    cluster.nodes().reversed().stream()
                            .filter(node -> node != leader)
                            .findFirst()
                            .orElseThrow();
            List<Future<?>> clients = new ArrayList<>();
            try {
                for (int i = 0; i < CLIENTS; i++) {
                    int client = i;
                    clients.add(threads.submit(() -> keepChanging(curl, client)));
                }
                await().until(() -> acknowledged.size(), seen -> seen > 3 * CLIENTS);
                // The election has to wait, so that the calls in progress fail.
                failedClients.clear();
                leader.kill();
                third.freeze();
                await().until(() -> failedClients.size(), seen -> seen == CLIENTS);
                third.thaw();
                cluster.awaitLeader();
                int before = acknowledged.size();
                allowed.release(10 * CLIENTS);
                await().until(() -> acknowledged.size(), seen -> seen > before + CLIENTS);
            } finally {
                isOver = true;
                allowed.release(CLIENTS);
            }
            for (Future<?> client : clients) {
                client.get();
            }
            // An interrupted publication gets its entry when the leader settles it.
            await().until(
                            () ->
                                    curl.ask(
                                            "GET",
                                            "/v3/admin/ops/request/list",
                                            "status",
                                            "PUBLISHING"),
                            seen -> seen.contains("\"totalCount\":0"));
            List<String> trail = trail(curl);
            assertThat(acknowledged)
                    .as("acknowledged changes without exactly one entry")
                    .filteredOn(
                            one -> trail.stream().filter(line -> line.matches(one)).count() != 1)
                    .isEmpty();
            assertThat(trail).doesNotHaveDuplicates();
        }
    }

    @SuppressWarnings("checkstyle:sleep") // A refused client pauses, to leave the CPU to the nodes.
    private void keepChanging(Curl curl, int client) {
        for (int i = 0; !isOver; i++) {
            allowed.acquireUninterruptibly();
            String name = "n" + client + "-" + i;
            boolean isAcknowledged;
            String entry;
            if (client == 0) {
                String body = "{\"changes\":[{\"dataId\":\"" + name + "\",\"content\":\"x\"}]}";
                isAcknowledged = isOk(curl.post("/v3/admin/ops/request", body, "publish", "true"));
                entry = "publish request=.*/" + name;
            } else if (client % 2 == 0) {
                isAcknowledged =
                        isOk(curl.send("POST", "/v3/admin/ns/service", "serviceName", name));
                entry = "create-service .*@@" + name;
            } else {
                isAcknowledged =
                        isOk(
                                curl.send(
                                        "POST",
                                        "/v3/admin/core/namespace",
                                        "namespaceId",
                                        name,
                                        "namespaceName",
                                        name));
                entry = "create-namespace id=" + name + " .*";
            }
            if (isAcknowledged) {
                acknowledged.add(entry);
            } else {
                failedClients.add(client);
                allowed.release();
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    private static boolean isOk(HttpResponse<String> response) {
        return response.statusCode() == 200 && response.body().startsWith("{\"code\":0,");
    }

    private static List<String> trail(Curl curl) {
        List<String> lines = new ArrayList<>();
        for (int page = 1; lines.size() == (page - 1) * 500; page++) {
            String body =
                    curl.ask(
                            "GET",
                            "/v3/console/ops/audit",
                            "subject",
                            "others",
                            "pageSize",
                            "500",
                            "pageNo",
                            String.valueOf(page));
            for (JsonObject one :
                    Json.parse(body).object("data").orElseThrow().objects("pageItems")) {
                lines.add(one.text("change", ""));
            }
        }
        return lines;
    }
}
