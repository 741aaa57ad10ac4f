package dev.pharos.testkit.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.OperatorLogin;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * One namespace of a server, as a test uses it. It needs only the v1 API, so the server can be a
 * Pharos, a Nacos or an r-nacos.
 */
final class Site implements AutoCloseable {

    static final String GROUP = "DEFAULT_GROUP";
    private static final String INSTANCE = "/v1/ns/instance";
    private static final String CONFIGS = "/v1/cs/configs";

    /** Metadata that lets an instance live for an hour without heartbeats. */
    static final String LONG_LIFE =
            "\"preserved.heart.beat.timeout\":\"3600000\","
                    + "\"preserved.ip.delete.timeout\":\"3600000\"";

    final String address;
    final String namespace;
    final Curl curl;

    /**
     * An instance, as the console of a server lists it. {@code origin} is empty unless the instance
     * is a copy.
     */
    record Listed(
            int port, double weight, boolean healthy, boolean enabled, String note, String origin) {
        Listed from(String site) {
            return new Listed(port, weight, healthy, enabled, note, site);
        }
    }

    Site(String address, String namespace) {
        this.address = address;
        this.namespace = namespace;
        this.curl = new Curl(address);
    }

    void createNamespace() {
        String[] form = {
            "customNamespaceId",
            namespace,
            "namespaceId",
            namespace,
            "namespaceName",
            namespace,
            "namespaceDesc",
            "made by a test"
        };
        if (curl.send("POST", "/v1/console/namespaces", form).statusCode() == 404) {
            curl.ask("POST", "/v3/admin/core/namespace", form); // for Nacos 3
        }
    }

    void register(String service, int port) {
        register(service, port, "");
    }

    /**
     * Registers an instance at 127.0.0.1, with a note in its metadata and with further parameters.
     */
    void register(String service, int port, String note, String... further) {
        String metadata = "{" + LONG_LIFE + ",\"note\":\"" + note + "\"}";
        instance("POST", service, port, concat(further, "metadata", metadata));
    }

    void deregister(String service, int port, String... further) {
        instance("DELETE", service, port, further);
    }

    void instance(String method, String service, int port, String... further) {
        curl.ask(
                method,
                INSTANCE,
                concat(
                        further,
                        "namespaceId",
                        namespace,
                        "serviceName",
                        GROUP + "@@" + service,
                        "ip",
                        "127.0.0.1",
                        "port",
                        Integer.toString(port)));
    }

    /** Returns all instances of a service, sorted by port. */
    List<Listed> instances(String service) {
        return listed(service).stream()
                .map(
                        one ->
                                new Listed(
                                        one.integer("port", 0),
                                        one.decimal("weight", 0),
                                        one.flag("healthy", false),
                                        one.flag("enabled", false),
                                        one.textMap("metadata").getOrDefault("note", ""),
                                        one.textMap("metadata")
                                                .getOrDefault("sourceClusterId", "")))
                .sorted(Comparator.comparingInt(Listed::port))
                .toList();
    }

    /** Returns all instances of a service, as the console gets them. */
    List<JsonObject> listed(String service) {
        HttpResponse<String> response =
                curl.send(
                        "GET",
                        "/v1/ns/catalog/instances",
                        "namespaceId",
                        namespace,
                        "serviceName",
                        GROUP + "@@" + service,
                        "clusterName",
                        "DEFAULT",
                        "pageNo",
                        "1",
                        "pageSize",
                        "1000");
        if (response.body().contains("is not found")) {
            return List.of();
        }
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Json.parse(response.body()).objects("list");
    }

    /**
     * Returns the instances as texts. A copy is written as {@code 81 from old}, and another
     * instance as {@code 81}.
     */
    List<String> ports(String service) {
        return instances(service).stream()
                .map(one -> one.port() + (one.origin().isEmpty() ? "" : " from " + one.origin()))
                .toList();
    }

    void awaitPorts(String service, String... expected) {
        await().untilAsserted(
                        () ->
                                assertThat(ports(service))
                                        .as(service + " at " + address)
                                        .containsExactly(expected));
    }

    void publish(String dataId, String content) {
        publish(GROUP, dataId, content);
    }

    void publish(String group, String dataId, String content, String... further) {
        curl.ask(
                "POST",
                CONFIGS,
                concat(
                        further, "tenant", namespace, "group", group, "dataId", dataId, "content",
                        content));
    }

    /** Publishes a content of any size, with further headers. */
    void post(Map<String, String> headers, String dataId, String content) throws IOException {
        Map<String, String> form =
                Map.of("tenant", namespace, "group", GROUP, "dataId", dataId, "content", content);
        NodeClient node = NodeClient.forAddress(address);
        node.requireSuccess(node.send(CONFIGS, headers, form));
    }

    void remove(String dataId) {
        curl.remove(GROUP, dataId, "tenant", namespace);
    }

    String content(String dataId) {
        return content(GROUP, dataId);
    }

    /** Returns the content that clients get, or an empty string if there is none. */
    String content(String group, String dataId) {
        HttpResponse<String> response = curl.tryRead(group, dataId, "tenant", namespace);
        return response.statusCode() == 404 ? "" : response.body();
    }

    void awaitContent(String dataId, String expected) {
        await().untilAsserted(
                        () ->
                                assertThat(content(dataId))
                                        .as(dataId + " at " + address)
                                        .isEqualTo(expected));
    }

    /** Takes a backup, which must have a link. */
    void backUp(Path file) throws IOException {
        Cli.Result result = Cli.runAt(address, "backup", file.toString());
        assertThat(result.status()).as(result.text()).isZero();
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                .as("the address of a link in the backup")
                .contains("http://127.0.0.1:");
    }

    /** Changes a user, a role or a permission as the owner of the data folder. */
    void manage(String method, String kind, String... parameters) {
        String token = OperatorLogin.token(address).orElseThrow();
        curl.ask(method, "/v3/auth/" + kind, concat(parameters, "accessToken", token));
    }

    /** Runs {@code pharos link} against this server. */
    Cli.Result link(String... words) {
        return Cli.runAt(address, concat(new String[] {"link"}, words));
    }

    /** Runs {@code pharos link}, requires success, and returns the output. */
    String linkOk(String... words) {
        Cli.Result result = link(words);
        assertThat(result.status()).as(result.text()).isZero();
        return result.text();
    }

    /** Waits until the status of the links contains all these texts, and returns it. */
    String awaitStatus(String... texts) {
        AtomicReference<String> status = new AtomicReference<>("");
        await().untilAsserted(
                        () ->
                                assertThat(status.updateAndGet(_ -> link("status").text()))
                                        .contains(texts));
        return status.get();
    }

    static String[] concat(String[] first, String... second) {
        return Stream.concat(Stream.of(first), Stream.of(second)).toArray(String[]::new);
    }

    @Override
    public void close() {
        curl.close();
    }
}
