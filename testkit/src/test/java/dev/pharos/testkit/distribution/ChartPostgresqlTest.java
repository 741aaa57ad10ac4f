package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.TestCertificate;
import dev.pharos.testkit.database.DatabaseServer;
import dev.pharos.testkit.database.PostgreSql;
import dev.pharos.testkit.distribution.PlainContainer.Place;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.Tools;
import dev.pharos.testkit.repository.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs a pod of the Helm chart with PostgreSQL. The pod has only the Java modules of the image,
 * because the driver could need further modules for SCRAM or TLS.
 */
@Tag("all")
final class ChartPostgresqlTest {
    private final Path folder =
            Folders.emptied(Path.of("target", "chart-postgresql").toAbsolutePath());

    @Test
    void storesInItsSchemaOverTls() throws Exception {
        Tools.require("helm");
        try (PostgreSql database = PostgreSql.start(folder.resolve("database"))) {
            String tables =
                    Files.readString(Repository.top().resolve("conf/postgresql-schema.sql"));
            database.run("nacos", "CREATE SCHEMA shop; SET search_path = shop;" + tables);
            RenderedChart chart = chart(database, enableTls(database));
            Place place = chart.place(0, "127.0.7.70", new HostsFile(folder));
            place.publish();
            Path home = UnpackedDistribution.withoutCache(folder.resolve("pod")).folder();

            try (PlainContainer pod = chart.start(home, place)) {
                await().failFast(pod::requireRunning)
                        .until(() -> chart.passes("startupProbe", pod));

                assertThat(pod.publish("a", "one")).isEqualTo("true");
                assertThat(database.rows("nacos", "SELECT content FROM shop.config_info"))
                        .containsExactly(List.of("one"));
                assertThat(pod.output()).contains("--limit-modules=java.base,");
            }
        }
    }

    /** Returns the file with the certificate of the server. */
    private Path enableTls(PostgreSql database) throws IOException {
        TestCertificate certificate = TestCertificate.in(folder.resolve("tls"), "database");
        Path chain = database.addFile("chain.pem", Files.readString(certificate.chain()));
        Path key = database.addFile("key.pem", Files.readString(certificate.key()));
        database.set("ssl_cert_file", chain.toString());
        database.set("ssl_key_file", key.toString());
        database.set("ssl", "on");
        return certificate.chain();
    }

    private static RenderedChart chart(PostgreSql database, Path certificate) throws Exception {
        return RenderedChart.with(
                        "replicas=1,port=" + FreePorts.forNode(),
                        "postgresql.host=127.0.0.1,postgresql.port=" + database.port(),
                        "postgresql.schema=shop,postgresql.existingSecret=database",
                        "postgresql.user=" + DatabaseServer.USER,
                        "postgresql.parameters=sslmode=verify-full&sslrootcert=" + certificate,
                        "env[0].name=JDK_JAVA_OPTIONS",
                        "env[0].value=--limit-modules=" + shippedModules().replace(",", "\\,"))
                .withSecret("database", "password", DatabaseServer.PASSWORD);
    }

    private static String shippedModules() throws IOException {
        String script = Files.readString(Repository.top().resolve("pharos")).replace("\\\n", "");
        return Pattern.compile("(?m)^JAVA_MODULES=(.+)")
                .matcher(script)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
