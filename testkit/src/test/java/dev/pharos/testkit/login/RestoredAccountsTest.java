package dev.pharos.testkit.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.server.cluster.raft.snapshot.StateSnapshotFile;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.EmbeddedNode;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import dev.pharos.testkit.machine.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores a backup over data whose accounts have changed since. */
final class RestoredAccountsTest {
    @TempDir private Path folder;

    private final Map<String, String> settings = new HashMap<>();

    @Test
    void doesTheSameWithADatabase() throws Exception {
        try (MariaDb server =
                MariaDb.start(Path.of("target", "restored-accounts").toAbsolutePath())) {
            NacosDatabase.create(server);
            for (String line : NacosDatabase.properties(server).lines().toList()) {
                String[] setting = line.split("=", 2);
                settings.put(setting[0], setting[1]);
            }
            revivesNoTokenAndNamesEachAccount();
        }
    }

    @Test
    void revivesNoTokenAndNamesEachAccount() throws Exception {
        Path backup = folder.resolve("backup");
        String kept;
        String revoked;
        String open;
        String ended;
        try (EmbeddedNode node = start()) {
            Sessions sessions = new Sessions(node.address());
            String password = lastWord(pharos("user add ann --role team"));
            pharos("user add bob --role team");
            pharos("user add eve --admin");
            pharos("permission grant team dev:*:* rw");
            kept = lastWord(pharos("token create kept --role team"));
            revoked = lastWord(pharos("token create leaked --role team"));
            open = sessions.logIn("ann", password);
            ended = sessions.logIn("ann", password);
            pharos("backup " + backup);

            sessions.logOut(ended);
            pharos("token revoke leaked");
            pharos("token create later --role team");
            pharos("user remove bob");
            pharos("user reset eve");
            pharos("user add dan");
            pharos("permission revoke team dev:*:* rw");
        }

        assertThat(pharos("restore --force " + backup))
                .contains(
                        "brings back the user bob (roles: team)",
                        "an older password of the user eve",
                        "removes the user dan",
                        "brings back the permission rw on dev:*:* of the role team",
                        "removes the API token later",
                        "the API token leaked of the backup stays revoked")
                .doesNotContain("user ann", "token kept");
        try (Stream<Path> files = Files.walk(folder.resolve("data/raft"))) {
            Path state =
                    files.filter(one -> one.endsWith(StateSnapshotFile.NAME))
                            .findFirst()
                            .orElseThrow();
            assertThat(new StateSnapshotFile(state).read().level())
                    .isEqualTo(FeatureLevel.LOGOUTS.number());
        }

        try (EmbeddedNode node = start()) {
            assertThat(
                            Stream.of(kept, open, revoked, ended)
                                    .map(new Sessions(node.address())::status))
                    .containsExactly(200, 200, 403, 403);
        }
    }

    private EmbeddedNode start() throws Exception {
        return EmbeddedNode.start(folder.resolve("data"), FreePorts.forNode(), settings);
    }

    private String pharos(String command) {
        Cli.Result result = Cli.run((command + " --data " + folder.resolve("data")).split(" ", -1));
        assertThat(result.status()).as(result.text()).isZero();
        return result.text().strip();
    }

    private static String lastWord(String text) {
        return text.substring(text.lastIndexOf(' ') + 1);
    }
}
