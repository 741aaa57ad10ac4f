package dev.pharos.testkit.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.CommaList;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.testkit.cluster.OperatorLogin;
import dev.pharos.testkit.cluster.TestHttp;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Asks one node of a Pharos or a Nacos 2 about one namespace, as clients and people in the console
 * do. If the node requires a login, the visitor logs in as {@code nacos}.
 */
final class Visitor implements AutoCloseable {
    static final String CONFIGS = "/v1/cs/configs";
    static final String INSTANCE = "/v1/ns/instance";

    /** The end of the name of an item that is a gray release, after the data id. */
    static final String GRAY = "#gray";

    /** The addresses of the clients in gray releases. The link itself has the first address. */
    static final List<String> CLIENTS = List.of("127.0.0.1", "127.0.0.2", "127.0.0.3");

    /** The address of a client that is in no gray release. */
    private static final String ORDINARY_CLIENT = "127.0.0.9";

    final String namespace;
    private final String name;
    private final String address;
    private final String password;
    private final TestHttp http = new TestHttp();
    private String token = "";

    /** An instance in the console. */
    record Shown(
            int port,
            double weight,
            boolean enabled,
            boolean ephemeral,
            Map<String, String> metadata) {}

    /** Creates a visitor. The password is empty if the node requires no login. */
    Visitor(String name, String address, String namespace, String password) {
        this.name = name;
        this.address = address;
        this.namespace = namespace;
        this.password = password;
    }

    boolean needsLogin() {
        return !password.isEmpty();
    }

    /** Returns the instances that a client would call, as {@code ip:port} with their weights. */
    Map<String, Set<Double>> callable(String service) {
        return read(INSTANCE + "/list", of(service)).objects("hosts").stream()
                .filter(one -> one.flag("healthy", false) && one.flag("enabled", false))
                .filter(one -> one.decimal("weight", 0) > 0)
                .collect(
                        Collectors.groupingBy(
                                one -> one.text("ip", "") + ":" + one.integer("port", 0),
                                TreeMap::new,
                                Collectors.mapping(
                                        one -> one.decimal("weight", 0), Collectors.toSet())));
    }

    /** Returns the instances that the console lists, sorted by port. */
    List<Shown> shown(String service) {
        return read(
                        "/v1/ns/catalog/instances",
                        of(service, "clusterName", "DEFAULT", "pageNo", "1", "pageSize", "1000"))
                .objects("list")
                .stream()
                .map(
                        one ->
                                new Shown(
                                        one.integer("port", 0),
                                        one.decimal("weight", 0),
                                        one.flag("enabled", false),
                                        one.flag("ephemeral", true),
                                        one.textMap("metadata")))
                .sorted(Comparator.comparingInt(Shown::port))
                .toList();
    }

    /** Returns the settings of a service that are not the defaults. */
    Set<String> settings(String service) {
        JsonObject found = read("/v1/ns/service", of(service));
        Set<String> settings = new TreeSet<>();
        settings.add("threshold " + found.decimal("protectThreshold", 0));
        settings.add("metadata " + found.textMap("metadata"));
        found.objects("clusters")
                .forEach(
                        cluster ->
                                settings.add(
                                        "check "
                                                + cluster.object("healthChecker")
                                                        .orElseThrow()
                                                        .text("type", "")));
        settings.removeAll(Set.of("threshold 0.0", "metadata {}", "check TCP"));
        return settings;
    }

    /** Returns the content that a client at this address gets, or an empty string. */
    private String content(String dataId, String client) {
        HttpResponse<String> response = sendFrom(client, "GET", CONFIGS, config(dataId));
        assertThat(response.statusCode()).as(response.body()).isIn(200, 404);
        return response.statusCode() == 404 ? "" : response.body();
    }

    String content(String dataId) {
        return content(dataId, ORDINARY_CLIENT);
    }

    /**
     * Returns the content of a configuration. For a gray release, it returns {@code
     * CONTENT@CLIENTS} with the clients that get a different content than an ordinary client.
     */
    String value(String item) {
        String ordinary = content(dataId(item));
        if (!item.endsWith(GRAY)) {
            return ordinary;
        }
        Map<String, List<String>> clients =
                CLIENTS.stream()
                        .collect(Collectors.groupingBy(client -> content(dataId(item), client)));
        clients.remove(ordinary);
        return clients.entrySet().stream()
                .map(one -> one.getKey() + "@" + String.join(",", one.getValue()))
                .collect(Collectors.joining(" "));
    }

    /** Returns the type, the description and the tags of a configuration in the console. */
    String details(String dataId) {
        if (dataId.endsWith(GRAY)) {
            return "";
        }
        JsonObject found = read(CONFIGS, config(dataId, "show", "all"));
        return List.of(
                        found.text("type", ""),
                        found.text("desc", ""),
                        new TreeSet<>(CommaList.parse(found.text("configTags", ""))))
                .toString();
    }

    /** Starts a gray release. The value has the form that {@link #value} returns. */
    void publishGray(String item, String value) {
        String[] parts = value.split("@");
        HttpResponse<String> response =
                untilAnswered(
                        List.of("betaIps", parts[1]),
                        "POST",
                        CONFIGS,
                        config(dataId(item), "content", parts[0]));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    /** Removes a configuration, or stops a gray release. */
    void remove(String item) {
        ask(
                "DELETE",
                CONFIGS,
                item.endsWith(GRAY) ? config(dataId(item), "beta", "true") : config(item));
    }

    private static String dataId(String item) {
        return item.replace(GRAY, "");
    }

    /** Returns the roles of a user and their permissions, as the console lists them. */
    Set<String> rights(String user) {
        Set<String> rights = new TreeSet<>();
        for (JsonObject binding : page("/v1/auth/roles", "username", user)) {
            String role = binding.text("role", "");
            rights.add(role);
            page("/v1/auth/permissions", "role", role)
                    .forEach(
                            one ->
                                    rights.add(
                                            role
                                                    + " "
                                                    + one.text("resource", "")
                                                    + " "
                                                    + one.text("action", "")));
        }
        return rights;
    }

    List<JsonObject> page(String path, String... filter) {
        return read(
                        path,
                        Site.concat(
                                filter, "search", "accurate", "pageNo", "1", "pageSize", "1000"))
                .objects("pageItems");
    }

    /** Returns the token of a user, or empty if the node refuses the password. */
    Optional<String> login(String user, String secret) {
        // Without required logins, the v1 login of Pharos accepts every password. Nacos 2 has no
        // v3.
        String[] form = {"username", user, "password", secret};
        HttpResponse<String> response = exchange(List.of(), "POST", "/v3/auth/user/login", form);
        if (response.statusCode() == 404) {
            response = exchange(List.of(), "POST", "/v1/auth/users/login", form);
        }
        return Optional.of(response)
                .filter(one -> one.statusCode() == 200)
                .flatMap(one -> Json.parse(one.body()).text("accessToken"));
    }

    /** Returns whether the owner of a token may read the configurations of a group. */
    boolean mayRead(String userToken, String group) {
        return exchange(
                                List.of("accessToken", userToken),
                                "GET",
                                CONFIGS,
                                "tenant",
                                namespace,
                                "group",
                                group,
                                "dataId",
                                "any")
                        .statusCode()
                != 403;
    }

    /** Returns the parameters that select a service, and further parameters. */
    String[] of(String service, String... further) {
        return Site.concat(
                further, "namespaceId", namespace, "serviceName", Site.GROUP + "@@" + service);
    }

    /** Returns the parameters that select a configuration, and further parameters. */
    String[] config(String dataId, String... further) {
        return Site.concat(further, "tenant", namespace, "group", Site.GROUP, "dataId", dataId);
    }

    /** Sends a request, and requires success. */
    void ask(String method, String path, String... parameters) {
        HttpResponse<String> response = send(method, path, parameters);
        assertThat(response.statusCode())
                .as("%s %s: %s", method, response.uri(), response.body())
                .isEqualTo(200);
    }

    HttpResponse<String> send(String method, String path, String... parameters) {
        return sendFrom(ORDINARY_CLIENT, method, path, parameters);
    }

    /** Returns an object of the node. It is empty if the node does not have the object. */
    private JsonObject read(String path, String... parameters) {
        HttpResponse<String> response = send("GET", path, parameters);
        if (response.statusCode() == 404
                || response.body().isEmpty()
                || response.body().matches("(?s)[^{].*not (found|exist).*")) {
            return Json.parse("{}");
        }
        assertThat(response.statusCode())
                .as("%s: %s", response.uri(), response.body())
                .isEqualTo(200);
        return Json.parse(response.body());
    }

    private HttpResponse<String> sendFrom(
            String client, String method, String path, String... parameters) {
        return untilAnswered(List.of("X-Forwarded-For", client), method, path, parameters);
    }

    /** Repeats a request while the node is busy (503, 409) or wants a new login. */
    private HttpResponse<String> untilAnswered(
            List<String> header, String method, String path, String... parameters) {
        return await(method + " " + path + " " + name)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .until(
                        () -> {
                            if (needsLogin() && token.isEmpty()) {
                                token = login("nacos", password).orElse("");
                            }
                            HttpResponse<String> response =
                                    exchange(header, method, path, withLogin(path, parameters));
                            token = response.statusCode() == 403 ? "" : token;
                            return response;
                        },
                        response -> !Set.of(403, 409, 503).contains(response.statusCode()));
    }

    private String[] withLogin(String path, String... parameters) {
        if (needsLogin()) {
            return Site.concat(parameters, "accessToken", token);
        }
        // A Pharos wants a login for its accounts even if its clients need none.
        return OperatorLogin.token(address)
                .filter(_ -> path.startsWith("/v1/auth/"))
                .map(operator -> Site.concat(parameters, "accessToken", operator))
                .orElse(parameters);
    }

    private HttpResponse<String> exchange(
            List<String> header, String method, String path, String... parameters) {
        StringBuilder target = new StringBuilder("http://" + address + "/nacos" + path);
        for (int i = 0; i < parameters.length; i += 2) {
            target.append(i == 0 ? '?' : '&')
                    .append(parameters[i])
                    .append('=')
                    .append(URLEncoder.encode(parameters[i + 1], UTF_8));
        }
        var request = TestHttp.request(method, URI.create(target.toString()));
        try {
            return http.send(
                    header.isEmpty() ? request : request.header(header.get(0), header.get(1)));
        } catch (IOException | InterruptedException failure) {
            throw new IllegalStateException(method + " " + target, failure);
        }
    }

    @Override
    public String toString() {
        return name;
    }

    @Override
    public void close() {
        http.close();
    }
}
