package dev.pharos.testkit.model;

import dev.pharos.core.access.AccessView;
import dev.pharos.server.backup.BackupRestorer;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.storage.RestorePolicy;
import dev.pharos.testkit.cluster.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An embedded node that can be restarted and restored, with a {@link HurriedRuntime}. */
final class HurriedNode implements AutoCloseable {
    private final Path data;
    private final int port;
    private final Map<String, String> settings;
    private @Nullable HurriedRuntime runtime;
    private @Nullable EmbeddedNode running;

    /** Creates a node that does not run yet, with further settings. */
    HurriedNode(Path data, int port, Map<String, String> further) {
        this.data = data;
        this.port = port;
        this.settings = new HashMap<>(further);
        settings.put("pharos.auth.server-identity", "true");
        settings.put("nacos.core.auth.server.identity.key", Api.IDENTITY);
        settings.put("nacos.core.auth.server.identity.value", Api.IDENTITY);
    }

    void start() throws IOException, SettingException {
        running = EmbeddedNode.start(data, port, settings, this::hurried);
    }

    private NodeRuntime hurried(NodeRuntime system) {
        runtime = new HurriedRuntime(system);
        return runtime;
    }

    /** Restores a backup for the stopped node. */
    void restore(Path backup, RestorePolicy policy) throws IOException {
        try (DataFolder folder = DataFolder.open(data)) {
            // The name of that folder has the second, in which another restore may follow.
            FileUtils.delete(
                    BackupRestorer.restoreTo(folder, backup, AccessView.EMPTY, true, false, policy)
                            .orElseThrow());
        }
    }

    Path data() {
        return data;
    }

    /** Does the work now that the node would do within the next seconds. */
    void hurry(int seconds) {
        Objects.requireNonNull(runtime).hurry(seconds);
    }

    @Override
    public void close() {
        try (EmbeddedNode node = running) {
            running = null;
            if (node != null) {
                new Api(port).hangUp();
            }
        }
    }
}
