package dev.pharos.testkit.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.json.Json;
import dev.pharos.testkit.client.GrpcTestClient;
import dev.pharos.testkit.cluster.TestHttp;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Creates, uses and revokes API tokens at a node that requires logins. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ApiTokenTest {
    private LoginSite site;
    private Path folder;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        site = LoginSite.start(folder, Map.of(LoginSite.ENFORCED, "true"));
        site.createToken("holder", "apps", "");
        site.grant("apps", "rw");
    }

    @AfterAll
    void stop() {
        site.close();
    }

    private String session(String name, String secret) {
        return Json.parse(site.login(name, secret).body()).text("accessToken", "");
    }

    @Test
    void worksAsABearerAndAsAPassword() throws Exception {
        String secret = site.createToken("nacos", "apps", "");
        assertThat(site.publish(secret)).isEqualTo("true");
        assertThat(site.rights(session("nacos", secret)))
                .contains("token:nacos", "\"isAdmin\":false");
        assertThat(
                        site.curl
                                .send(
                                        "GET",
                                        LoginSite.CONFIGS,
                                        "dataId",
                                        "a",
                                        "group",
                                        "G",
                                        "username",
                                        "nacos",
                                        "password",
                                        secret)
                                .statusCode())
                .isEqualTo(200);
        assertThat(site.login("holder", secret).body())
                .contains("must be the name of the API token");
        assertThat(site.login("holder", "guess").statusCode()).isEqualTo(403);
        assertThat(site.publish(secret + "0")).contains("wrong or has been revoked");
        assertThat(site.audit()).contains("\"user\":\"token:nacos\"", "create API token nacos");
        await().untilAsserted(
                        () ->
                                assertThat(site.asAdmin("GET", LoginSite.TOKENS))
                                        .containsPattern(
                                                "name\":\"nacos[^}]*lastUsedFrom\":\"127.0.0.1"));
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).contains(secret))
                        .as("the secret is in " + file)
                        .isFalse();
            }
        }
    }

    @Test
    void aRevocationEndsSessionsConnectionsAndStreams() throws Exception {
        String secret = site.createToken("leaked", "apps", "");
        String session = session("leaked", secret);

        try (GrpcTestClient client = site.connect(session);
                GrpcTestClient other = site.connect(site.createToken("kept", "apps", ""));
                TestHttp http = new TestHttp()) {
            assertThat(List.of(LoginSite.subscribe(client), LoginSite.subscribe(other)))
                    .allMatch(answer -> answer.contains("\"resultCode\":200"));
            var stream =
                    http.send(
                            request("GET", "/v3/console/ops/events", secret),
                            HttpResponse.BodyHandlers.ofLines());
            assertThat(stream.statusCode()).isEqualTo(200);
            var streamEnd =
                    CompletableFuture.supplyAsync(
                            stream.body()::toList, Thread::startVirtualThread);

            site.asAdmin("DELETE", LoginSite.TOKENS, "name", "leaked");
            site.createToken("leaked", "apps", "");

            assertThat(List.of(site.publish(secret), site.publish(session)))
                    .allMatch(answer -> answer.contains("revoked"));
            await().until(() -> client.end().isDone() && streamEnd.isDone());
            assertThat(LoginSite.subscribe(other)).contains("\"resultCode\":200");
        }
    }

    @Test
    void aRevocationHidesChangesFromAWaitingLongPoll() {
        try (TestHttp http = new TestHttp()) {
            var revoked = poll(http, site.createToken("polling", "apps", ""), "127.0.0.8");
            var kept = poll(http, site.admin, "127.0.0.9");
            await().untilAsserted(
                            () ->
                                    assertThat(
                                                    site.asAdmin(
                                                            "GET",
                                                            LoginSite.CONFIGS + "/listener",
                                                            "dataId",
                                                            "polled",
                                                            "group",
                                                            "G"))
                                            .contains("127.0.0.8", "127.0.0.9"));

            site.asAdmin("DELETE", LoginSite.TOKENS, "name", "polling");
            site.asAdmin(
                    "POST", LoginSite.CONFIGS, "dataId", "polled", "group", "G", "content", "x");

            assertThat(kept.join().body()).contains("polled");
            assertThat(revoked.join().body()).isEmpty();
        }
    }

    private CompletableFuture<HttpResponse<String>> poll(TestHttp http, String token, String ip) {
        return http.sendAsync(
                request("POST", "/v1/cs/configs/listener?Listening-Configs=polled%02G%02%01", token)
                        .header("Long-Pulling-Timeout", "170000")
                        .header("X-Forwarded-For", ip),
                HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void aRevocationEndsUdpPushes() throws Exception {
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
        try (DatagramSocket revoked = new DatagramSocket(0, loopback);
                DatagramSocket kept = new DatagramSocket(0, loopback)) {
            subscribe(revoked, site.createToken("pushed", "apps", ""));
            site.asAdmin("DELETE", LoginSite.TOKENS, "name", "pushed");
            subscribe(kept, site.admin);

            site.asAdmin(
                    "POST",
                    "/v1/ns/instance",
                    "serviceName",
                    "udp",
                    "ip",
                    "127.0.0.1",
                    "port",
                    "1");

            DatagramPacket packet = new DatagramPacket(new byte[1], 1);
            kept.setSoTimeout(120_000);
            kept.receive(packet);
            revoked.setSoTimeout(500);
            assertThatThrownBy(() -> revoked.receive(packet))
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }

    private void subscribe(DatagramSocket socket, String token) throws Exception {
        String path =
                "/v1/ns/instance/list?serviceName=udp&clientIP=127.0.0.1&udpPort="
                        + socket.getLocalPort();
        var query = request("GET", path, token).header("User-Agent", "Nacos-Java-Client:v1.4.8");
        assertThat(TestHttp.sendOnce(query).statusCode()).isEqualTo(200);
    }

    private HttpRequest.Builder request(String method, String path, String token) {
        return TestHttp.request(
                        method, URI.create("http://" + site.node.address() + "/nacos" + path))
                .header("Authorization", "Bearer " + token);
    }

    @Test
    void expiresAndWarnsBefore() {
        site.createToken("unused", "apps", "1d");
        site.rights(site.createToken("lasting", "apps", "90d"));
        site.rights(site.createToken("ending", "apps", "13d"));
        site.awaitFinding("the API token ending is in use");
        assertThat(site.health()).doesNotContain("token unused", "token lasting");
        site.asAdmin("DELETE", LoginSite.TOKENS, "name", "ending");
        await().untilAsserted(() -> assertThat(site.health()).doesNotContain("token ending"));

        String brief = site.createToken("brief", "apps", "2s");
        await().untilAsserted(() -> assertThat(site.rights(brief)).contains("brief expired at"));
        assertThat(site.login("brief", brief).body()).contains("brief expired at");
    }

    @Test
    void anExpiryEndsConnections() throws Exception {
        try (GrpcTestClient other = site.connect(site.createToken("longer", "apps", "90d"))) {
            assertThat(LoginSite.subscribe(other)).contains("\"resultCode\":200");
            try (GrpcTestClient client = site.connect(site.createToken("shorter", "apps", "4s"))) {
                assertThat(LoginSite.subscribe(client)).contains("\"resultCode\":200");
                await().until(() -> client.end().isDone());
            }
            assertThat(LoginSite.subscribe(other)).contains("\"resultCode\":200");
        }
    }

    @Test
    void losesARemovedRole() {
        String secret = site.createToken("former", "gone", "");
        site.grant("gone", "rw");
        assertThat(site.publish(secret)).isEqualTo("true");
        site.asAdmin("DELETE", "/v3/auth/role", "role", "gone");
        site.createToken("later", "gone", "");
        site.grant("gone", "rw");
        assertThat(site.publish(secret)).contains("no permission");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v3/auth/user", "/v3/auth/role"})
    void cannotBeChangedLikeAUser(String path) {
        assertThat(
                        site.send(
                                        site.admin,
                                        "DELETE",
                                        path,
                                        "username",
                                        "token:holder",
                                        "role",
                                        "apps")
                                .body())
                .contains("pharos token revoke holder");
    }

    @Test
    void sharesNoNameWithAUser() {
        assertThat(
                        site.send(
                                        site.admin,
                                        "POST",
                                        "/v3/auth/user",
                                        "username",
                                        "token:holder",
                                        "password",
                                        "x")
                                .body())
                .contains("an API token has this user name");
        site.asAdmin("POST", "/v3/auth/user", "username", "token:taken", "password", "x");
        refusesAToken("taken", "apps", "1d", "exists already");
    }

    @ParameterizedTest
    @CsvSource({
        "holder, apps, 1d, exists already",
        "a b, apps, 1d, name: a b",
        "x, ROLE_ADMIN, 1d, on the machine of a node",
        "x, apps, 90, such as 90d",
        "x, apps, 0d, such as 90d"
    })
    void refusesAToken(String name, String role, String expires, String reason) {
        assertThat(
                        site.send(
                                        site.admin,
                                        "POST",
                                        LoginSite.TOKENS,
                                        "name",
                                        name,
                                        "roles",
                                        role,
                                        "expires",
                                        expires)
                                .body())
                .contains(reason);
    }
}
