package dev.pharos.testkit.cluster;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.AccessListener;
import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.server.bootstrap.node.NodeAssembly;
import dev.pharos.server.bootstrap.node.NodeComponents;
import dev.pharos.server.bootstrap.node.OperatorAccess;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.bootstrap.storage.DataFolderStorage;
import dev.pharos.server.bootstrap.storage.DatabaseStorage;
import dev.pharos.server.bootstrap.storage.DurableStorage;
import dev.pharos.server.cluster.raft.RaftSettings;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.folder.StoreBeginningFile;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingSource;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.storage.ConflictPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/**
 * A standalone node in the JVM of the tests, which needs a fraction of the CPU time of a {@link
 * NodeProcess}. It cannot be killed, logs to {@code target/test.log}, and lacks what {@code
 * NodeRunner} adds: the checks at the start, the first administrator and the files of ephemeral
 * instances. Its memory limits are shares of the tests' heap.
 */
public final class EmbeddedNode implements TestNode {
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final Deque<AutoCloseable> closing = new ArrayDeque<>();
    private final int port;

    private EmbeddedNode(int port) {
        this.port = port;
    }

    /** Starts a node at a port of the loopback address, with further settings. */
    public static EmbeddedNode start(Path data, int port, Map<String, String> further)
            throws IOException, SettingException {
        return start(data, port, further, UnaryOperator.identity());
    }

    /** Like {@link #start(Path, int, Map)}, with a runtime that wraps the real one. */
    public static EmbeddedNode start(
            Path data, int port, Map<String, String> further, UnaryOperator<NodeRuntime> wrap)
            throws IOException, SettingException {
        EmbeddedNode node = new EmbeddedNode(port);
        try {

            node.open(data, settings(port, further), wrap);
            return node;
        } catch (IOException | SettingException | RuntimeException failure) {
            node.close();
            throw failure;
        }
    }

    private static LoadedSettings settings(int port, Map<String, String> further)
            throws SettingException {
        Map<String, String> all = new HashMap<>(further);
        all.put("nacos.standalone", "true");
        all.put("pharos.auth.first-admin", "false");
        all.put("server.address", "127.0.0.1");
        all.put("nacos.inetutils.ip-address", "127.0.0.1");
        all.put("server.port", String.valueOf(port));
        all.put("pharos.registry.allowed-networks", AllowedNetworks.LOOPBACK);
        all.putIfAbsent("pharos.webhooks.allowed-networks", AllowedNetworks.LOOPBACK);
        return LoadedSettings.of(
                List.of(
                        new SettingSource(
                                Phrase.of("in the test"), all, SettingSource.Kind.COMMAND_LINE)));
    }

    private void open(Path data, LoadedSettings loaded, UnaryOperator<NodeRuntime> wrap)
            throws IOException, SettingException {
        DataFolder folder = DataFolder.open(data);
        closing.push(folder);
        OperatorLogin.register(address(), data);
        SystemRuntime system = new SystemRuntime((_, failure) -> failures.add(failure));
        closing.push(system);
        NodeRuntime runtime = wrap.apply(system);
        RaftSettings log =
                new ComponentSettings(loaded.settings())
                        .raft(folder.log(), folder.nodeId(runtime.random()));
        var findings = new FindingRegistry();
        DurableStorage.Factory storage =
                new DatabaseStorage.Options(
                                loaded,
                                folder.path(),
                                ConflictPolicy.STOP,
                                findings,
                                Optional.empty())
                        .over(() -> DataFolderStorage.open(log, Optional.empty()));
        var components =
                new NodeComponents(
                        Optional.empty(),
                        storage,
                        Optional.empty(),
                        Optional.of(new StoreBeginningFile(folder.path())),
                        Optional.empty(),
                        AccessListener.NONE,
                        findings,
                        Optional.of(OperatorAccess.generate(folder, loaded.settings())),
                        new PasswordHasher(/* cost= */ 4));
        NodeAssembly node = NodeAssembly.start(runtime, loaded.settings(), components);
        closing.push(node);
        folder.writeAddresses(address(), node.endpoints().url(loaded.settings(), "127.0.0.1"));
    }

    @Override
    public String address() {
        return "127.0.0.1:" + port;
    }

    /** Stops the node. Fails: if an exception would have ended its process. */
    @Override
    public void close() {
        List<Throwable> before = List.copyOf(failures);
        while (!closing.isEmpty()) {
            try {
                closing.pop().close();
            } catch (Exception failure) {
                throw new IllegalStateException(failure);
            }
        }
        if (!before.isEmpty()) {
            throw new AssertionError("would have ended the node: " + before, before.getFirst());
        }
    }
}
