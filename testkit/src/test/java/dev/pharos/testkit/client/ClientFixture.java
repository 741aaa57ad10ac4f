package dev.pharos.testkit.client;

import dev.pharos.server.folder.DataFolder;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A node, and the client processes that a test uses with it. */
final class ClientFixture implements AutoCloseable {
    /** Logs all requests of the clients, to analyse failures. */
    private static final String ACCESS_LOG = "pharos.http.access-log=true";

    private final Path folder;
    private final List<ClientProcess> clients = new ArrayList<>();
    private final NodeProcess node;
    private final Curl curl;

    /**
     * Starts the node.
     *
     * @param settings of the node, in addition to the standard ones, as {@code key=value}
     */
    ClientFixture(String name, String... settings) {
        this.folder = Path.of("target", "clients", name);
        this.node = NodeProcess.start(folder.resolve("node"), options(settings));
        this.curl = new Curl(node.address());
        warm(curl);
    }

    /**
     * Calls each function once: the first call takes seconds on a busy machine, and clients have
     * timeouts of three to five seconds.
     */
    static void warm(Curl curl) {
        String[] instance = {"serviceName", "warm", "ip", "20.18.7.99", "port", "8080"};
        curl.send("POST", "/v1/ns/instance", instance);
        curl.send("GET", "/v1/ns/instance/list", instance);
        curl.send("DELETE", "/v1/ns/instance", instance);
        String[] config = {"dataId", "warm", "group", "DEFAULT_GROUP", "content", "warm"};
        curl.send("POST", "/v1/cs/configs", config);
        curl.send("GET", "/v1/cs/configs", config);
        curl.send("DELETE", "/v1/cs/configs", config);
    }

    /**
     * Waits until no client receives lists of a service any more. Clients of the 1.x line may get
     * them from several nodes and from late responses, and keep the last one.
     */
    static void awaitSilence(List<ClientProcess> clients, String service) {
        Awaitility.await("no further notifications")
                .pollInterval(Duration.ofSeconds(2))
                .until(
                        () ->
                                clients.stream()
                                        .allMatch(one -> one.drainInstances(service).isEmpty()));
    }

    private static String[] options(String... settings) {
        return Stream.concat(Stream.of(ACCESS_LOG), Stream.of(settings))
                .flatMap(setting -> Stream.of("--set", setting))
                .toArray(String[]::new);
    }

    /** Calls an endpoint that needs a login, as the owner of the node's data folder. */
    String askAsOperator(String method, String path, String... parameters) {
        String token = DataFolder.operatorToken(node.folder().resolve("data")).orElseThrow();
        return curl.ask(
                method,
                path,
                Stream.concat(Stream.of("accessToken", token), Stream.of(parameters))
                        .toArray(String[]::new));
    }

    /** Starts a client of the node, which ends with this object. */
    ClientProcess client(ClientRelease release, String name) {
        return client(release, ClientWorkspace.at(node.address(), folder, name));
    }

    /** Starts a client with the name and password of a newly installed Nacos. */
    ClientProcess clientWithAccount(ClientRelease release, String name) {
        return clientWithAccount(release, name, "nacos", "nacos");
    }

    /** Starts a client with this name and password. */
    ClientProcess clientWithAccount(
            ClientRelease release, String name, String user, String password) {
        return clientWith(release, name, Map.of("username", user, "password", password));
    }

    /** Starts a client with additional properties. */
    ClientProcess clientWith(ClientRelease release, String name, Map<String, String> more) {
        Map<String, String> properties = new HashMap<>(more);
        properties.put("serverAddr", node.address());
        return client(release, new ClientWorkspace(name, folder.resolve(name), properties));
    }

    private ClientProcess client(ClientRelease release, ClientWorkspace site) {
        ClientProcess client = ClientProcess.start(release, site);
        clients.add(client);
        return client.open();
    }

    NodeProcess node() {
        return node;
    }

    Curl curl() {
        return curl;
    }

    @Override
    public void close() {
        clients.forEach(ClientProcess::close);
        curl.close();
        node.close();
    }
}
