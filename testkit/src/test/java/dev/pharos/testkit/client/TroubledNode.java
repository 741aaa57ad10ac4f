package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import dev.pharos.testkit.machine.Folders;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A node that a test gets into trouble and out of it, together with its cluster and database. */
final class TroubledNode implements AutoCloseable {
    private static final String SUCCESS = "\"success\":true";
    private static final int FILLING_REQUESTS_MAX = 5000;

    private final Trouble trouble;
    private final @Nullable MariaDb database;
    private final NodeCluster cluster;
    private final NodeProcess node;
    private @Nullable GrpcTestClient greedy;

    enum Trouble {
        /** The node has restarted with its data, and the other node is down. */
        NO_LEADER,
        /** The database is down for all nodes. */
        NO_DATABASE,
        /** The node has restarted without its data, and waits for the other nodes. */
        CATCHING_UP,
        /** Another client uses all the memory for instances and subscriptions. */
        OVERLOADED
    }

    TroubledNode(Trouble trouble, Path folder) {
        this.trouble = trouble;
        this.database =
                trouble == Trouble.NO_DATABASE ? MariaDb.start(folder.resolve("database")) : null;
        try {
            this.cluster = startCluster(folder);
        } catch (RuntimeException | AssertionError failure) {
            closeDatabase();
            throw failure;
        }
        this.node = cluster.nodes().getFirst();
    }

    private NodeCluster startCluster(Path folder) {
        return switch (trouble) {
            case NO_LEADER -> NodeCluster.start(folder, 2);
            case NO_DATABASE -> {
                NacosDatabase.create(database);
                yield NodeCluster.start(folder, 2, NacosDatabase.clusterFlags(database));
            }
            case CATCHING_UP -> NodeCluster.start(folder, 3);
            case OVERLOADED ->
                    NodeCluster.start(
                            folder,
                            1,
                            "--set=pharos.registry.memory-max=500KB",
                            "--set=pharos.registry.client-share=100",
                            "--set=pharos.push.memory-max=100KB");
        };
    }

    String address() {
        return node.address();
    }

    Curl curl() {
        return node.curl();
    }

    /** Causes the trouble, and waits until the node refuses requests. */
    void begin() {
        switch (trouble) {
            case NO_LEADER -> {
                restartAlone(() -> {});
                await("an answer about an unknown service")
                        .until(
                                () ->
                                        curl().send(
                                                        "GET",
                                                        "/v1/ns/instance/list",
                                                        "serviceName",
                                                        "none")
                                                .statusCode(),
                                seen -> seen == 200);
            }
            case NO_DATABASE -> database.kill();
            case CATCHING_UP -> restartAlone(() -> Folders.emptied(node.folder().resolve("data")));
            case OVERLOADED -> fillMemory();
        }
        if (trouble != Trouble.OVERLOADED) {
            await("a refused write")
                    .until(
                            () -> curl().tryPublish("g", "probe", "x").statusCode(),
                            seen -> seen == 503);
        }
    }

    /** Ends the trouble, and waits until the node accepts writes. */
    void end() {
        switch (trouble) {
            case NO_LEADER, CATCHING_UP ->
                    cluster.nodes().stream().skip(1).forEach(NodeProcess::restart);
            case NO_DATABASE -> database.restart();
            case OVERLOADED -> greedy.close();
        }
        curl().publishUntilAccepted("g", "probe", "y");
    }

    /** Returns the sum of the metrics whose line matches the pattern. */
    double metric(String pattern) {
        return curl().ask("GET", "/actuator/prometheus")
                .lines()
                .filter(line -> line.matches(pattern))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private void restartAlone(Runnable whileDown) {
        double before = connections();
        node.stop();
        cluster.nodes().forEach(NodeProcess::kill);
        whileDown.run();
        node.restart();
        await("the return of the gRPC clients").until(() -> connections(), seen -> seen >= before);
    }

    private double connections() {
        return metric("nacos_monitor.*longConnection.*");
    }

    private void fillMemory() {
        int port = Integer.parseInt(address().substring(address().indexOf(':') + 1));
        greedy = GrpcTestClient.open(port + 1000, "127.0.0.1");
        for (int length : List.of(900, 1)) {
            sendUntilRefused(
                    "InstanceRequest",
                    "f" + length,
                    "'type':'registerInstance',"
                            + "'instance':{'ip':'127.0.0.1','port':9,'metadata':{'m':'%s'}}"
                                    .formatted("x".repeat(length)));
        }
        sendUntilRefused("SubscribeServiceRequest", "s", "'subscribe':true");
    }

    private void sendUntilRefused(String type, String prefix, String fields) {
        String answer = SUCCESS;
        for (int i = 0; i < FILLING_REQUESTS_MAX && answer.contains(SUCCESS); i++) {
            String json = "{'groupName':'g','serviceName':'%s-%d',%s}".formatted(prefix, i, fields);
            answer = greedy.ask(type, json.replace('\'', '"'));
        }
        assertThat(answer).contains("memory-max");
    }

    private void closeDatabase() {
        if (database != null) {
            database.close();
        }
    }

    @Override
    public void close() {
        if (greedy != null) {
            greedy.close();
        }
        cluster.close();
        closeDatabase();
    }
}
