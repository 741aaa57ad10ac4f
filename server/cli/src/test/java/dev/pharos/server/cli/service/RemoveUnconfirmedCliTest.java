package dev.pharos.server.cli.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.Language;
import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.grpc.TcpRelay;
import dev.pharos.server.cli.CliMain;
import dev.pharos.server.cli.OperatorFolder;
import dev.pharos.server.settings.Settings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the operator's commands after a proxy has dropped three living providers. */
final class RemoveUnconfirmedCliTest {
    private static final String BROKE = "connections of providers have broken";

    private final RunningNode node;
    private final OperatorFolder login;
    private final List<AutoCloseable> opened = new ArrayList<>();

    RemoveUnconfirmedCliTest(@TempDir Path folder) throws Exception {
        node = new RunningNode(Settings.standard()).asOperator();
        login = new OperatorFolder(folder, node.assembly().httpPort());
        opened.add(login);
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : opened) {
            one.close();
        }
        node.close();
    }

    @Test
    void showsAndRemovesUnconfirmedInstances() throws IOException {

        try (TcpRelay proxy = new TcpRelay(node.assembly().grpcPort())) {
            register(proxy.port(), "orders", "127.0.0.21");
            register(proxy.port(), "carts", "127.0.0.22");
            register(proxy.port(), "users", "127.0.0.23");
        }
        await().untilAsserted(
                        () ->
                                assertThat(get("/actuator/health"))
                                        .contains("instances-unconfirmed", BROKE, "3 in total"));
        assertThat(get("/actuator/prometheus")).contains("pharos_unconfirmed_instances 3.0");
        assertThat(run("show", "orders"))
                .contains("UNCONFIRMED", BROKE, "pharos service remove-unconfirmed orders");
        assertThat(run("show", "orders", "--json")).contains("\"reason\":\"CONNECTIONS_BROKE\"");
        assertThat(get("/v1/ns/instance/list?serviceName=orders"))
                .contains("\"healthy\":true")
                .doesNotContainIgnoringCase("unconfirmed");

        assertThat(run("remove-unconfirmed", "")).startsWith("2 ");
        assertThat(run("remove-unconfirmed", "--namespace", "dev"))
                .startsWith("2 ")
                .contains("need a SERVICE");
        assertThat(run("remove-unconfirmed", "orders"))
                .isEqualTo("0 removed 1 unconfirmed instance");
        assertThat(run("remove-unconfirmed", "carts", "--json"))
                .isEqualTo("0 {\"removed\":1,\"silentNodes\":[]}");

        register(node.assembly().grpcPort(), "users", "127.0.0.23");
        await().untilAsserted(
                        () ->
                                assertThat(run("history", "users"))
                                        .containsPattern(
                                                " confirmed .* the contact with its"
                                                        + " client is back"));
        assertThat(run("remove-unconfirmed")).isEqualTo("0 removed 0 unconfirmed instances");

        await().until(
                        () -> get("/actuator/health"),
                        seen -> !seen.contains("instances-unconfirmed"));
        assertThat(run("history", "orders"))
                .containsPattern(" removed .* an operator has removed")
                .containsPattern(" unconfirmed .* " + BROKE)
                .doesNotContain(" confirmed ");
        assertThat(run("show", "users")).contains("127.0.0.23").doesNotContain("UNCONFIRMED");
    }

    private void register(int grpcPort, String service, String ip) {
        RpcProbe client = RpcProbe.to(grpcPort);
        opened.add(client);
        client.setUp("{\"labels\": {\"module\": \"naming\"}}");
        String request =
                """
   {"type": "registerInstance", "groupName": "DEFAULT_GROUP", "serviceName": "%s",
    "instance": {"ip": "%s", "port": 80}}"""
                        .formatted(service, ip);
        assertThat(RpcProbe.json(client.ask("InstanceRequest", request)))
                .contains("\"resultCode\":200");
    }

    private String get(String path) {
        return node.answer("GET", path, "");
    }

    /** Returns the exit code and all output of a subcommand of {@code service}. */
    private String run(String... words) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        List<String> line = new ArrayList<>(List.of("service"));
        line.addAll(List.of(words));
        line.add(login.option());
        int status = CliMain.run(Language.ENGLISH, out, out, line.toArray(String[]::new));
        return status + " " + text.toString().strip();
    }
}
