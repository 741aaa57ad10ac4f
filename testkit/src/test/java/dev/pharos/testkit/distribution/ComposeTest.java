package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.database.DatabaseKind;
import dev.pharos.testkit.database.DatabaseServer;
import dev.pharos.testkit.distribution.PlainContainer.Place;
import dev.pharos.testkit.distribution.UnpackedDistribution.ProcessResult;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the Compose files, and runs their nodes as plain processes. */
final class ComposeTest {
    private static final String ONE = "one-node.yaml";
    private static final Map<String, String> SECRETS =
            Map.of(
                    "CLUSTER_SECRET",
                    "the same for all",
                    "MYSQL_PASSWORD",
                    DatabaseServer.PASSWORD,
                    "POSTGRES_PASSWORD",
                    DatabaseServer.PASSWORD);

    private static String threeNodes(DatabaseKind kind) {
        return "three-nodes-" + kind.platform() + ".yaml";
    }

    private static ProcessResult config(String file, Map<String, String> variables)
            throws Exception {
        // Without the .env that somebody may have put there.
        return Programs.run(
                variables,
                "docker-compose",
                "--env-file=/dev/null",
                "-f",
                "deploy/compose/" + file,
                "config");
    }

    private static Document services(String file) throws Exception {
        ProcessResult result = config(file, SECRETS);
        assertThat(result.status()).as(result.text()).isZero();
        return Document.of(result.text()).at("services");
    }

    private static Path schema(Document services, DatabaseKind kind) {
        return Path.of(services.items(kind.platform(), "volumes").getLast().text("source"));
    }

    @Test
    void allFilesAreValid() throws Exception {
        assertThat(services(ONE).text("pharos", "pull_policy")).isEqualTo("never");
        for (DatabaseKind kind : DatabaseKind.values()) {
            assertThat(schema(services(threeNodes(kind)), kind)).isNotEmptyFile();
        }
    }

    @ParameterizedTest
    @EnumSource(DatabaseKind.class)
    void theClusterHasNoDefaultSecrets(DatabaseKind kind) throws Exception {
        ProcessResult result = config(threeNodes(kind), Map.of());

        assertThat(result.status()).isNotZero();
        assertThat(result.text()).contains("put a long random word into");
    }

    @Test
    @Tag("all")
    void oneNodeStarts() throws Exception {
        Document service = services(ONE).at("pharos");
        Path folder = Folders.emptied(Path.of("target", "compose-one").toAbsolutePath());
        Place place = new Place(new HostsFile(folder), "pharos", "127.0.7.30", FreePorts.forNode());
        Path home = UnpackedDistribution.into(folder.resolve("pharos")).folder();

        try (PlainContainer node =
                new PlainContainer(
                        home,
                        place,
                        service.textMap("environment"),
                        List.of("--port=" + place.port()))) {
            node.awaitMember();
            assertThat(node.exec(List.of("pharos", "status")).status())
                    .as("the health check")
                    .isZero();
            assertThat(node.stop()).isZero();
        }
    }

    /** Creates the account and the tables, as the image of the database does at its first start. */
    private static void initialize(DatabaseServer database, Document services) {
        Document variables = services.at(database.kind().platform(), "environment");
        database.run(
                switch (database.kind()) {
                    case MYSQL ->
                            """
                            CREATE USER %1$s@'127.0.0.1' IDENTIFIED BY '%2$s';
                            GRANT ALL ON %3$s.* TO %1$s@'127.0.0.1'
                            """
                                    .formatted(
                                            variables.text("MYSQL_USER"),
                                            variables.text("MYSQL_PASSWORD"),
                                            variables.text("MYSQL_DATABASE"));
                    case POSTGRESQL ->
                            """
                            CREATE USER %1$s SUPERUSER PASSWORD '%2$s';
                            ALTER DATABASE %3$s OWNER TO %1$s
                            """
                                    .formatted(
                                            variables.text("POSTGRES_USER"),
                                            variables.text("POSTGRES_PASSWORD"),
                                            variables.text("POSTGRES_DB"));
                });
        database.runFile("nacos", schema(services, database.kind()));
    }

    @ParameterizedTest
    @EnumSource(DatabaseKind.class)
    @Tag("all")
    void threeNodesStoreInTheDatabase(DatabaseKind kind) throws Exception {
        Document services = services(threeNodes(kind));
        Path folder =
                Folders.emptied(Path.of("target", "compose-" + kind.platform()).toAbsolutePath());
        HostsFile hosts = new HostsFile(folder);
        int port = FreePorts.forNode();
        List<PlainContainer> nodes = new ArrayList<>();
        try (DatabaseServer database = kind.start(folder.resolve("database"))) {
            initialize(database, services);
            hosts.put(kind.platform(), "127.0.0.1");
            for (int i = 1; i <= 3; i++) {
                Place place = new Place(hosts, "pharos" + i, "127.0.7.3" + i, port);
                Map<String, String> environment = services.textMap(place.name(), "environment");
                environment.replaceAll((_, value) -> value.replace(":8848", ":" + port));
                environment.put("SERVER_PORT", String.valueOf(port));
                environment.replaceAll(
                        (_, value) -> value.replace(":5432/", ":" + database.port() + "/"));
                if (kind == DatabaseKind.MYSQL) {
                    environment.put("MYSQL_SERVICE_PORT", String.valueOf(database.port()));
                }
                Path home = UnpackedDistribution.into(folder.resolve(place.name())).folder();
                place.publish();
                nodes.add(new PlainContainer(home, place, environment, List.of()));
            }
            nodes.forEach(PlainContainer::awaitMember);

            nodes.getFirst().publish("shared", "content");
            nodes.getLast().curl().ask("POST", "/v1/ns/service", "serviceName", "needs-a-leader");

            assertThat(nodes.getLast().read("shared")).isEqualTo("content");
            assertThat(database.rows("nacos", "SELECT data_id FROM config_info"))
                    .containsExactly(List.of("shared"));
        } finally {
            nodes.forEach(PlainContainer::close);
        }
    }
}
