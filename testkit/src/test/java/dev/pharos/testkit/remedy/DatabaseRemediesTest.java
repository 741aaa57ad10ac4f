package dev.pharos.testkit.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.EmbeddedNode;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import dev.pharos.testkit.machine.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the printed commands for the findings of a node that uses a database. */
final class DatabaseRemediesTest {
    private static MariaDb server;

    @TempDir private Path folder;

    @BeforeAll
    static void startServer(@TempDir Path home) {
        server = MariaDb.start(home);
    }

    @AfterAll
    static void stopServer() {
        if (server != null) { // null if the machine lacks the database
            server.close();
        }
    }

    @BeforeEach
    void createDatabase() {
        NacosDatabase.create(server);
    }

    @Test
    @RunsRemedy(FindingKind.NO_ADMINISTRATOR)
    void createsAnAdministrator() throws Exception {
        String hash = new PasswordHasher(4).hash("an ordinary password");
        server.run("nacos", "INSERT INTO users VALUES ('nacos', '" + hash + "', TRUE)");
        try (EmbeddedNode _ = start("data")) {
            PrintedRemedy remedy =
                    PrintedRemedy.await(FindingKind.NO_ADMINISTRATOR, folder.resolve("data"));
            remedy.run("user add");
            remedy.awaitEnd();
        }
    }

    @Test
    @RunsRemedy({FindingKind.PROTECTION_LOST, FindingKind.SYNTAX_CHECK_LOST})
    void keepsOrEndsTheSafeguardsThatOnlyTheDatabaseKnows() throws Exception {
        try (EmbeddedNode _ = start("lost")) {
            for (String safeguard : List.of("protect", "check-syntax")) {
                Cli.Result result =
                        Cli.run(
                                "namespace",
                                safeguard,
                                "public",
                                "--data=" + folder.resolve("lost"));
                assertThat(result.status()).as(result.text()).isZero();
            }
            Awaitility.await()
                    .until(
                            () -> server.rows("nacos", "SELECT 1 FROM pharos_safeguard"),
                            rows -> rows.size() == 2);
        }
        for (String protection : List.of("protect", "unprotect")) {
            Path data = folder.resolve(protection);
            try (EmbeddedNode _ = start(protection)) {
                PrintedRemedy check = PrintedRemedy.await(FindingKind.SYNTAX_CHECK_LOST, data);
                check.run("namespace check-syntax");
                check.awaitEnd();
                PrintedRemedy remedy = PrintedRemedy.await(FindingKind.PROTECTION_LOST, data);
                remedy.run("namespace " + protection);
                remedy.awaitEnd();
            }
        }
    }

    private EmbeddedNode start(String data) throws Exception {
        Map<String, String> settings =
                NacosDatabase.properties(server)
                        .lines()
                        .map(line -> line.split("=", 2))
                        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
        return EmbeddedNode.start(folder.resolve(data), FreePorts.forNode(), settings);
    }
}
