package dev.pharos.testkit.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.testkit.client.GrpcTestClient;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.EmbeddedNode;
import dev.pharos.testkit.cluster.TestNode;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.Tools;
import dev.pharos.testkit.repository.Repository;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** A node and its administrator, as the tests of logins use them. */
public final class LoginSite implements AutoCloseable {
    /** The address of the console that the provider knows. No test connects to it. */
    public static final String CONSOLE = "http://127.0.0.1:1/nacos/";

    static final String ENFORCED = "nacos.core.auth.enabled";
    static final String CONFIGS = "/v1/cs/configs";
    static final String TOKENS = "/v3/auth/token";
    static final String SERVICE =
            "{\"groupName\":\"G\",\"serviceName\":\"orders\",\"subscribe\":true}";

    final TestNode node;
    final Curl curl;
    final String admin;

    /** The data folder of a node that {@link #start} has made. */
    Path data = Path.of("");

    /** Uses a running node. Creates the administrator if the cluster has none. */
    LoginSite(TestNode node) {
        this.node = node;
        this.curl = new Curl(node.address());
        await().pollDelay(Duration.ZERO)
                .until(
                        () ->
                                curl.send(
                                                "POST",
                                                "/v3/auth/user/admin",
                                                "password",
                                                "first-password")
                                        .statusCode(),
                        seen -> seen != 503);
        this.admin =
                await().ignoreExceptions()
                        .pollDelay(Duration.ZERO)
                        .until(
                                () ->
                                        Json.parse(login("nacos", "first-password").body())
                                                .text("accessToken", ""),
                                token -> token.contains("."));
    }

    static LoginSite start(Path folder, Map<String, String> settings) throws Exception {
        Path data = Files.createTempDirectory(folder, "node");
        LoginSite site = new LoginSite(EmbeddedNode.start(data, FreePorts.forNode(), settings));
        site.data = data;
        return site;
    }

    /**
     * Starts a node that requires logins and uses a provider. {@code changes} are pairs of a key
     * and a value.
     */
    static LoginSite start(Path folder, TestProvider provider, String... changes) throws Exception {
        Map<String, String> settings = TestProvider.settings(provider.issuer());
        settings.put(ENFORCED, "true");
        for (int i = 0; i < changes.length; i += 2) {
            settings.put(changes[i], changes[i + 1]);
        }
        LoginSite site = start(folder, settings);
        // This request waits until the node has tried to load the keys of the provider.
        site.curl.send("POST", "/v1/auth/oidc/login", "console", CONSOLE);
        return site;
    }

    /**
     * Starts a provider for a console. Skips the test if the console's packages are not installed.
     */
    public static TestProvider provider(String console) throws IOException {
        Path folder = Repository.top().resolve("console");
        String problem = "the packages of the console are not installed";
        Assumptions.assumeTrue(
                Tools.found(Files.exists(folder.resolve("node_modules/oidc-provider")), problem),
                problem);
        return new TestProvider(folder, console);
    }

    /** Converts settings to options of the command line. */
    public static String[] options(Map<String, String> settings) {
        return settings.entrySet().stream().map(one -> "--set=" + one).toArray(String[]::new);
    }

    HttpResponse<String> login(String user, String password) {
        return curl.send("POST", "/v1/auth/login", "username", user, "password", password);
    }

    HttpResponse<String> send(String token, String method, String path, String... form) {
        return curl.send(
                method,
                path,
                Stream.concat(Stream.of("accessToken", token), Stream.of(form))
                        .toArray(String[]::new));
    }

    String asAdmin(String method, String path, String... form) {
        HttpResponse<String> response = send(admin, method, path, form);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    String createToken(String name, String role, String expires) {
        return data(asAdmin("POST", TOKENS, "name", name, "roles", role, "expires", expires))
                .text("secret", "");
    }

    /** Grants a permission for the public namespace, as soon as the role exists. */
    void grant(String role, String action) {
        await().untilAsserted(
                        () ->
                                asAdmin(
                                        "POST",
                                        "/v3/auth/permission",
                                        "role",
                                        role,
                                        "resource",
                                        ":*:*",
                                        "action",
                                        action));
    }

    /** Publishes a configuration, and returns the body of the response. */
    String publish(String token) {
        return send(
                        token,
                        "POST",
                        CONFIGS,
                        "dataId",
                        "a",
                        "group",
                        "G",
                        "content",
                        UUID.randomUUID().toString())
                .body();
    }

    /** Returns the user name and the rights for a token, or the error. */
    String rights(String token) {
        return send(token, "GET", "/v3/console/ops/rights").body();
    }

    String audit() {
        return asAdmin("GET", "/v3/auth/audit", "pageNo", "1", "pageSize", "100");
    }

    String health() {
        return curl.send("GET", "/actuator/health").body();
    }

    void awaitFinding(String... texts) {
        await().untilAsserted(() -> assertThat(health()).contains(texts));
    }

    GrpcTestClient connect(String token) {
        GrpcTestClient client =
                GrpcTestClient.open(
                        URI.create("http://" + node.address()).getPort() + 1000, "127.0.0.7");
        client.useToken(token);
        return client;
    }

    static String subscribe(GrpcTestClient client) {
        return client.ask("SubscribeServiceRequest", SERVICE);
    }

    JsonObject begin() {
        return data(curl.ask("POST", "/v1/auth/oidc/login", "console", CONSOLE));
    }

    JsonObject finish(JsonObject begun, String response) {
        return data(
                curl.ask(
                        "POST",
                        "/v1/auth/oidc/session",
                        "console",
                        CONSOLE,
                        "secret",
                        begun.text("secret", ""),
                        "response",
                        response));
    }

    /** Runs a whole login. The claims are JSON with single quotes. */
    JsonObject signIn(TestProvider provider, String subject, String claims) throws Exception {
        JsonObject begun = begin();
        return finish(
                begun,
                provider.logIn(
                        begun.text("page", begun.json()), subject, claims.replace('\'', '"')));
    }

    Cli.Result cli(String line) {
        return Cli.run((line + " --server " + node.address()).split(" ", -1));
    }

    /** Runs a command that logs in with the token in the data folder. */
    Cli.Result cliAsOperator(String line) {
        return Cli.run((line + " --data " + data).split(" ", -1));
    }

    static JsonObject data(String body) {
        return Json.parse(body).object("data").orElseThrow();
    }

    @Override
    public void close() {
        curl.close();
        node.close();
    }
}
