package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Clients that publish to a protected namespace, at a node at which they need no login. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ProtectionClientIT {

    private static final String PROTECTION = "/v3/admin/ops/namespace/protection";

    private final ClientFixture fixture = new ClientFixture("protection");

    @BeforeAll
    void createUser() {
        fixture.askAsOperator("POST", "/v3/auth/user", "username", "app", "password", "secret");
        fixture.askAsOperator("POST", "/v3/auth/role", "role", "apps", "username", "app");
        fixture.askAsOperator(
                "POST",
                "/v3/auth/permission",
                "role",
                "apps",
                "resource",
                "public:*:*",
                "action",
                "rw");
    }

    @AfterAll
    void stop() {
        fixture.close();
    }

    /** Version 1.1.3 of the Java client knows no logins, and that of npm sends no token. */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"NACOS_1_1", "NPM", "MAINTAINER"})
    void admitsOnlyAUserOfAnExemptRole(ClientRelease release) {
        assumeTrue(
                release == ClientRelease.NACOS_2_5 || UnderTestExtension.ALL,
                () -> release + " needs --clients");
        assumeTrue(release.possible(), () -> release + " cannot run on this machine");
        String dataId = "protected." + release;
        try (ClientProcess client =
                fixture.clientWithAccount(release, release + "-app", "app", "secret")) {
            fixture.askAsOperator(
                    "PUT", PROTECTION, "namespaceId", "public", "exemptRoles", "apps");
            client.publish(dataId, "one");

            fixture.askAsOperator("PUT", PROTECTION, "namespaceId", "public", "exemptRoles", "");
            DriverMessage published =
                    client.attempt("publish", "dataId", dataId, "content", "two", "type", "text");
            assertThat(List.of(published.need("ok"), published.find("done").orElse("false")))
                    .contains("false");
            assertThat(client.call("get", "dataId", dataId).need("content")).isEqualTo("one");
        }
    }
}
