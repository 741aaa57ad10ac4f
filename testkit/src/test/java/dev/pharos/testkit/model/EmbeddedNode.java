package dev.pharos.testkit.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.bootstrap.ComponentSettings;
import dev.pharos.server.bootstrap.NodeAssembly;
import dev.pharos.server.bootstrap.NodeComponents;
import dev.pharos.server.bootstrap.folder.DataFolder;
import dev.pharos.server.cli.BackupRestorer;
import dev.pharos.server.cluster.raft.RaftSettings;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingSource;
import dev.pharos.server.storage.mysql.ConflictPolicy;
import dev.pharos.server.storage.mysql.RestorePolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A standalone node inside the test process, where a start takes a fraction of a second. */
final class EmbeddedNode implements AutoCloseable {
    private final Path data;
    private final LoadedSettings loaded;
    private final Deque<AutoCloseable> closing = new ArrayDeque<>();
    private HurriedRuntime runtime = new HurriedRuntime();

    /** Creates a node that does not run yet, with further settings. */
    EmbeddedNode(Path data, int port, Map<String, String> further) throws SettingException {
        Map<String, String> all = new HashMap<>(further);
        all.put("nacos.standalone", "true");
        all.put("pharos.auth.first-admin", "false");
        all.put("server.address", "127.0.0.1");
        all.put("nacos.inetutils.ip-address", "127.0.0.1");
        all.put("server.port", String.valueOf(port));
        all.put("pharos.registry.allowed-networks", "127.0.0.0/8,::1");
        all.put("nacos.core.auth.server.identity.key", Api.IDENTITY);
        all.put("nacos.core.auth.server.identity.value", Api.IDENTITY);
        this.data = data;
        this.loaded =
                LoadedSettings.of(
                        List.of(
                                new SettingSource(
                                        "in the test", all, SettingSource.Kind.COMMAND_LINE)));
    }

    void start() throws IOException, SettingException {
        DataFolder folder = DataFolder.open(data);
        closing.push(folder);
        runtime = new HurriedRuntime();
        closing.push(runtime);
        RaftSettings log =
                new ComponentSettings(loaded.settings())
                        .raft(folder.log(), folder.nodeId(runtime.random()));
        NodeComponents components =
                NodeComponents.disk(log).withConfiguredStorage(loaded, folder, ConflictPolicy.STOP);
        NodeAssembly node = NodeAssembly.start(runtime, loaded.settings(), components);
        closing.push(node);
        closing.push(new Api(node.httpPort())::hangUp);
    }

    /** Restores a backup for the stopped node. */
    void restore(Path backup) throws IOException {
        try (DataFolder folder = DataFolder.open(data)) {
            // The name of that folder has the second, in which another restore may follow.
            FileUtils.delete(
                    BackupRestorer.restoreTo(folder, backup, true, RestorePolicy.REPLACE)
                            .orElseThrow());
        }
    }

    /** Does the work now that the node would do within the next seconds. */
    void hurry(int seconds) {
        runtime.hurry(seconds);
    }

    @Override
    public void close() {
        List<Throwable> failures = List.copyOf(runtime.failures());
        while (!closing.isEmpty()) {
            try {
                closing.pop().close();
            } catch (Exception failure) {
                throw new IllegalStateException(failure);
            }
        }
        assertThat(failures).as("what would have ended the node").isEmpty();
    }
}
