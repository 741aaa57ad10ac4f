package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.server.api.json.Json;
import dev.pharos.testkit.cluster.Curl;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Clients at a node that needs a login: one user may do all they do, the other nothing. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class LoginClientIT {
    private static final String PASSWORD = "pässword&1";

    private final ClientFixture fixture =
            new ClientFixture(
                    "login", "nacos.core.auth.enabled=true", "pharos.auth.first-admin=false");

    private String secret = "";

    @BeforeAll
    void createUsers() {
        Curl curl = fixture.curl();
        curl.ask("POST", "/v1/auth/users/admin", "password", PASSWORD);
        String login =
                curl.ask("POST", "/v1/auth/login", "username", "nacos", "password", PASSWORD);
        String token = Json.parse(login).text("accessToken", "");
        for (String user : new String[] {"app", "guest"}) {
            String[] named = {"accessToken", token, "username", user, "password", PASSWORD};
            curl.ask("POST", "/v1/auth/users", named);
        }
        curl.ask("POST", "/v1/auth/roles", "accessToken", token, "role", "apps", "username", "app");
        curl.ask(
                "POST",
                "/v1/auth/permissions",
                "accessToken",
                token,
                "role",
                "apps",
                "resource",
                "public:*:*",
                "action",
                "rw");
        secret =
                Json.parse(
                                curl.ask(
                                        "POST",
                                        "/v3/auth/token",
                                        "accessToken",
                                        token,
                                        "name",
                                        "shop",
                                        "roles",
                                        "apps"))
                        .object("data")
                        .orElseThrow()
                        .text("secret", "");
    }

    @AfterAll
    void stop() {
        fixture.close();
    }

    /** Version 1.1.3 of the Java client knows no logins. */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"NACOS_1_1", "MAINTAINER"})
    void letsAUserDoWhatItMay(ClientRelease release) {
        useAllFeatures(release, "app", PASSWORD);
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"NACOS_1_1", "MAINTAINER"})
    @Tag("all")
    void acceptsAnApiTokenAsThePassword(ClientRelease release) {
        useAllFeatures(release, "shop", secret);
    }

    private void useAllFeatures(ClientRelease release, String user, String password) {
        assumeRuns(release);
        String service = user + "-" + release;
        String dataId = user + "." + release;
        try (ClientProcess client =
                fixture.clientWithAccount(release, release + "-" + user, user, password)) {
            client.call("register", ClientScenario.instance(service, "20.18.7.1"));
            client.call("subscribe", "service", service);
            client.expectInstances(service, seen -> seen.size() == 1);
            client.publish(dataId, "one");
            client.call("listen", "dataId", dataId);
            client.expectContent(dataId, "one");
        }
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"NACOS_1_1", "MAINTAINER"})
    void refusesAUserWithoutRights(ClientRelease release) {
        assumeRuns(release);
        try (ClientProcess client =
                fixture.clientWithAccount(release, release + "-guest", "guest", PASSWORD)) {
            DriverMessage registered =
                    client.attempt("register", ClientScenario.instance("guests", "20.18.7.2"));
            assertRefused(registered);
            DriverMessage published =
                    client.attempt("publish", "dataId", "guests", "content", "x", "type", "text");
            assertRefused(published);
        }
    }

    /** Some clients throw an exception, and other clients return false. */
    private static void assertRefused(DriverMessage reply) {
        assertThat(List.of(reply.need("ok"), reply.find("done").orElse("true"))).contains("false");
    }

    /** Source: the two requests of APISIX's {@code apisix/discovery/nacos}. */
    @Test
    void servesTheDiscoveryOfApisix() {
        Curl curl = fixture.curl();
        String login = curl.ask("POST", "/v1/auth/login", "username", "app", "password", PASSWORD);
        String token = Json.parse(login).text("accessToken", "");
        String instance = "/v1/ns/instance?serviceName=routed&ip=20.18.7.3&accessToken=" + token;
        curl.ask("POST", instance + "&port=8080&weight=2");
        curl.ask("POST", instance + "&port=8081&enabled=false");
        String list = "/v1/ns/instance/list?healthyOnly=true&serviceName=routed";
        String where = "&namespaceId=public&groupName=DEFAULT_GROUP";

        assertThat(curl.ask("GET", list + "&accessToken=" + token + where))
                .contains("\"hosts\":[{", "\"ip\":\"20.18.7.3\"", "\"port\":8080", "\"weight\":2.0")
                .doesNotContain("\"port\":8081");
        assertThat(curl.send("GET", list + where).statusCode()).isEqualTo(403);
    }

    private static void assumeRuns(ClientRelease release) {
        assumeTrue(
                !release.isOptional() || UnderTestExtension.ALL,
                () -> release + " needs --clients");
        assumeTrue(release.possible(), () -> release + " cannot run on this machine");
    }
}
