package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.dialect.DatabaseAddress;
import dev.pharos.server.storage.tables.DatabaseInspector;
import dev.pharos.testkit.cluster.TestCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logins at a server that encrypts connections on demand. */
final class DatabaseLoginTest {
    private static MariaDb server;
    private static TestCertificate certificate;

    @BeforeAll
    static void start(@TempDir Path folder) {
        certificate = TestCertificate.in(folder.resolve("certificate"), "database");
        server =
                MariaDb.start(
                        folder.resolve("db"),
                        "--ssl-cert=" + certificate.chain(),
                        "--ssl-ca=" + certificate.chain(),
                        "--ssl-key=" + certificate.key());
        server.run(
                """
                CREATE USER plain IDENTIFIED BY 'of plain';
                GRANT SELECT ON nacos.* TO plain;
                CREATE USER certified IDENTIFIED BY 'of certified' REQUIRE X509;
                GRANT SELECT ON nacos.* TO certified;
                CREATE USER encrypted IDENTIFIED BY 'of encrypted' REQUIRE SSL;
                GRANT SELECT ON nacos.* TO encrypted\
                """);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String login(String user, String password, String parameters)
            throws IOException {
        StorageSettings.Database database =
                new StorageSettings.Database(server.url("nacos") + parameters, user, password);
        return DatabaseInspector.inspect(
                        new StorageSettings(
                                List.of(database),
                                Map.of(),
                                Duration.ofSeconds(10),
                                1,
                                1,
                                StorageSettings.POLL,
                                StorageSettings.CATCH_UP_TIME,
                                false))
                .place();
    }

    @Test
    void encryptsIfTheAccountNeedsIt() throws IOException {
        assertThat(login("plain", "of plain", "")).endsWith("/nacos");
        assertThat(login("encrypted", "of encrypted", "")).endsWith("/nacos");
        assertThatThrownBy(() -> login("encrypted", "of encrypted", "&useSSL=false"))
                .hasMessageContaining("Access denied");
        assertThatThrownBy(() -> login("plain", "other", "")).hasMessageContaining("Access denied");
    }

    @Test
    void verifiesTheCertificateOfTheServer() throws IOException {
        String trusted =
                "&trustCertificateKeyStoreUrl=file:"
                        + certificate.store()
                        + "&trustCertificateKeyStorePassword="
                        + TestCertificate.PASSWORD;
        for (String mode :
                List.of(
                        "&sslMode=VERIFY_CA",
                        "&sslMode=VERIFY_IDENTITY",
                        "&verifyServerCertificate=yes")) {
            assertThat(login("encrypted", "of encrypted", mode + trusted)).endsWith("/nacos");
            assertThatThrownBy(() -> login("encrypted", "of encrypted", mode))
                    .hasMessageContaining("ertificate");
            // The handshake must fail before the server learns anything about the password.
            assertThatThrownBy(() -> login("encrypted", "wrong", mode))
                    .hasMessageContaining("not trusted");
        }
    }

    @Test
    void presentsTheCertificateOfTheClient() throws IOException {
        String store =
                "&clientCertificateKeyStoreUrl=file:"
                        + certificate.store()
                        + "&clientCertificateKeyStorePassword="
                        + TestCertificate.PASSWORD;
        assertThat(login("certified", "of certified", store)).endsWith("/nacos");
        assertThatThrownBy(() -> login("certified", "of certified", "&requireSSL=true"))
                .hasMessageContaining("Access denied");
    }

    @Test
    void negotiatesWhatTheUrlAsksFor() throws SQLException {
        assertThat(status("Ssl_version", "&sslMode=PREFERRED")).isEqualTo("TLSv1.3");
        assertThat(status("Ssl_version", "&useSSL=no")).isEmpty();
        assertThat(status("Ssl_version", "&enabledTLSProtocols=TLSv1.1,TLSv1.2"))
                .isEqualTo("TLSv1.2");
        assertThat(status("Ssl_cipher", "&tlsCiphersuites=OTHER,TLS_AES_128_GCM_SHA256"))
                .isEqualTo("TLS_AES_128_GCM_SHA256");
    }

    @Test
    void doesNotGiveUpEncryptionAfterAFailedHandshake() {
        // The key of the server is not an RSA key.
        assertThatThrownBy(
                        () ->
                                status(
                                        "Ssl_cipher",
                                        "&useSSL=true&tlsCiphersuites="
                                                + "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"))
                .isInstanceOf(SQLException.class);
    }

    private static String status(String variable, String parameters) throws SQLException {
        var database =
                new StorageSettings.Database(server.url("nacos") + parameters, "plain", "of plain");
        try (var connection = DatabaseAddress.of(database).opener().connect();
                var statement = connection.createStatement();
                var row = statement.executeQuery("SHOW STATUS LIKE '" + variable + "'")) {
            row.next();
            return row.getString(2);
        }
    }
}
