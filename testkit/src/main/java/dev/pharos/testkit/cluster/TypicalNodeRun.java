package dev.pharos.testkit.cluster;

import dev.pharos.server.api.grpc.SampleConnection;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import dev.pharos.testkit.machine.AotCache;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.JvmFlags;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/**
 * Typical use of a node, recorded for the {@link AotCache}: two nodes with MySQL take requests over
 * HTTP and gRPC. Answers are not checked; a step that is refused only leaves its classes out of the
 * cache.
 */
final class TypicalNodeRun {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Index of the recorded node. */
    private static final int RECORDED = 1;

    private final Path folder;
    private final int port = FreePorts.forNodes(2);
    private final List<Process> nodes = new ArrayList<>();

    private TypicalNodeRun(Path folder) {
        this.folder = folder;
    }

    /**
     * Returns when the recorded JVM has ended; {@code flags} are for that one. Fails: when the
     * database or a node does not start or answer.
     */
    static void record(Path folder, List<String> flags) throws IOException {

        if (!ServerBuild.current().entries().stream().allMatch(Files::isRegularFile)) {
            throw new IOException("the JVM cannot record folders of classes, as editors use them");
        }
        new TypicalNodeRun(folder).run(flags);
    }

    private void run(List<String> flags) throws IOException {
        try (MariaDb database = MariaDb.start(folder.resolve("database"))) {
            NacosDatabase.create(database);
            try {
                start(List.of(), database);
                Process recorded = start(flags, database);
                awaitCluster();
                sendRequests();
                recorded.destroy();
                recorded.onExit().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
            } finally {
                nodes.forEach(Process::destroyForcibly);
            }
        }
    }

    private Process start(List<String> flags, MariaDb database) throws IOException {
        int node = nodes.size();
        List<String> command = new ArrayList<>(JvmFlags.java(NodeProcess.HEAP));
        command.addAll(flags);
        command.addAll(
                List.of("-cp", ServerBuild.current().classpath(), ServerBuild.current().main()));
        command.addAll(List.of("start", "--port=" + (port + node), "--data=" + data(node)));
        command.addAll(List.of("-m", "cluster", "-c", address(0) + "," + address(1)));
        command.add("--set=pharos.registry.allowed-networks=" + AllowedNetworks.LOOPBACK);
        command.add("--set=pharos.webhooks.allowed-networks=" + AllowedNetworks.LOOPBACK);
        command.addAll(List.of(NacosDatabase.clusterFlags(database)));
        Process process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("node" + node + ".log").toFile())
                        .start();
        nodes.add(process);
        return process;
    }

    private void awaitCluster() {
        try (Curl curl = new Curl(address(RECORDED))) {
            Awaitility.await("nodes that record the class cache")
                    .ignoreException(UncheckedIOException.class)
                    .failFast("a node has ended", () -> !nodes.stream().allMatch(Process::isAlive))
                    .untilAsserted(() -> curl.assertInClusterOf(2));
        }
    }

    private void sendRequests() {
        String service = ",'namespace':'public','groupName':'g','serviceName':'s'";
        String config = "'dataId':'d','group':'g','tenant':''";
        try (SampleConnection client =
                new SampleConnection(port + RECORDED + 1000, "warm-up", "")) {
            client.ask("SubscribeServiceRequest", service + ",'subscribe':true");
            client.ask(
                    "InstanceRequest",
                    service + ",'type':'registerInstance','instance':{'ip':'127.0.0.1','port':1}");
            client.ask(
                    "ConfigBatchListenRequest",
                    ",'listen':true,'configListenContexts':[{" + config + ",'md5':''}]");
            client.ask("ConfigPublishRequest", "," + config + ",'content':'c'");
            client.ask("ConfigQueryRequest", "," + config);
            for (int node = 0; node < 2; node++) {
                sendOverHttp(node);
            }
        }
    }

    private void sendOverHttp(int node) {
        try (Curl curl = new Curl(address(node))) {
            String[] instance = {"serviceName", "s", "ip", "127.0.0.1", "port", "2"};
            for (String method : List.of("POST", "GET", "DELETE")) {
                curl.send(method, "/v1/ns/instance", instance);
                curl.send(method, "/v1/ns/service", "serviceName", "kept");
                curl.send(method, "/v1/cs/configs", "dataId", "e", "group", "g", "content", "c");
            }
            curl.send("GET", "/v1/ns/instance/list", "serviceName", "s");
            curl.send("GET", "/v1/ns/raft/state");
            curl.send("GET", "/v1/cs/history", "search", "accurate", "dataId", "e", "group", "g");
            String token = DataFolder.operatorToken(data(node)).orElse("");
            for (String path :
                    List.of(
                            "/actuator/health",
                            "/actuator/prometheus",
                            "/v1/core/cluster/nodes",
                            "/v3/admin/ops/audit",
                            "/v3/admin/ops/webhook")) {
                curl.send("GET", path, "accessToken", token);
            }
        }
    }

    private String address(int node) {
        return "127.0.0.1:" + (port + node);
    }

    private Path data(int node) {
        return folder.resolve("data" + node);
    }
}
