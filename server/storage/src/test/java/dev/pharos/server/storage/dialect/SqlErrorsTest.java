package dev.pharos.server.storage.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The texts for errors of proxies, which the other tests do not start. */
final class SqlErrorsTest {
    @ParameterizedTest
    @ValueSource(ints = {4501, 9006})
    void namesTheRemedyIfAProxySplitsReadsAndWrites(int code) {
        var error = new SQLException("the proxy's own text", "HY000", code);

        assertThat(SqlErrors.phrase(error).english())
                .contains("the proxy's own text", "port 6446", "no query rule");
    }

    @Test
    void blamesNoProxyForAnotherError() {
        var error = new SQLException("the server's own text", "HY000", 1114);

        assertThat(SqlErrors.phrase(error).english()).isEqualTo("the server's own text");
    }
}
