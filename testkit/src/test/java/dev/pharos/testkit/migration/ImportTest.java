package dev.pharos.testkit.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.pharos.server.api.json.Json;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.OperatorLogin;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code pharos migrate import} from another node, and from recorded answers of Nacos. */
final class ImportTest {
    private static final String CONFIGS = "/v1/cs/configs";
    private static final String SERVICES = "/v1/ns/catalog";
    private static final String NAMESPACES = "/v1/console/namespaces";

    @TempDir private static Path folder;
    private static NodeProcess target;
    private static Curl here;

    @BeforeAll
    static void startTarget() {
        target = NodeProcess.start(folder.resolve("target"));
        here = new Curl(target.address());
    }

    @AfterAll
    static void stopTarget() {
        here.close();
        target.close();
    }

    private static Cli.Result load(String from, String... options) {
        String[] words = {
            "migrate",
            "import",
            "--nacos",
            from,
            "--data",
            OperatorLogin.dataFolder(target.address())
        };
        String[] all = new String[words.length + options.length];
        System.arraycopy(words, 0, all, 0, words.length);
        System.arraycopy(options, 0, all, words.length, options.length);
        return Cli.run(all);
    }

    @Test
    void copiesFromAnotherNodeAndCanBeRepeated() throws IOException {
        try (NodeProcess source =
                        NodeProcess.start(
                                folder.resolve("source"),
                                "--set",
                                "pharos.auth.first-admin=false");
                Curl there = new Curl(source.address())) {
            there.ask("POST", NAMESPACES, "customNamespaceId", "dev", "namespaceName", "Dev");
            there.publish("G", "kept", "1", "tenant", "dev");
            there.publish("G", "changed", "1", "tenant", "dev");
            there.publish(
                    "G",
                    "full",
                    "a: 1 订单 \uD83D\uDE00\r\n",
                    "type",
                    "yaml",
                    "desc",
                    "about",
                    "appName",
                    "app",
                    "config_tags",
                    "t2,t1");
            there.publish("G", "full", "x", "tag", "blue");
            String[] empty = {"dataId", "empty", "group", "G", "content", ""};
            assertThat(there.send("POST", CONFIGS, empty).statusCode()).isEqualTo(400);
            there.publish("G", "empty", "", "acceptsBlank", "true");
            there.ask(
                    "POST",
                    "/v1/ns/instance",
                    "serviceName",
                    "orders",
                    "ip",
                    "127.0.0.1",
                    "port",
                    String.valueOf(FreePorts.forNode()),
                    "ephemeral",
                    "false",
                    "weight",
                    "3");
            Path password = Files.writeString(folder.resolve("password"), "secret-word\n");
            there.ask("POST", "/v1/auth/users/admin", "password", "secret-word");

            String[] login = {"--user=nacos", "--password-file=" + password};
            Cli.Result first = load(source.address(), login);
            assertThat(first.status()).as(first.text()).isZero();
            assertThat(here.read("G", "kept", "tenant", "dev")).isEqualTo("1");
            assertThat(here.read("G", "full", "tenant", "")).isEqualTo("a: 1 订单 \uD83D\uDE00\r\n");
            HttpResponse<String> copied = here.tryRead("G", "empty");
            assertThat(copied.statusCode()).isEqualTo(200);
            assertThat(copied.body()).isEmpty();
            assertThat(here.read("G", "full", "tag", "blue")).isEqualTo("x");
            assertThat(here.read("G", "full", "show", "all"))
                    .contains(
                            "\"type\":\"yaml\"", "\"desc\":\"about\"", "\"configTags\":\"t1,t2\"");
            assertThat(here.instances("orders")).contains("\"weight\":3");

            there.publish("G", "kept", "2", "tenant", "dev");
            there.publish("G", "changed", "2", "tenant", "dev");
            here.publish("G", "kept", "mine", "tenant", "dev");
            Cli.Result second = load(source.address(), login);
            assertThat(second.status()).as(second.text()).isEqualTo(1);
            assertThat(second.text()).contains("dev/G/kept", "--overwrite");
            assertThat(here.read("G", "kept", "tenant", "dev")).isEqualTo("mine");
            assertThat(here.read("G", "changed", "tenant", "dev")).isEqualTo("2");

            Cli.Result compared =
                    Cli.run(
                            "migrate",
                            "compare",
                            "--nacos",
                            source.address(),
                            login[0],
                            login[1],
                            "--data",
                            OperatorLogin.dataFolder(target.address()));
            assertThat(compared.status()).as(compared.text()).isEqualTo(1);
            assertThat(compared.text())
                    .contains("dev/G/kept", "content differs")
                    .doesNotContain("dev/G/changed", "G/full");

            Cli.Result third = load(source.address(), login[0], login[1], "--overwrite", "--json");
            assertThat(third.status()).as(third.text()).isZero();
            assertThat(third.text())
                    .contains(
                            "\"configurations\":{\"added\":0,\"updated\":1,\"unchanged\":3,"
                                    + "\"kept\":0,\"failed\":0}");
            assertThat(here.read("G", "kept", "tenant", "dev")).isEqualTo("2");
        }
    }

    @ParameterizedTest
    @CsvSource({"1.1.3, e8497917-f278-4491-81b7-e07514f2355b", "2.5.1, gx-ns2"})
    void copiesFromServersWithApiV1(String version, String namespace) throws IOException {
        int port = FreePorts.forNode();
        String configs = "20-config-v1-basic";
        String searches = "22-config-v1-search-history";
        String services = "12-naming-v1-service";
        String persistent = "13-naming-v1-persistent";
        String consoles = "30-console-v1";
        try (RecordedServer server =
                new RecordedServer(
                        body ->
                                body.replace("gq.delta_x", "name with blanks")
                                        .replace("18765", String.valueOf(port))
                                        .replace("18766", String.valueOf(port + 1)))) {
            server.on("/v1/console/server/state", "", version, consoles, "server-state")
                    .on(NAMESPACES, "show=all", version, consoles, "show-captured")
                    .on(NAMESPACES, "", version, consoles, "list")
                    .on(CONFIGS, "show=all", version, configs, "show-all")
                    .on(CONFIGS, "beta=true&dataId=gq.gamma", version, configs, "beta-query")
                    .on(CONFIGS, "beta=true", version, configs, "beta-query-none")
                    .on(CONFIGS, "tenant=" + namespace, version, searches, "acc-all")
                    .on(CONFIGS, "", version, searches, "acc-none")
                    .on(
                            SERVICES + "/services",
                            "=" + namespace,
                            version,
                            services,
                            "cat-services-hasip")
                    .on(SERVICES + "/services", "", version, services, "cat-services-unknownns")
                    .on(SERVICES + "/service", "gs.cat", version, persistent, "catalog")
                    .on(SERVICES + "/service", "", version, services, "cat-service-unknown")
                    .on(SERVICES + "/instances", "", version, persistent, "instances");
            Cli.Result done = load(server.address());
            assertThat(done.status()).as(done.text()).isZero();
            assertThat(done.text())
                    .contains("GB/name with blanks", "clients cannot request this name");
        }
        assertThat(here.read("GA", "gq.alpha.yaml", "tenant", namespace, "show", "all"))
                .contains(
                        "\"content\":\"full content\"",
                        "\"type\":\"properties\"",
                        "\"desc\":\"a description\"",
                        "\"use\":\"usage\"");
        assertThat(here.read("GB", "gq.gamma", "tenant", namespace))
                .as("the gray release is for 127.0.0.1")
                .isEqualTo("beta!");
        assertThat(
                        here.ask(
                                "GET",
                                "/v1/ns/instance/list",
                                "serviceName",
                                "gs.cat",
                                "namespaceId",
                                namespace))
                .contains("\"port\":" + port, "\"port\":" + (port + 1), "\"ephemeral\":false");
    }

    @Test
    void copiesFromServersWithApiV3() throws IOException {
        Path password = Files.writeString(folder.resolve("password3"), "nacos");
        String config = "/v3/admin/cs/config";
        String service = "/v3/admin/ns/service";
        try (RecordedServer server = new RecordedServer(body -> body)) {
            server.on("/v1/auth/login", "", "login-query")
                    .on("/v3/auth/user/login", "", "login-first")
                    .on("/v1/console/server/state", "", "gone")
                    .on("/v3/admin/core/state", "", "state")
                    .on("/v3/admin/core/namespace/list", "", "ns-list")
                    .on(config + "/list", "b3-imp", "list")
                    .on(config + "/list", "", "svc-list-empty")
                    .on(config, "", "get-full")
                    .on(config + "/beta", "b3.full", "get-beta")
                    .on(config + "/beta", "", "get-beta-none")
                    .on(service + "/list", "b3-imp", "svc-list-name")
                    .on(service + "/list", "", "svc-list-empty")
                    .on(service, "", "svc-get-cluster")
                    .on("/v3/admin/ns/instance/list", "", "health-list");
            String[] login = {"--user", "nacos", "--password-file", password.toString()};
            Cli.Result done = load(server.address(), login);
            assertThat(done.status()).as(done.text()).isZero();
        }
        assertThat(here.read("G", "b3.json", "tenant", "b3-imp")).isEqualTo("k: v");
        assertThat(here.read("G", "b3.full", "tenant", "b3-imp")).isEqualTo("beta");
        assertThat(
                        here.ask(
                                "GET",
                                "/v1/ns/instance/list",
                                "serviceName",
                                "gg@@a3.s2",
                                "namespaceId",
                                "b3-imp"))
                .contains("127.31.0.3");
    }

    @Test
    void copiesAccountsSoThatTheirPasswordsKeepWorking() throws IOException {
        String logins = "61-auth-v1";
        try (NodeProcess node =
                        NodeProcess.start(
                                folder.resolve("accounts"),
                                "--set",
                                "nacos.core.auth.enabled=true");
                Curl curl = new Curl(node.address());
                RecordedServer server = new RecordedServer(body -> body)) {
            server.on("/v1/console/server/state", "", "2.5.1", "30-console-v1", "server-state")
                    .on("/v1/auth/users", "", "2.5.1", logins, "users-acc")
                    .on("/v1/auth/roles", "", "2.5.1", logins, "roles-acc")
                    .on("/v1/auth/permissions", "", "2.5.1", logins, "perm-acc");
            List<String> words =
                    new ArrayList<>(
                            List.of(
                                    "migrate",
                                    "accounts",
                                    "--nacos",
                                    server.address(),
                                    "--data",
                                    node.folder().resolve("data").toString()));
            Supplier<Cli.Result> run = () -> Cli.run(words.toArray(String[]::new));
            await().until(() -> node.output(), seen -> seen.contains("administrator: user nacos"));
            Cli.Result first = run.get();
            assertThat(first.status()).as(first.text()).isOne();
            assertThat(first.text())
                    .containsPattern("user nacos +exists on this node with a different password");

            String token =
                    Json.parse(
                                    curl.ask(
                                            "POST",
                                            "/v1/auth/login",
                                            "username",
                                            "alice",
                                            "password",
                                            "pw1"))
                            .text("accessToken", "");
            String[] config = {"dataId", "a", "group", "G", "content", "1", "accessToken", token};
            assertThat(curl.send("GET", CONFIGS, config).statusCode())
                    .as("alice may read")
                    .isEqualTo(404);
            assertThat(curl.send("POST", CONFIGS, config).statusCode())
                    .as("alice may not write")
                    .isEqualTo(403);

            words.add("--overwrite");
            assertThat(run.get().text()).containsPattern("users +0 +1 +4 +0 +0");
            assertThat(run.get().text())
                    .containsPattern(
                            "users +0 +0 +5 +0 +0\nroles +0 +0 +2 +0 +0\npermissions +0 +0 +3 +0"
                                    + " +0");
        }
    }

    @Test
    void compareFindsWhatAServerHasStoredButDoesNotServeYet() throws Exception {
        try (NodeProcess node = NodeProcess.start(folder.resolve("shared"));
                Curl curl = new Curl(node.address())) {
            for (String dataId : List.of("stale", "current")) {
                curl.publish("G", dataId, "新\r\n");
            }
            HttpServer nacos = withStaleCache(node);
            try {
                Cli.Result compared =
                        Cli.run(
                                "migrate",
                                "compare",
                                "--nacos",
                                "127.0.0.1:" + nacos.getAddress().getPort(),
                                "--data",
                                OperatorLogin.dataFolder(node.address()));

                assertThat(compared.status()).as(compared.text()).isEqualTo(1);
                assertThat(compared.text())
                        .containsPattern("G/stale +served content differs")
                        .doesNotContain("G/current");
            } finally {
                nacos.stop(0);
            }
        }
    }

    /** Stands in for a Nacos on the tables of a node, whose cache has an older "stale". */
    private static HttpServer withStaleCache(NodeProcess node) throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    String target = exchange.getRequestURI().toString();
                    HttpURLConnection passed =
                            (HttpURLConnection)
                                    URI.create("http://" + node.address() + target)
                                            .toURL()
                                            .openConnection();
                    // The server stands in for a Nacos whose API v1 needs no login.
                    if (target.contains("/v1/")) {
                        passed.setRequestProperty(
                                "accessToken", OperatorLogin.token(node.address()).orElseThrow());
                    }
                    int status = passed.getResponseCode();
                    boolean isStale =
                            target.contains("dataId=stale") && !target.matches(".*(show|beta)=.*");
                    try (InputStream answer =
                            status == 200 ? passed.getInputStream() : passed.getErrorStream()) {
                        exchange.sendResponseHeaders(status, 0);
                        exchange.getResponseBody()
                                .write(isStale ? "old".getBytes(UTF_8) : answer.readAllBytes());
                    } finally {
                        exchange.close();
                    }
                });
        server.start();
        return server;
    }
}
