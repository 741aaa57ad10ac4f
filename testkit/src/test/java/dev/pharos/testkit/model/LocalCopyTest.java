package dev.pharos.testkit.model;

import static org.awaitility.Awaitility.await;

import dev.pharos.server.folder.DataFolder;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.machine.FreePorts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The copy of the configurations on a node's disk follows a database that has gone back in time.
 */
final class LocalCopyTest {
    @TempDir private Path folder;

    @Test
    void isSavedWithoutWaitingForItsTimer() throws Exception {
        Api api = new Api(FreePorts.forNode());
        Path copy;
        try (DataFolder data = DataFolder.open(folder.resolve("data"))) {
            copy = data.configCopy();
        }
        Callable<String> saved = () -> Files.readString(copy, StandardCharsets.ISO_8859_1);
        try (MariaDb server = MariaDb.start(folder.resolve("database"), Database.ZONE_OPTION);
                Database database = new Database(server, Store.NACOS_2_2);
                HurriedNode node =
                        new HurriedNode(folder.resolve("data"), api.port(), database.settings())) {
            node.start();
            database.dump();
            api.request("POST", "/v3/admin/cs/config")
                    .of(new Model.ConfigName(Model.PUBLIC, "lost.txt"))
                    .with("content", "lost text")
                    .send()
                    .expect(true);
            await().ignoreExceptions()
                    .until(
                            () -> {
                                node.hurry(10);
                                return saved.call();
                            },
                            seen -> seen.contains("lost text"));

            database.loadDump();

            await().until(saved, text -> !text.contains("lost text"));
        }
    }
}
