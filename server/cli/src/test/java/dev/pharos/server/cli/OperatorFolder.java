package dev.pharos.server.cli;

import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.folder.DataFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A data folder through which commands find a node in memory, and log in as its operator. */
public final class OperatorFolder implements AutoCloseable {
    private final DataFolder folder;

    public OperatorFolder(Path path, int httpPort) throws IOException {
        folder = DataFolder.open(path.resolve("data-" + httpPort));
        folder.writeAddresses("", "http://127.0.0.1:" + httpPort + "/nacos");
        Files.writeString(folder.path().resolve("operator-token"), InMemoryStorage.OPERATOR_TOKEN);
    }

    /** Returns the option that selects the node. */
    public String option() {
        return "--data=" + folder.path();
    }

    @Override
    public void close() throws IOException {
        folder.close();
    }
}
