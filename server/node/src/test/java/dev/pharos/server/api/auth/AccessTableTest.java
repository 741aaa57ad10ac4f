package dev.pharos.server.api.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.endpoint.Access;
import dev.pharos.server.api.endpoint.Operation;
import dev.pharos.server.api.endpoint.Operation.Variant;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.bootstrap.cluster.StateProbe;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.bootstrap.node.NodeHttp;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeAddress;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends requests without a login, and compares the answers with the manual's access table. */
final class AccessTableTest {
    private static final String PUBLIC = "203.0.113.9";
    private static final String READ = "/v1/cs/configs?dataId=app&group=G";
    private static final String SEARCH =
            "/v1/cs/configs?search=blur&dataId=&group=&pageNo=1&pageSize=9";
    private static final String BROWSER = "Mozilla/5.0 (X11; Linux x86_64) Chrome/140.0";

    /** The words that no route above row 6 may have, apart from the routes that list members. */
    private static final String OF_OPERATORS =
            ".*(search=|searchDetail|export|import|clone|/cs/history|delType|namespace/|namespaces"
                    + "|switches|/ns/client|subscribers|/auth/(users$|role|permission|token)).*";

    private enum Sender {
        NEIGHBOUR("X-Forwarded-For", "10.7.0.9"),
        STRANGER("X-Forwarded-For", PUBLIC),
        OTHER_PAGE("Origin", "https://page.example");

        private final String header;
        private final String value;

        Sender(String header, String value) {
            this.header = header;
            this.value = value;
        }
    }

    private record Switches(boolean clients, boolean admin, boolean console) {
        Settings settings() {
            return Settings.standard()
                    .with(SettingKeys.AUTH_CLIENTS, clients)
                    .with(SettingKeys.AUTH_ADMIN, admin)
                    .with(SettingKeys.AUTH_CONSOLE, console)
                    .with(SettingKeys.PROMETHEUS_DISCOVERY, true);
        }

        /** Returns whether the setting of a path's API requires logins. */
        boolean ofApi(String path) {
            if (path.matches("/v[13]/auth/.*")) {
                return admin || console;
            }
            return path.startsWith("/v3/admin/")
                    ? admin
                    : path.startsWith("/v3/console/") ? console : clients;
        }

        boolean serves(Access access, String path, Sender sender) {
            if (access.row() == 1 || sender != Sender.NEIGHBOUR) {
                return access.row() == 1;
            }
            return switch (access.row()) {
                case 4 -> access == Access.NEIGHBOUR || !ofApi(path);
                case 5 -> !clients;
                default ->
                        access != Access.ALWAYS_ADMIN
                                && !ofApi(path)
                                && (path.startsWith("/v3/console/") || (!admin && !clients));
            };
        }
    }

    @ParameterizedTest
    @CsvSource({
        "false,true,true",
        "true,true,true",
        "false,false,true",
        "true,false,false",
        "false,true,false",
        "false,false,false"
    })
    void everyRouteFollowsItsRow(boolean clients, boolean admin, boolean console) throws Exception {
        var switches = new Switches(clients, admin, console);
        List<String> wrong = new ArrayList<>();
        try (var node = new RunningNode(switches.settings());
                var http = new NodeHttp()) {
            for (Operation operation : node.assembly().operations()) {
                for (Variant variant : operation.variants()) {
                    for (Sender sender : Sender.values()) {
                        String target = target(operation, variant);
                        var request =
                                NodeHttp.request(
                                                node.assembly().httpPort(),
                                                operation.method(),
                                                "/nacos" + target)
                                        .header(sender.header, sender.value);
                        boolean expected =
                                switches.serves(variant.access(), operation.path(), sender);
                        if (isServed(http, request) != expected) {
                            wrong.add(sender + " " + operation.method() + " " + target);
                        }
                    }
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    /** A handler may refuse a served request for its own reasons, but with other words. */
    private static boolean isServed(NodeHttp http, HttpRequest.Builder request) throws Exception {
        // An event stream has no end.
        HttpResponse<InputStream> response = http.send(request, BodyHandlers.ofInputStream());
        try (InputStream body = response.body()) {
            return response.statusCode() != 403
                    || !new String(body.readAllBytes(), UTF_8).contains("user not found");
        }
    }

    private static String target(Operation operation, Variant variant) {
        String query =
                variant.condition().stream()
                        .map(
                                one ->
                                        one.name()
                                                + "="
                                                + one.values().stream().findFirst().orElse("true"))
                        .collect(Collectors.joining("&"));
        return operation.path().replace("*", "x") + "?" + query;
    }

    @Test
    void operatorsWorkIsInTheLastRow() throws Exception {
        try (var node = new RunningNode(Settings.standard())) {
            List<String> above = new ArrayList<>();
            for (Operation operation : node.assembly().operations()) {
                operation.variants().stream()
                        .filter(variant -> variant.access().row() < 6)
                        .forEach(variant -> above.add(target(operation, variant)));
            }
            assertThat(above).hasSizeGreaterThan(100).noneMatch(one -> one.matches(OF_OPERATORS));
        }
    }

    @ParameterizedTest
    @CsvSource({"false,true", "true,true", "false,false", "true,false"})
    void everyGrpcTypeFollowsItsRow(boolean clients, boolean admin) throws Exception {
        try (var node = new RunningNode(new Switches(clients, admin, true).settings())) {
            String token = node.admin();
            for (Sender sender : List.of(Sender.NEIGHBOUR, Sender.STRANGER)) {
                try (RpcProbe probe =
                        RpcProbe.behindProxy(
                                node.assembly().grpcPort(), sender.header, sender.value)) {
                    probe.setUp("{\"clientVersion\":\"Nacos-Java-Client:v3.0.3\"}");
                    for (String type : node.assembly().payloadTypes()) {
                        boolean isOfOperator = type.equals("ConfigFuzzyWatchRequest");
                        boolean isServed =
                                sender == Sender.NEIGHBOUR && !clients && !(isOfOperator && admin);
                        assertThat(isRefused(probe, type, Map.of()))
                                .as("%s %s", sender, type)
                                .isEqualTo(!isServed);
                        assertThat(isRefused(probe, type, Map.of("accessToken", token)))
                                .as("%s %s with a login", sender, type)
                                .isFalse();
                    }
                }
            }
        }
    }

    private static boolean isRefused(RpcProbe probe, String type, Map<String, String> headers) {
        var request = new Payload(type, headers, "", "{}".getBytes(UTF_8));
        Payload response = probe.askLater(RpcProbe.bytes(request)).join();
        return Json.parse(response.json()).integer("errorCode", 0) == 403;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            X-Forwarded-For | 10.0.0.1, 172.31.0.1,192.168.1.1:80       | 404
            X-Forwarded-For | 100.64.0.1, fd00::1, fe80::1%eth0         | 404
            X-Forwarded-For | ::ffff:10.0.0.1, 169.254.0.1              | 404
            X-Forwarded-For | 10.0.0.1, 203.0.113.9                     | 403
            X-Forwarded-For | 203.0.113.9, 10.0.0.1                     | 403
            X-Forwarded-For | 172.32.0.1                                | 403
            X-Forwarded-For | unknown                                   | 403
            X-Real-IP       | 2001:db8::1                               | 403
            Forwarded       | for=10.0.0.1;proto=https;by=203.0.113.9   | 404
            Forwarded       | for=10.0.0.1, For="[2001:db8::1]:4711"    | 403
            Sec-Fetch-Site  | same-origin                               | 404
            Sec-Fetch-Site  | none                                      | 404
            Sec-Fetch-Site  | same-site                                 | 403
            Referer         | http://page.example/a?b                   | 403
            Origin          | null                                      | 403
            Origin          | https://portal.example                    | 404
            User-Agent      | Mozilla/5.0 WindowsPowerShell/5.1         | 404
            """)
    void headersOnlyTakeRightsAway(String header, String value, int status) throws Exception {
        Settings settings =
                Settings.standard().with(SettingKeys.HTTP_ORIGINS, "https://portal.example");
        try (var node = new RunningNode(settings)) {
            assertThat(node.status("GET", READ, header, value)).isEqualTo(status);
        }
    }

    /** Over plain HTTP, a browser does not say which site has sent a request. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            10.0.0.1:8848        | Referer: http://10.0.0.1:8848/nacos/   | 404
            [fd00::1]:8848       | Origin: http://[fd00::1]:8848          | 404
            nacos:8848           | Upgrade-Insecure-Requests: 1           | 404
            listed.example:8848  | Origin: http://listed.example:8848     | 404
            10.0.0.1:8848        | Origin: http://10.0.0.1:3000           | 403
            10.0.0.1:8848        | Accept: image/png                      | 403
            rebound.example:8848 | Referer: http://rebound.example:8848/  | 403
            """)
    void aBrowserIsServedOnlyForThePagesOfTheNode(String host, String header, int status)
            throws Exception {
        Settings settings =
                Settings.standard().with(SettingKeys.HTTP_ORIGINS, "http://listed.example:8848");
        try (var node = new RunningNode(settings);
                var socket =
                        new Socket(InetAddress.getLoopbackAddress(), node.assembly().httpPort())) {
            String request =
                    String.join(
                            "\r\n",
                            "GET /nacos" + READ + " HTTP/1.0",
                            "Host: " + host,
                            header,
                            "User-Agent: " + BROWSER,
                            "Accept-Language: en",
                            "",
                            "");
            socket.getOutputStream().write(request.getBytes(UTF_8));
            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .containsPattern("^HTTP/1.[01] " + status);
        }
    }

    @Test
    void aHiddenFrameRegistersNothing() throws Exception {
        String beat =
                "/v1/ns/api/clientBeat?dom=s&beat=%7B%22ip%22:%22127.0.0.1%22,%22port%22:80%7D";
        try (var node = new RunningNode(Settings.standard())) {
            assertThat(
                            node.status(
                                    "GET",
                                    beat,
                                    "User-Agent",
                                    BROWSER,
                                    "Accept-Language",
                                    "en",
                                    "Upgrade-Insecure-Requests",
                                    "1"))
                    .isEqualTo(403);
            assertThat(node.status("GET", beat)).isEqualTo(200);
        }
    }

    @Test
    void theToolsOfAnUntrustedMachineLearnWhyTheySeeNothing() throws Exception {
        try (var node =
                new RunningNode(
                        Settings.standard().with(SettingKeys.TRUSTED_NETWORKS, "10.0.0.0/8"))) {
            assertThat(node.answer("GET", "/actuator/health", "", "Pharos-Errors", "coded"))
                    .startsWith("403")
                    .contains("pharos.auth.trusted-networks");
            assertThat(
                            new StateProbe("/nacos", Optional.empty())
                                    .ask(new NodeAddress("127.0.0.1", node.assembly().httpPort())))
                    .isPresent();
        }
    }

    @Test
    void theSettingReplacesTheTrustedNetworks() throws Exception {
        try (var node =
                new RunningNode(
                        Settings.standard().with(SettingKeys.TRUSTED_NETWORKS, "10.0.0.0/8"))) {
            assertThat(node.answer("GET", READ, "", "X-Forwarded-For", "10.0.0.1"))
                    .startsWith("403")
                    .contains("127.0.0.1", "pharos.auth.trusted-networks");
            assertThat(node.status("GET", READ, "accessToken", InMemoryStorage.OPERATOR_TOKEN))
                    .isEqualTo(404);
        }
        String extended = "default, 203.0.113.0/24, !10.9.0.0/16";
        try (var node =
                new RunningNode(Settings.standard().with(SettingKeys.TRUSTED_NETWORKS, extended))) {
            assertThat(node.status("GET", READ, "X-Forwarded-For", PUBLIC + ",10.8.0.1"))
                    .isEqualTo(404);
            assertThat(node.status("GET", READ, "X-Forwarded-For", "10.9.0.1")).isEqualTo(403);
        }
    }

    @Test
    void theAnnouncedAddressOfTheNodeIsTrusted() throws Exception {
        try (var node =
                new RunningNode(Settings.standard().with(SettingKeys.ANNOUNCED_ADDRESS, PUBLIC))) {
            assertThat(node.status("GET", READ, "X-Forwarded-For", PUBLIC)).isEqualTo(404);
        }
    }

    @Test
    void aRightPasswordGivesARealTokenAndAWrongOneStillGetsTheRowOfApplications() throws Exception {
        try (var node = new RunningNode(Settings.standard())) {
            node.user(node.admin(), "ann", "public:G:*", "r");
            String right = sdkToken(node, "username=ann&password=pw");
            String wrong = sdkToken(node, "username=nacos&password=nacos");

            assertThat(node.status("GET", READ, "accessToken", right, "X-Real-IP", PUBLIC))
                    .isEqualTo(404);
            assertThat(node.status("GET", SEARCH, "accessToken", right)).isEqualTo(200);
            assertThat(node.status("GET", READ + "&tenant=other", "accessToken", right))
                    .isEqualTo(404);
            assertThat(
                            node.status(
                                    "GET",
                                    READ + "&tenant=other",
                                    "accessToken",
                                    right,
                                    "X-Real-IP",
                                    PUBLIC))
                    .isEqualTo(403);
            assertThat(node.status("GET", READ, "accessToken", wrong)).isEqualTo(404);
            assertThat(node.answer("GET", SEARCH, "", "accessToken", wrong))
                    .startsWith("403")
                    .contains("pharos token create");
            assertThat(
                            node.answer(
                                    "POST",
                                    "/v1/auth/login",
                                    "username=nacos&password=nacos",
                                    "X-Real-IP",
                                    PUBLIC))
                    .startsWith("403");
        }
    }

    private static String sdkToken(RunningNode node, String form) throws Exception {
        return Json.parse(node.ask("POST", "/v1/auth/login", form).body()).text("accessToken", "");
    }

    @Test
    void aRefusedLongPollIsAnsweredLate() throws Exception {
        try (var node = new RunningNode(Settings.standard())) {
            long begun = System.nanoTime();
            String answer =
                    node.answer(
                            "POST",
                            "/v1/cs/configs/listener",
                            "Listening-Configs=app%02G%02%01",
                            "X-Real-IP",
                            PUBLIC,
                            "Long-Pulling-Timeout",
                            "30000");

            assertThat(answer).startsWith("403");
            assertThat(Duration.ofNanos(System.nanoTime() - begun))
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(2));
        }
    }

    @Test
    void theServerIdentityCountsOnlyIfASettingAsksForIt() throws Exception {
        Settings settings =
                Settings.standard()
                        .with(SettingKeys.IDENTITY_KEY, "nacos")
                        .with(SettingKeys.IDENTITY_VALUE, "nacos");
        for (boolean isOn : List.of(false, true)) {
            try (var node = new RunningNode(settings.with(SettingKeys.SERVER_IDENTITY, isOn))) {
                assertThat(node.status("GET", SEARCH, "nacos", "nacos"))
                        .isEqualTo(isOn ? 200 : 403);
            }
        }
    }

    @Test
    void aUserSeesOnlyTheNamespacesThatTheUserMayRead() throws Exception {
        try (var node = new RunningNode(Settings.standard())) {
            String admin = node.admin();
            for (String id : List.of("open", "closed")) {
                node.ask(
                        "POST",
                        "/v1/console/namespaces",
                        "customNamespaceId=" + id + "&namespaceName=" + id);
                for (String mark : List.of("protection", "syntax-check")) {
                    assertThat(
                                    node.status(
                                            "PUT",
                                            "/v3/admin/ops/namespace/"
                                                    + mark
                                                    + "?namespaceId="
                                                    + id,
                                            "accessToken",
                                            admin))
                            .isEqualTo(200);
                }
            }
            String ann = node.user(admin, "ann", "open:G:naming/*", "r");

            for (String list :
                    List.of(
                            "/v1/console/namespaces",
                            "/v2/console/namespace/list",
                            "/v3/console/core/namespace/list",
                            "/v3/console/ops/namespace/protection",
                            "/v3/admin/ops/namespace/syntax-check")) {
                assertThat(node.answer("GET", list, "", "accessToken", ann))
                        .contains("\"open\"")
                        .doesNotContain("closed");
            }
            assertThat(
                            node.status(
                                    "GET",
                                    "/v2/console/namespace?namespaceId=closed",
                                    "accessToken",
                                    ann))
                    .isEqualTo(403);
            assertThat(
                            node.answer(
                                    "GET",
                                    "/v3/console/core/namespace/exist?customNamespaceId=closed",
                                    "",
                                    "accessToken",
                                    ann))
                    .contains("false");
        }
    }

    @Test
    void theAuditTrailHasTheAddressOfTheConnection() throws Exception {
        try (var node = new RunningNode(Settings.standard())) {
            String admin = node.admin();
            node.ask("POST", READ, "content=a", "X-Forwarded-For", "10.1.2.3");
            node.ask(
                    "POST",
                    "/v3/auth/user",
                    "username=ann&password=pw",
                    "X-Forwarded-For",
                    "10.1.2.3",
                    "accessToken",
                    admin);

            String trail = node.answer("GET", "/v3/auth/audit", "", "accessToken", admin);
            assertThat(trail.split("\"ip\":\"10.1.2.3\",\"connectionIp\":\"127.0.0.1\"", -1))
                    .hasSize(3);
            assertThat(node.readDetails("G", "app")).contains("\"createIp\":\"10.1.2.3\"");
        }
    }
}
