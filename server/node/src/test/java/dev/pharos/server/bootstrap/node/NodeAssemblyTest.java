package dev.pharos.server.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.fixtures.ReservedPorts;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.AllowedNetworks;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class NodeAssemblyTest {
    private static final Settings LOCAL =
            Settings.standard()
                    .with(SettingKeys.LISTEN_ADDRESS, "127.0.0.1")
                    .with(SettingKeys.ALLOWED_NETWORKS, AllowedNetworks.LOOPBACK)
                    .with(SettingKeys.PORT, ReservedPorts.first(1000));

    private final List<String> broken = new CopyOnWriteArrayList<>();
    private final SystemRuntime runtime = new SystemRuntime((loop, _) -> broken.add(loop));
    private final NodeHttp http = new NodeHttp();

    @AfterEach
    void close() {
        http.close();
        runtime.close();
        assertThat(broken).isEmpty();
    }

    @Test
    void runsTwoIndependentNodesInOneProcess() throws Exception {
        String instance = "/v1/ns/instance?serviceName=s&ip=10.0.0.1&port=80";
        Settings elsewhere = Settings.standard().with(SettingKeys.CONTEXT_PATH, "/other");
        try (NodeAssembly one =
                        LocalNode.start(
                                runtime, Settings.standard(), InMemoryStorage.components());
                NodeAssembly other =
                        LocalNode.start(runtime, elsewhere, InMemoryStorage.components())) {
            assertThat(call(one, "POST", "/nacos" + instance)).isEqualTo("200 ok");
            assertThat(call(one, "GET", "/nacos" + instance)).contains("10.0.0.1");

            assertThat(call(other, "GET", "/other" + instance)).startsWith("404 ");
            assertThat(call(other, "GET", "/nacos" + instance)).startsWith("404 ");
        }
    }

    @Test
    void isReadyAfterStartAndUnreachableAfterClose() throws Exception {
        // Another process may take a port between its choice and the start.
        NodeAssembly node =
                await().ignoreExceptionsInstanceOf(IOException.class)
                        .until(() -> start(LOCAL.with(SettingKeys.PORT, 0)), Objects::nonNull);
        assertThat(call(node, "GET", "/nacos/v1/console/health/readiness")).isEqualTo("200 OK");
        assertThat(node.grpcPort()).isEqualTo(node.httpPort() + 1000);

        node.close();

        assertThatThrownBy(() -> call(node, "GET", "/nacos/v1/console/health/readiness"))
                .hasCauseInstanceOf(IOException.class);
    }

    @Test
    void errorForATakenPortNamesItsSetting() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            int http = ReservedPorts.one();
            int offset = port - http;
            Settings asGrpc =
                    LOCAL.with(SettingKeys.PORT, http).with(SettingKeys.GRPC_PORT_OFFSET, offset);
            assertThatThrownBy(() -> start(asGrpc))
                    .isInstanceOf(IOException.class)
                    .hasMessage(
                            "port "
                                    + port
                                    + " is taken by another program; choose another port with"
                                    + " server.port, or --port: the gRPC port is this setting plus "
                                    + offset);
        }
    }

    @Test
    void errorNamesTheHttpPortWhenBothPortsAreTaken() throws Exception {
        try (NodeAssembly first =
                LocalNode.start(runtime, Settings.standard(), InMemoryStorage.components())) {
            Settings same = LOCAL.with(SettingKeys.PORT, first.httpPort());
            assertThatThrownBy(() -> start(same))
                    .hasMessage(
                            "port "
                                    + first.httpPort()
                                    + " is taken by another program; choose another port with"
                                    + " server.port, or --port");
        }
    }

    @Test
    void errorForAForeignListenAddressNamesItsSetting() {
        assertThatThrownBy(() -> start(LOCAL.with(SettingKeys.LISTEN_ADDRESS, "198.51.100.9")))
                .isInstanceOf(SettingException.class)
                .hasMessage(
                        "server.address: 198.51.100.9 (expected: an address or host name of "
                                + "this machine,"
                                + " or empty)");
    }

    @Test
    void failedStartClosesAllSockets() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            int grpc = ReservedPorts.one();
            Settings asHttp =
                    LOCAL.with(SettingKeys.PORT, port)
                            .with(SettingKeys.GRPC_PORT_OFFSET, grpc - port);
            assertThatThrownBy(() -> start(asHttp))
                    .isInstanceOf(IOException.class)
                    .hasMessage(
                            "port "
                                    + port
                                    + " is taken by another program; choose another port with"
                                    + " server.port, or --port");
            await().until(() -> isFree(grpc));
        }
    }

    @Test
    void answersConsolesAtTheirOwnPort() throws Exception {
        int port = ReservedPorts.one();
        try (NodeAssembly _ = start(LOCAL.with(SettingKeys.CONSOLE_PORT, port))) {
            assertThat(call(port, "GET", "/v3/console/health/liveness"))
                    .isEqualTo("200 {\"code\":0,\"message\":\"success\",\"data\":\"ok\"}");
            assertThat(call(port, "GET", "/nacos/v1/ns/instance/list?serviceName=s"))
                    .startsWith("404 ");
        }
        await().until(() -> isFree(port));
    }

    @Test
    void listsInstancesForPrometheus() throws Exception {
        try (NodeAssembly node = start(LOCAL.with(SettingKeys.PROMETHEUS_DISCOVERY, true))) {
            call(
                    node,
                    "POST",
                    "/nacos/v1/ns/instance?serviceName=s&ip=10.0.0.1&port=80&metadata=my-zone%3Da");
            String target =
                    "200 [{\"targets\":[\"10.0.0.1:80\"],\"labels\":{\"__meta_clusterName\":"
                            + "\"DEFAULT\",\"__meta_groupName\":\"DEFAULT_GROUP\","
                            + "\"__meta_namespaceId\":\"public\",\"__meta_serviceName\":\"s\","
                            + "\"my_zone\":\"a\"}}]";
            String namespace = "/nacos/prometheus/namespaceId/public";
            assertThat(call(node, "GET", "/nacos/prometheus")).isEqualTo(target);
            assertThat(call(node, "GET", namespace + "/service/s")).isEqualTo(target);
            assertThat(call(node, "GET", namespace + "/service/other")).isEqualTo("200 []");

            call(node, "POST", "/nacos/v1/ns/instance?serviceName=six&ip=::1&port=80");
            assertThat(call(node, "GET", namespace + "/service/six")).contains("[\"[::1]:80\"]");
        }
    }

    @Test
    void startsWithoutATakenConsolePort() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            NodeComponents components = InMemoryStorage.components();
            int port = taken.getLocalPort();
            Settings settings = LOCAL.with(SettingKeys.CONSOLE_PORT, port);
            try (NodeAssembly node = NodeAssembly.start(runtime, settings, components)) {
                assertThat(call(node, "GET", "/nacos/v3/console/health/liveness"))
                        .startsWith("200 ");
                assertThat(components.findings().now())
                        .singleElement()
                        .satisfies(
                                finding ->
                                        assertThat(finding.cause())
                                                .contains(port + " is taken by another program"));
            }
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    @Test
    void refusesAGrpcPortOutOfRange() {
        assertThatThrownBy(() -> start(LOCAL.with(SettingKeys.PORT, 65_000)))
                .isInstanceOf(SettingException.class)
                .hasMessageContaining("makes the gRPC port 66000");
    }

    private NodeAssembly start(Settings settings) throws IOException, SettingException {
        return NodeAssembly.start(runtime, settings, InMemoryStorage.components());
    }

    private String call(NodeAssembly node, String method, String path)
            throws IOException, InterruptedException {
        return call(node.httpPort(), method, path);
    }

    private String call(int port, String method, String path) {
        return http.answer(NodeHttp.request(port, method, path));
    }
}
