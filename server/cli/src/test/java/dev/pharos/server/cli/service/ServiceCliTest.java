package dev.pharos.server.cli.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Language;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.bootstrap.node.LocalNode;
import dev.pharos.server.bootstrap.node.NodeAssembly;
import dev.pharos.server.cli.CliMain;
import dev.pharos.server.cli.OperatorFolder;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.settings.Settings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Events, the search by address, and the lists of the console, at one node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ServiceCliTest {
    private final SystemRuntime runtime = new SystemRuntime((_, _) -> {});
    private final NodeAssembly node;
    private final String server;
    private final NodeClient client;
    private final OperatorFolder login;

    private record Result(int status, String out, String err) {}

    ServiceCliTest(@TempDir Path folder) throws Exception {
        Settings open = Settings.standard();
        node = LocalNode.start(runtime, open, InMemoryStorage.components());
        server = "127.0.0.1:" + node.httpPort();
        client = NodeClient.forAddress(server).withToken(InMemoryStorage.OPERATOR_TOKEN);
        login = new OperatorFolder(folder, node.httpPort());
        register("orders", "127.0.1.10", "weight", "1");
        register("orders", "127.0.1.2", "enabled", "false");
        register("orders", "127.0.1.1", "weight", "5");
        register("Zones", "127.0.1.2", "weight", "0");
        register("carts", "127.0.1.3", "weight", "1");
    }

    private void register(String service, String ip, String name, String value) throws IOException {
        String lasting = "preserved.heart.beat.timeout=3600000,preserved.ip.delete.timeout=3600000";
        client.send(
                "/v1/ns/instance",
                service.equals("carts") ? Map.of("X-Forwarded-For", "10.2.0.7") : Map.of(),
                Map.of(
                        "serviceName",
                        service,
                        "ip",
                        ip,
                        "port",
                        "80",
                        "metadata",
                        lasting,
                        name,
                        value));
    }

    /** Uses a namespace that the lists of the other tests do not show. */
    private void registerAndRemove(String service, String ip) throws IOException {
        Map<String, String> instance =
                Map.of("namespaceId", "past", "serviceName", service, "ip", ip, "port", "80");
        client.send("/v1/ns/instance", Map.of(), instance);
        client.delete("/v1/ns/instance", instance);
    }

    @AfterAll
    void stop() throws Exception {
        login.close();
        node.close();
        runtime.close();
    }

    @Test
    void showsTheHistoryOfAService() {
        assertThat(run("history", "orders", "--address", "127.0.1.2:80").out())
                .containsPattern(
                        " [0-9:]{8} +127.0.1.2:80 +disabled +[^ ]+ +request from 127.0.0.1")
                .doesNotContain("127.0.1.1:80");
        assertThat(run("history", "orders", "--last", "1").err())
                .contains("3 older events are left out");
        assertThat(Json.parse(run("history", "orders", "--json").out()).objects("events"))
                .extracting(event -> event.text("event", "") + " " + event.text("ip", ""))
                .containsExactly(
                        "REGISTERED 127.0.1.1",
                        "DISABLED 127.0.1.2",
                        "REGISTERED 127.0.1.2",
                        "REGISTERED 127.0.1.10");
        assertThat(run("history", "unknown").err())
                .contains("no such event is known", "only while they run");
    }

    @Test
    void takesTheGroupFromTheName() throws IOException {
        registerAndRemove("shop@@tills", "127.0.1.4");

        assertThat(run("history", "shop@@tills", "--namespace", "past").out())
                .containsPattern("127.0.1.4:80 +registered");
    }

    @Test
    void namesTheCallerBehindAProxy() {
        assertThat(run("history", "carts").out()).contains("request from 10.2.0.7");
    }

    @Test
    void findsAnAddressInAllServices() {
        assertThat(run("find", "127.0.1.2").out())
                .containsPattern("public +DEFAULT_GROUP +orders +127.0.1.2:80 +true +false")
                .contains("Zones")
                .doesNotContain("carts");
        assertThat(run("find", "127.0.1.2:81").status()).isEqualTo(1);
    }

    @Test
    void findsAnInstanceThatIsGone() throws IOException {
        registerAndRemove("stock", "127.0.1.5");
        Result result = run("find", "127.0.1.5");

        assertThat(result.out())
                .containsPattern(
                        "past +DEFAULT_GROUP +stock +127.0.1.5:80 +\\S+ \\S+ +request from");
        assertThat(result.status()).isEqualTo(1);
        assertThat(run("find", "127.0.1.6").err())
                .contains("no removal is recorded for that address");
    }

    @Test
    void filtersAndSortsServicesBeforeItPagesThem() throws IOException {
        assertThat(listed("service", "serviceName", Map.of("sort", "name")))
                .containsExactly("carts", "orders", "Zones");
        assertThat(
                        listed(
                                "service",
                                "serviceName",
                                Map.of("sort", "callable", "descending", "true", "pageSize", "2")))
                .containsExactly("orders", "carts");
        assertThat(listed("service", "serviceName", Map.of("state", "disabled")))
                .containsExactly("orders");
        assertThat(client.find("/v3/console/ops/service/list", Map.of("sort", "size")).body())
                .contains("one of NAME, GROUP, CALLABLE");
    }

    @Test
    void filtersAndSortsInstancesBeforeItPagesThem() throws IOException {
        assertThat(
                        listed(
                                "instance",
                                "ip",
                                Map.of(
                                        "serviceName",
                                        "orders",
                                        "sort",
                                        "weight",
                                        "descending",
                                        "true",
                                        "pageSize",
                                        "1")))
                .containsExactly("127.0.1.1");
        assertThat(listed("instance", "ip", Map.of("serviceName", "orders", "state", "callable")))
                .containsExactly("127.0.1.1", "127.0.1.10");
        assertThat(
                        listed(
                                "instance",
                                "ip",
                                Map.of("serviceName", "orders", "address", "127.0.1.1")))
                .containsExactly("127.0.1.1");
    }

    private List<String> listed(String subject, String member, Map<String, String> query)
            throws IOException {
        return client
                .object("/v3/console/ops/" + subject + "/list", query)
                .object("data")
                .orElseThrow()
                .objects("pageItems")
                .stream()
                .map(item -> item.text(member, ""))
                .toList();
    }

    private Result run(String... words) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        List<String> line = new ArrayList<>(List.of("service"));
        line.addAll(List.of(words));
        line.add(login.option());
        int status =
                CliMain.run(
                        Language.ENGLISH,
                        new PrintWriter(out),
                        new PrintWriter(err),
                        line.toArray(String[]::new));
        return new Result(status, out.toString(), err.toString());
    }
}
