package dev.pharos.testkit.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.testkit.client.GrpcTestClient;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.ServerBuild;
import dev.pharos.testkit.compatibility.EarlierRelease;
import dev.pharos.testkit.database.DatabaseKind;
import dev.pharos.testkit.database.DatabaseServer;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Single sign-on, API tokens and the login report in a cluster that is upgraded, and then turns
 * logins on.
 */
@Tag("all")
final class LoginClusterFaultIT {
    private static final Path FOLDER = Path.of("target", "login-cluster").toAbsolutePath();
    private static final String REPORT = "/v3/admin/ops/login-report";

    @Test
    void worksDuringAndAfterAnUpgrade() throws Exception {
        try (TestProvider provider = LoginSite.provider(LoginSite.CONSOLE);
                MariaDb database = MariaDb.start(FOLDER.resolve("database"))) {
            NacosDatabase.create(database);
            Map<String, String> settings = TestProvider.settings(provider.issuer());
            settings.put("pharos.auth.first-admin", "false");
            settings.put("pharos.registry.allowed-networks", AllowedNetworks.LOOPBACK);
            settings.put("pharos.webhooks.allowed-networks", AllowedNetworks.LOOPBACK);
            String[] options =
                    Stream.of(NacosDatabase.clusterFlags(database), LoginSite.options(settings))
                            .flatMap(Stream::of)
                            .toArray(String[]::new);
            try (NodeCluster cluster =
                    NodeCluster.startFrom(
                            EarlierRelease.LAST.build(), FOLDER.resolve("nodes"), 3, options)) {
                List<LoginSite> sites = cluster.nodes().stream().map(LoginSite::new).toList();
                upgrade(cluster, sites, provider);
                turnLoginsOn(cluster, sites);
                sites.forEach(LoginSite::close);
            }
        }
    }

    private static void upgrade(NodeCluster cluster, List<LoginSite> sites, TestProvider provider)
            throws Exception {
        cluster.nodes().subList(0, 2).forEach(node -> upgrade(cluster, node));
        LoginSite first = sites.getFirst();
        JsonObject begun = first.begin();
        String session =
                sites.get(1)
                        .finish(
                                begun,
                                provider.logIn(
                                        begun.text("page", ""),
                                        "ann",
                                        "{\"roles\":[\"developers\"]}"))
                        .text("accessToken", "");
        for (LoginSite site : sites) {
            await().untilAsserted(() -> assertThat(site.rights(session)).contains("OIDC_ann"));
        }
        assertThat(first.rights(provider.programToken())).contains("OIDC_shop");
        upgrade(cluster, cluster.nodes().getLast());
    }

    private static void upgrade(NodeCluster cluster, NodeProcess node) {
        node.stop();
        node.restartWith(ServerBuild.current());
        cluster.awaitLeader();
    }

    private static void turnLoginsOn(NodeCluster cluster, List<LoginSite> sites) {
        LoginSite first = sites.getFirst();
        restartAll(cluster, "--set=pharos.auth.report-only=true");
        String secret =
                await().ignoreExceptions()
                        .until(
                                () -> first.createToken("shop", "developers", ""),
                                text -> !text.isEmpty());
        await().untilAsserted(
                        () -> {
                            assertThat(sites.getLast().publish(secret)).isEqualTo("true");
                            assertThat(first.asAdmin("GET", REPORT))
                                    .contains("\"complete\":true", "token:shop");
                        });
        first.grant("developers", "rw");
        await().untilAsserted(
                        () ->
                                assertThat(first.asAdmin("DELETE", REPORT))
                                        .contains("\"entries\":[]"));

        restartAll(cluster, "--set=nacos.core.auth.enabled=true");
        List<GrpcTestClient> clients = sites.stream().map(site -> site.connect(secret)).toList();
        clients.forEach(
                client ->
                        await().until(
                                        () -> LoginSite.subscribe(client),
                                        seen -> seen.contains("\"resultCode\":200")));
        first.asAdmin("DELETE", LoginSite.TOKENS, "name", "shop");
        await().atMost(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(clients).allMatch(client -> client.end().isDone()));
        assertThat(sites).allMatch(site -> site.publish(secret).contains("revoked"));
        clients.forEach(GrpcTestClient::close);
    }

    private static void restartAll(NodeCluster cluster, String option) {
        for (NodeProcess node : cluster.nodes()) {
            node.kill();
            node.restartWithOptions(option);
            try (Curl curl = new Curl(node.address())) {
                await().until(
                                () -> curl.send("GET", "/v1/console/health/readiness").body(),
                                seen -> seen.equals("OK"));
            }
        }
    }

    /**
     * The account comes back from the table {@code users}, and still belongs to the same subject.
     */
    @ParameterizedTest
    @EnumSource
    void keepsAnAccountInTheDatabase(DatabaseKind kind, @TempDir Path folder) throws Exception {
        try (TestProvider provider = LoginSite.provider(LoginSite.CONSOLE);
                DatabaseServer database = kind.start(FOLDER.resolve(kind.platform()))) {
            NacosDatabase.create(database);
            String[] settings =
                    NacosDatabase.properties(database)
                            .lines()
                            .flatMap(line -> Stream.of(line.split("=", 2)))
                            .toArray(String[]::new);
            String name = "名".repeat(60);
            for (String sent : List.of(name, "renamed")) {
                try (LoginSite site = LoginSite.start(folder, provider, settings)) {
                    assertThat(
                                    site.signIn(
                                                    provider,
                                                    "1",
                                                    "{'roles':['developers'],'preferred_username':'"
                                                            + sent
                                                            + "'}")
                                            .text("username", ""))
                            .isEqualTo("OIDC_" + name.substring(0, 40));
                    await().untilAsserted(
                                    () ->
                                            assertThat(
                                                            database.rows(
                                                                    "nacos",
                                                                    "SELECT role FROM roles"))
                                                    .contains(List.of("developers")));
                }
            }
        }
    }
}
