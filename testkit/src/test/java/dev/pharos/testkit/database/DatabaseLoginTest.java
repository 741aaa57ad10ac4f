package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.tables.DatabaseInspector;
import dev.pharos.testkit.cluster.TestCertificate;
import java.io.IOException;
import java.nio.file.Path;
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
                        "--ssl-key=" + certificate.key());
        server.run(
                """
                CREATE USER plain IDENTIFIED BY 'of plain';
                GRANT SELECT ON nacos.* TO plain;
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
        for (String mode : List.of("&sslMode=VERIFY_CA", "&sslMode=VERIFY_IDENTITY")) {
            assertThat(login("encrypted", "of encrypted", mode + trusted)).endsWith("/nacos");
            assertThatThrownBy(() -> login("encrypted", "of encrypted", mode))
                    .hasMessageContaining("ertificate");
        }
    }
}
