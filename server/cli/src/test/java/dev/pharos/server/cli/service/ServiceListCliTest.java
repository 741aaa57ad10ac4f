package dev.pharos.server.cli.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.pharos.core.model.Language;
import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.grpc.TcpRelay;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.cli.CliMain;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how the lists of services show the providers that a proxy has dropped. */
final class ServiceListCliTest {
    private final List<AutoCloseable> opened = new ArrayList<>();
    private int providers;

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : opened.reversed()) {
            one.close();
        }
    }

    @Test
    void countsUnconfirmedInstances() throws Exception {
        RunningNode node = start(Settings.standard().with(SettingKeys.AUTH_ADMIN, false));
        int port = node.assembly().httpPort();
        node.ask("POST", "/v1/ns/service", "groupName=other&serviceName=orders");
        try (TcpRelay proxy = new TcpRelay(node.assembly().grpcPort())) {
            provide(proxy, "public", "orders", 3);
            provide(proxy, "dev", "orders", 2);
            await().untilAsserted(
                            () ->
                                    assertThat(list(port))
                                            .containsPattern("orders +3 +3")
                                            .doesNotContainIgnoringCase("unconfirmed"));
        }

        await().untilAsserted(
                        () ->
                                assertThat(list(port))
                                        .containsPattern("HEALTHY +UNCONFIRMED")
                                        .containsPattern("shop +orders +3 +3 +3")
                                        .containsPattern("other +orders +0 +0 +0")
                                        .contains("pharos service show"));
        await().untilAsserted(
                        () ->
                                assertThat(list(port, "--namespace=dev"))
                                        .containsPattern("orders +2 +2 +2"));
        assertThat(list(Language.CHINESE, port)).contains("未确认").doesNotContain("unconfirmed");
        assertThat(Json.parse(list(port, "--json")).objects("services"))
                .extracting(
                        one ->
                                one.text("groupName", "")
                                        + " "
                                        + one.number("ipCount", -1)
                                        + " "
                                        + one.number("unconfirmedCount", -1))
                .containsExactly("other 0 0", "shop 3 3");
        assertThat(node.answer("GET", "/v1/ns/catalog/services?pageNo=1&pageSize=9", ""))
                .contains("orders")
                .doesNotContainIgnoringCase("unconfirmed");
    }

    @Test
    void countsOnlyWhatTheCallerMayRead() throws Exception {
        RunningNode node = start(Settings.standard());
        String admin = node.admin();
        String reader = node.user(admin, "ann", "dev:shop:naming/orders", "r");
        String stranger = node.user(admin, "bob", "prod:*:*", "r");
        try (TcpRelay proxy = new TcpRelay(node.assembly().grpcPort())) {
            provide(proxy, "dev", "orders", 3);
            provide(proxy, "dev", "carts", 2);
        }

        for (String route : List.of("admin/ops/service/unconfirmed", "console/ops/service/list")) {
            String path = "/v3/" + route + "?namespaceId=dev";
            await().untilAsserted(
                            () ->
                                    assertThat(node.answer("GET", path, "", "accessToken", admin))
                                            .contains(
                                                    "\"unconfirmedCount\":3",
                                                    "\"unconfirmedCount\":2"));
            assertThat(node.answer("GET", path, "", "accessToken", reader))
                    .contains("orders", "\"unconfirmedCount\":3")
                    .doesNotContain("carts");
            assertThat(node.status("GET", path, "accessToken", stranger)).isEqualTo(403);
        }
        assertThat(list(node.assembly().httpPort(), "--namespace=dev", "--json"))
                .as("without a login")
                .contains("orders")
                .doesNotContainIgnoringCase("unconfirmed");
    }

    @Test
    void listsTheServicesOfANodeThatHasNoCounts() throws IOException {
        HttpServer older =
                HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        opened.add(() -> older.stop(0));
        String service = "{\"name\":\"orders\",\"groupName\":\"shop\",\"ipCount\":3}";
        older.createContext(
                "/nacos/v1/ns/catalog/services",
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody()
                                .write(("{\"serviceList\":[" + service + "]}").getBytes(UTF_8));
                    }
                });
        older.start();
        int port = older.getAddress().getPort();

        assertThat(list(port))
                .containsPattern("shop +orders +3")
                .doesNotContainIgnoringCase("unconfirmed");
        assertThat(list(port, "--json")).isEqualTo("{\"services\":[" + service + "]}");
    }

    private RunningNode start(Settings settings) throws Exception {
        RunningNode node = new RunningNode(settings);
        opened.add(node);
        return node;
    }

    /** Registers living providers through a proxy. Each provider has its own IP address. */
    private void provide(TcpRelay proxy, String namespace, String service, int count)
            throws IOException {
        for (int i = 0; i < count; i++) {
            providers++;
            String ip = "127.0.1." + providers;
            ServerSocket socket = new ServerSocket(0, 100, InetAddress.ofLiteral(ip));
            RpcProbe client = RpcProbe.to(proxy.port());
            opened.addAll(List.of(socket, client));
            client.setUp("{\"labels\": {\"module\": \"naming\"}}");
            String request =
                    """
                    {"type": "registerInstance", "namespace": "%s", "groupName": "shop",
                     "serviceName": "%s", "instance": {"ip": "%s", "port": %d}}"""
                            .formatted(namespace, service, ip, socket.getLocalPort());
            assertThat(RpcProbe.json(client.ask("InstanceRequest", request)))
                    .contains("\"resultCode\":200");
        }
    }

    private static String list(int port, String... flags) {
        return list(Language.ENGLISH, port, flags);
    }

    /** Returns all output of {@code service list}, which must succeed. */
    private static String list(Language language, int port, String... flags) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        List<String> line =
                new ArrayList<>(List.of("service", "list", "--server=127.0.0.1:" + port));
        line.addAll(List.of(flags));
        int status = CliMain.run(language, out, out, line.toArray(String[]::new));
        assertThat(status).as(text.toString()).isZero();
        return text.toString().strip();
    }
}
