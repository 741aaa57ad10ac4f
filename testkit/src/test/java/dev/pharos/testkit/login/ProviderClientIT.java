package dev.pharos.testkit.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.client.ClientProcess;
import dev.pharos.testkit.client.ClientRelease;
import dev.pharos.testkit.client.ClientWorkspace;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The official Java client 3.2 gets its token from Keycloak. */
@Tag("all")
final class ProviderClientIT {
    private static final Path FOLDER = Path.of("target", "clients", "provider").toAbsolutePath();
    private static final String PREFIX = "nacos.client.auth.oidc.";

    @Test
    void logsInWithClientCredentials() throws Exception {
        try (Keycloak keycloak = Keycloak.start(FOLDER, LoginSite.CONSOLE)) {
            Map<String, String> settings = TestProvider.settings(keycloak.issuer());
            settings.put(LoginSite.ENFORCED, "true");
            try (LoginSite site = LoginSite.start(FOLDER, settings)) {
                useClient(site, keycloak.issuer());
            }
            settings.put(TestProvider.PREFIX + "client-secret", "wrong");
            try (LoginSite site = LoginSite.start(FOLDER, settings)) {
                site.awaitFinding("sso-client-refused");
            }
        }
    }

    private static void useClient(LoginSite site, String issuer) {
        site.createToken("holder", "developers", "");
        site.grant("developers", "rw");
        Map<String, String> properties =
                Map.of(
                        "serverAddr",
                        site.node.address(),
                        PREFIX + "issuer-uri",
                        issuer,
                        PREFIX + "client-id",
                        "shop",
                        PREFIX + "client-secret",
                        TestProvider.SECRET);
        try (ClientProcess client =
                ClientProcess.start(
                                ClientRelease.NACOS_3_2,
                                new ClientWorkspace("shop", FOLDER.resolve("shop"), properties))
                        .open()) {
            client.call("register", "service", "orders", "ip", "127.0.0.1", "port", "80");
            client.call("subscribe", "service", "orders");
            client.expectInstances("orders", seen -> seen.size() == 1);
            client.publish("app.txt", "one");
            client.call("listen", "dataId", "app.txt");
            client.expectContent("app.txt", "one");
        }
        assertThat(site.audit()).contains("\"user\":\"OIDC_service-account-shop\"");
        assertThat(site.health()).doesNotContain("sso-");
    }
}
