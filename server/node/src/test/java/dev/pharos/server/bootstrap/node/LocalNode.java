package dev.pharos.server.bootstrap.node;

import dev.pharos.server.fixtures.ReservedPorts;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.server.spi.NodeRuntime;
import java.io.IOException;

/** Starts complete nodes inside the test process. */
public final class LocalNode {
    private LocalNode() {}

    /** Starts a node as {@link NodeAssembly#start} does, on free ports of the loopback address. */
    public static NodeAssembly start(
            NodeRuntime runtime, Settings settings, NodeComponents components)
            throws IOException, SettingException {
        int port = ReservedPorts.first(settings.of(SettingKeys.GRPC_PORT_OFFSET));
        return NodeAssembly.start(
                runtime,
                settings.with(SettingKeys.LISTEN_ADDRESS, "127.0.0.1")
                        .with(SettingKeys.PORT, port)
                        .with(SettingKeys.ALLOWED_NETWORKS, AllowedNetworks.LOOPBACK),
                components);
    }
}
