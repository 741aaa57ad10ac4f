package dev.pharos.server.api.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.endpoint.AccessTable.LoginNeed;
import dev.pharos.server.api.endpoint.AccessTable.Source;
import dev.pharos.server.spi.TrustedNetworks;
import dev.pharos.server.spi.login.LoginReport.Mode;
import dev.pharos.server.spi.login.RefusalCause;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rows of the access table, without a node. */
final class AccessRowsTest {
    private static final TrustedNetworks PRIVATE =
            new TrustedNetworks(TrustedNetworks.DEFAULT, _ -> false);
    private static final AccessTable OPEN = new AccessTable(Mode.OFF, false, false, PRIVATE);
    private static final String PUBLIC = "203.0.113.9";

    @ParameterizedTest
    @CsvSource({
        // access, API, clients, admin, console, whether a login is needed
        "NEIGHBOUR, OTHER, ENFORCED, true, true, false",
        "APPLICATION, CONFIG_V1, OFF, true, true, false",
        "APPLICATION, CONFIG_V1, REPORT_ONLY, true, true, false",
        "APPLICATION, CONFIG_V1, ENFORCED, false, false, true",
        "MEMBERS, ADMIN_V3, ENFORCED, false, true, false",
        "MEMBERS, ADMIN_V3, OFF, true, false, true",
        "MEMBERS, CONSOLE_V3, OFF, false, true, true",
        "USER, CONFIG_V1, OFF, false, true, false",
        "USER, CONFIG_V1, OFF, true, false, true",
        "USER, ADMIN_V3, ENFORCED, false, false, true",
        "USER, CONSOLE_V3, ENFORCED, true, false, false",
        "USER, CONSOLE_V3, OFF, false, true, true",
        "ADMIN, AUTH_V3, OFF, false, false, false",
        "ADMIN, AUTH_V3, OFF, false, true, true",
        "MEMBERS, AUTH_V1, OFF, true, false, true",
        "ALWAYS_ADMIN, CONSOLE_V3, OFF, false, false, true"
    })
    void theSettingsDecideForATrustedCaller(
            Access access,
            Api api,
            Mode clients,
            boolean admin,
            boolean console,
            boolean needsLogin) {
        var table = new AccessTable(clients, admin, console, PRIVATE);

        assertThat(table.loginNeed(access, api, from("10.0.0.1")).isPresent())
                .isEqualTo(needsLogin);
    }

    @Test
    void anUntrustedAddressNeedsALoginWhereverItAppears() {
        assertThat(untrusted(from(PUBLIC))).contains(PUBLIC);
        assertThat(untrusted(from("10.0.0.1", "10.0.0.2", PUBLIC))).contains(PUBLIC);
        assertThat(untrusted(from("10.0.0.1", "x".repeat(500)))).contains("x".repeat(100));
        assertThat(untrusted(from("10.0.0.1", "10.0.0.2:80", "[fd00::1%eth0]:80"))).isEmpty();
        assertThat(OPEN.loginNeed(Access.ANYONE, Api.OTHER, from(PUBLIC))).isEmpty();
    }

    @Test
    void aForeignPageNeedsALogin() {
        var page =
                new Source(
                        InetAddress.getLoopbackAddress(),
                        List.of(),
                        Optional.of("https://a.example"));

        assertThat(OPEN.loginNeed(Access.NEIGHBOUR, Api.OTHER, page).map(LoginNeed::cause))
                .contains(RefusalCause.ORIGIN);
    }

    @ParameterizedTest
    @CsvSource({
        "REPORT_ONLY, APPLICATION, V2, true",
        "OFF, APPLICATION, V2, false",
        "REPORT_ONLY, ANYONE, V2, false",
        "REPORT_ONLY, NEIGHBOUR, V2, false",
        "REPORT_ONLY, USER, CONSOLE_V3, false"
    })
    void theReportCoversOnlyRequestsThatLoginsWouldRefuse(
            Mode clients, Access access, Api api, boolean isReported) {
        assertThat(new AccessTable(clients, true, false, PRIVATE).isReported(access, api))
                .isEqualTo(isReported);
    }

    private static Optional<String> untrusted(Source source) {
        return OPEN.loginNeed(Access.APPLICATION, Api.V2, source).flatMap(LoginNeed::untrusted);
    }

    private static Source from(String connection, String... forwarded) {
        return new Source(InetAddress.ofLiteral(connection), List.of(forwarded), Optional.empty());
    }
}
