package dev.pharos.testkit.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.client.GrpcTestClient;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.EmbeddedNode;
import dev.pharos.testkit.cluster.OperatorLogin;
import dev.pharos.testkit.cluster.TestCertificate;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.remedy.PrintedRemedy;
import dev.pharos.testkit.remedy.RunsRemedy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Links between Pharos nodes with special settings: logins, TLS, limits, one database, and three
 * sites.
 */
final class LinkSetupTest {
    private static final String PASSWORD = "a password with & and 中";

    @TempDir private Path folder;
    private final Deque<AutoCloseable> closing = new ArrayDeque<>();

    @AfterEach
    void stop() throws Exception {
        while (!closing.isEmpty()) {
            closing.pop().close();
        }
    }

    private Site start(String name, Map<String, String> settings) throws Exception {

        EmbeddedNode node = EmbeddedNode.start(folder.resolve(name), FreePorts.forNode(), settings);
        closing.push(node);
        Site site = new Site(node.address(), "");
        closing.push(site);
        return site;
    }

    @Test
    @RunsRemedy(FindingKind.LINK_LOGIN_REFUSED)
    void logsInAndNeverShowsOrExportsThePassword() throws Exception {
        Site there = start("there", Map.of("nacos.core.auth.enabled", "true"));
        there.curl.ask("POST", "/v3/auth/user/admin", "password", PASSWORD);
        Site here = start("here", Map.of());
        here.register("orders", 81);
        assertThat(here.link("add", "old", "--to", there.address).text())
                .contains("Log in as an administrator of that server with --user");
        Path file = Files.writeString(folder.resolve("password"), "wrong");
        String[] login = {"--user", "nacos", "--password-file", file.toString()};
        assertThat(here.link(adding(there, login)).text()).contains("refuses the login of nacos");

        Files.writeString(file, "\uFEFF" + PASSWORD + "\r\n", StandardCharsets.UTF_16LE);
        here.linkOk(adding(there, login));
        here.awaitStatus("old: in sync", "1 copied to old");
        Path backup = folder.resolve("backup");
        here.backUp(backup);
        assertThat(
                        List.of(
                                new String(Files.readAllBytes(backup), StandardCharsets.UTF_8),
                                here.linkOk("status", "--json"),
                                here.curl.ask("GET", "/v3/console/ops/audit")))
                .noneMatch(text -> text.contains("a password with"));
        assertThat(here.link("change", "old", "--to", "127.0.0.1:1").text())
                .contains("a password together with a user");

        here.linkOk("remove", "old");
        assertThat(
                        Cli.run(
                                        "restore",
                                        backup.toString(),
                                        "--data",
                                        folder.resolve("restored").toString())
                                .text())
                .contains("restored into", "pharos link change old --user");
        Site restored = start("restored", Map.of());
        restored.register("orders", 82);
        restored.awaitStatus("pharos link change");
        await().untilAsserted(
                        () ->
                                assertThat(Cli.runAt(restored.address, "doctor").text())
                                        .startsWith("link-login-refused (old): "));
        PrintedRemedy remedy =
                PrintedRemedy.await(FindingKind.LINK_LOGIN_REFUSED, folder.resolve("restored"));
        assertThat(remedy.attempt("link status").text()).contains("old: ");
        remedy.run("link change", "nacos", "--password-file", file.toString());
        remedy.awaitEnd();
        restored.awaitStatus("old: in sync", "1 copied to old");
    }

    private static String[] adding(Site there) {
        return adding(there, loginAt(there));
    }

    private static String[] adding(Site there, String... login) {
        return Site.concat(new String[] {"add", "old", "--to", there.address, "--apply"}, login);
    }

    private static String[] loginAt(Site there) {
        return OperatorLogin.optionsFor(there.address).toArray(String[]::new);
    }

    /** Returns the words of a command that adds a link to a site, and logs in there. */
    private static String[] adding(String name, Site there, String... options) {
        String[] words = {"add", name, "--to", there.address};
        return Site.concat(Site.concat(words, loginAt(there)), options);
    }

    /** The link checks its password once a minute. */
    @Test
    @Tag("all")
    @RunsRemedy(FindingKind.LINK_LOGIN_OUTDATED)
    void takesTheNewPasswordOfTheOtherSide() throws Exception {
        // A Pharos ends the sessions of a changed password, so only an open Pharos goes on.
        Site there = start("there", LinkedPair.LIKE_NACOS_2);
        there.curl.ask("POST", "/v3/auth/user/admin", "password", PASSWORD);
        Site here = start("here", Map.of());
        Path file = Files.writeString(folder.resolve("password"), PASSWORD);
        here.linkOk(adding(there, "--user", "nacos", "--password-file", file.toString()));
        here.awaitStatus("old: in sync");

        String reset =
                Cli.run("user", "reset", "nacos", "--data=" + folder.resolve("there")).text();
        Files.writeString(file, reset.substring(reset.lastIndexOf(' ') + 1));

        PrintedRemedy remedy =
                PrintedRemedy.await(FindingKind.LINK_LOGIN_OUTDATED, folder.resolve("here"));
        remedy.run("link change", "nacos", "--password-file", file.toString());
        remedy.awaitEnd();
    }

    @Test
    void verifiesTheCertificateOfTheOtherSide() throws Exception {
        TestCertificate certificate = TestCertificate.in(folder, "server");
        String rpc = "nacos.remote.server.rpc.tls.";
        Site there =
                start(
                        "there",
                        Map.of(
                                "server.ssl.certificate",
                                certificate.chain().toString(),
                                "server.ssl.certificate-private-key",
                                certificate.key().toString(),
                                rpc + "enableTls",
                                "true",
                                rpc + "compatibility",
                                "false",
                                rpc + "certChainFile",
                                certificate.chain().toString(),
                                rpc + "certPrivateKey",
                                certificate.key().toString()));
        Site here = start("here", Map.of());
        here.register("orders", 81);
        String[] add =
                Site.concat(
                        new String[] {"add", "old", "--to", "https://" + there.address, "--apply"},
                        loginAt(there));
        assertThat(here.link(add).text()).contains("TLS has failed", "--trust");
        String[] trusting = Site.concat(add, "--trust", certificate.chain().toString());
        assertThat(here.link(trusting).text()).contains("gRPC does not work", "--grpc-tls");
        here.linkOk(Site.concat(trusting, "--grpc-tls"));
        here.awaitStatus("old: in sync", "1 copied to old");
    }

    @Test
    void refusesAddressesThatCannotWork() throws Exception {
        Site here = start("here", Map.of());
        assertThat(here.link(adding(here)).text()).contains("this address belongs to this cluster");
        Map.of(
                        "127.0.0.1:1",
                        "the connection was refused",
                        "192.0.2.1:8848",
                        "is not in pharos.registry.allowed-networks",
                        here.address + "/wrong",
                        "no Nacos, r-nacos or Pharos answers",
                        "ftp://host",
                        "HOST:PORT")
                .forEach(
                        (address, reason) ->
                                assertThat(
                                                here.link("add", "old", "--to", address, "--apply")
                                                        .text())
                                        .contains(reason));
        assertThat(here.linkOk("status")).contains("this cluster has no link");
    }

    @Test
    void namesARefusedInstanceAndCopiesTheOthers() throws Exception {
        Site there = start("there", Map.of("nacos.naming.service.metadata.length", "1024"));
        Site here = start("here", Map.of());
        IntStream.rangeClosed(81, 84)
                .forEach(port -> here.register("orders", port, port == 83 ? "x".repeat(2000) : ""));
        here.linkOk(adding(there));
        here.awaitStatus(
                "old: not in sync",
                "the other side refuses the copy",
                "metadata",
                "orders 127.0.0.1:83");
        there.awaitPorts("orders", "81 from pharos", "82 from pharos", "84 from pharos");
        here.register("orders", 83);
        here.register("orders", 81, "x".repeat(2000));
        there.awaitPorts("orders", "82 from pharos", "83 from pharos", "84 from pharos");
    }

    @Test
    void noticesNewNamespacesAndTellsWhoStillUsesTheOtherSide() throws Exception {
        Site there = start("there", Map.of());
        Site here = start("here", Map.of());
        here.linkOk(adding(there));
        here.awaitStatus("the move is finished");
        try (Site from = new Site(there.address, "never-created");
                Site to = new Site(here.address, "never-created")) {
            from.register("orders", 81);
            to.awaitPorts("orders", "81 from old");
            here.awaitStatus("1 service still has instances at old; 0 clients still listen there");
            from.deregister("orders", 81);
        }
        there.publish("app.yaml", "a: 1");
        try (GrpcTestClient client =
                GrpcTestClient.open(
                        Integer.parseInt(there.address.replaceFirst(".*:", "")) + 1000,
                        "127.0.0.9")) {
            client.ask(
                    "ConfigBatchListenRequest",
                    "{\"listen\":true,\"configListenContexts\":[{\"dataId\":\"app.yaml\","
                            + "\"group\":\"DEFAULT_GROUP\",\"md5\":\"\"}]}");
            here.awaitStatus(
                    "0 services still have instances at old; 1 client still listens there",
                    "127.0.0.9");
        }
        here.awaitStatus("the move is finished");
    }

    @Test
    void makesNoLoopAmongThreeSites() throws Exception {
        List<String> names = List.of("a", "b", "c");
        List<Site> sites = new ArrayList<>();
        for (String name : names) {
            sites.add(start(name, Map.of()));
        }
        for (int i = 0; i < 3; i++) {
            sites.get(i).register("orders", 81 + i);
            sites.get(i)
                    .linkOk(
                            adding(
                                    names.get((i + 1) % 3),
                                    sites.get((i + 1) % 3),
                                    "--site",
                                    names.get(i),
                                    "--apply"));
        }
        sites.getFirst().publish("app.yaml", "a: 1");
        sites.get(0).awaitPorts("orders", "81", "82 from b", "83 from c");
        sites.get(1).awaitPorts("orders", "81 from a", "82", "83 from c");
        sites.get(2).awaitPorts("orders", "81 from a", "82 from b", "83");
        sites.forEach(site -> site.awaitContent("app.yaml", "a: 1"));
        sites.getFirst().deregister("orders", 81);
        sites.get(0).awaitPorts("orders", "82 from b", "83 from c");
        sites.get(1).awaitPorts("orders", "82", "83 from c");
        sites.get(2).awaitPorts("orders", "82 from b", "83");
    }

    @Test
    void copiesNoConfigurationsIntoADatabaseThatBothSidesUse() throws Exception {
        MariaDb server = MariaDb.start(folder.resolve("database"));
        closing.push(server);
        NacosDatabase.create(server);
        Site there = start("there", LinkedPair.settingsOf(server));
        there.publish("app.yaml", "a: 1");
        there.register("orders", 81);
        Site here = start("here", LinkedPair.settingsOf(server));
        assertThat(here.linkOk(adding("old", there))).contains("Both sides may use one database");
        here.linkOk(adding(there));
        here.awaitStatus("old: in sync", "both sides use one database", "1 copied from old");
        there.publish("app.yaml", "a: 2");
        here.awaitContent("app.yaml", "a: 2");
        assertThat(server.rows("nacos", "SELECT id FROM his_config_info")).hasSize(2);
        assertThat(server.rows("nacos", "SELECT id FROM tenant_info")).isEmpty();
    }

    @Test
    void keepsTheCopiesOfTwoSitesThatEachImportFromTheOther() throws Exception {
        Site east = start("east", Map.of());
        Site west = start("west", Map.of());
        east.register("orders", 81);
        west.register("orders", 82);
        east.linkOk(
                adding(
                        "west",
                        west,
                        "--instances",
                        "from",
                        "--configurations",
                        "none",
                        "--fallback",
                        "--apply"));
        west.linkOk(adding("east", east, "--instances", "from", "--fallback", "--apply"));
        east.publish("app.yaml", "a: 1");
        west.awaitContent("app.yaml", "a: 1");
        assertThat(List.of(east.ports("orders"), west.ports("orders")))
                .containsExactly(List.of("81"), List.of("82"));
        west.deregister("orders", 82);
        west.awaitPorts("orders", "81 from east");
        assertThat(east.ports("orders")).containsExactly("81");
    }

    @Test
    void survivesAnAddressThatAnswersWithUnexpectedJson() throws Exception {
        HttpServer gateway =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        gateway.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        byte[] body = "{\"code\":503,\"data\":[]}".getBytes(StandardCharsets.UTF_8);
                        exchange.sendResponseHeaders(200, body.length);
                        exchange.getResponseBody().write(body);
                    }
                });
        gateway.start();
        closing.push(() -> gateway.stop(0));
        Site here = start("here", Map.of());
        assertThat(
                        here.link(
                                        "add",
                                        "old",
                                        "--to",
                                        "127.0.0.1:" + gateway.getAddress().getPort())
                                .text())
                .contains("no Nacos, r-nacos or Pharos answers");
    }
}
