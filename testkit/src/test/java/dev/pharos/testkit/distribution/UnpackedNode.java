package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.OperatorLogin;
import dev.pharos.testkit.cluster.RaftRoles;
import dev.pharos.testkit.distribution.UnpackedDistribution.ProcessResult;
import java.io.IOException;
import java.util.Map;

/**
 * One of several unpacked nodes, with a client for it.
 *
 * @param address as the nodes show it
 */
record UnpackedNode(UnpackedDistribution home, String address, Curl curl) {
    UnpackedNode {
        OperatorLogin.register(address, home.folder().resolve("data"));
    }

    void start() throws IOException, InterruptedException {
        start(Map.of());
    }

    /** Starts the node with these environment variables, and returns what the script prints. */
    String start(Map<String, String> variables) throws IOException, InterruptedException {
        ProcessResult result = home.script(variables, "startup.sh");
        assertThat(result.status()).as(result.text()).isZero();
        return result.text();
    }

    /** Starts the node as a terminal does it, which shows passwords, and returns what it shows. */
    String startInPipe() throws IOException, InterruptedException {
        ProcessResult result =
                UnpackedDistribution.run(
                        home.folder().resolve("bin"), Map.of(), "sh", "-c", "sh startup.sh | cat");
        assertThat(result.text()).contains("ready after ");
        return result.text();
    }

    void kill() throws IOException {
        ProcessHandle process =
                ProcessHandle.of(UnpackedDistribution.pid(home.folder())).orElseThrow();
        assertThat(process.destroyForcibly()).isTrue();
        process.onExit().join();
    }

    int grpcPort() {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)) + 1000;
    }

    String publish(String key, String content) {
        return curl.publish("g", key, content);
    }

    String read(String key) {
        return curl.read("g", key);
    }

    String history(String key) {
        return curl.ask("GET", "/v1/cs/history", "search", "accurate", "group", "g", "dataId", key);
    }

    String persist(String ip) {
        return register("kept", ip, "ephemeral", "false");
    }

    /** Registers an instance with one more parameter. */
    String register(String service, String ip, String more, String value) {
        return curl.ask(
                "POST",
                "/v1/ns/instance",
                "serviceName",
                service,
                "ip",
                ip,
                "port",
                "8080",
                more,
                value);
    }

    /** Sends a heartbeat like a 1.x client, which does so every five seconds. */
    String beat(String service, String ip) {
        String beat =
                """
                {"cluster":"DEFAULT","ip":"%s","port":8080,"serviceName":"%s","weight":1.0}\
                """
                        .formatted(ip, "DEFAULT_GROUP@@" + service);
        return curl.ask("PUT", "/v1/ns/instance/beat", "serviceName", service, "beat", beat);
    }

    RaftRoles raftRoles() {
        return RaftRoles.seenBy(curl);
    }

    RaftRoles.Peer self() {
        return raftRoles().of(address);
    }

    /** Stops the node if it runs. */
    void stop() throws IOException, InterruptedException {
        home.script(Map.of(), "shutdown.sh");
        curl.close();
    }
}
