package dev.pharos.testkit.client;

import dev.pharos.server.settings.SettingException;
import dev.pharos.testkit.cluster.EmbeddedNode;
import dev.pharos.testkit.machine.AotCache;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Typical use of a Java client, recorded for its {@link AotCache}. */
final class TypicalClientRun implements AotCache.Recording {
    private final ClientRelease release;

    TypicalClientRun(ClientRelease release) {
        this.release = release;
    }

    @Override
    public void run(Path folder, List<String> flags) throws IOException, SettingException {
        try (EmbeddedNode node =
                        EmbeddedNode.start(folder.resolve("data"), FreePorts.forNode(), Map.of());
                ClientProcess client =
                        ClientProcess.start(
                                release,
                                ClientWorkspace.at(node.address(), folder, "client"),
                                flags)) {
            client.open();
            client.call("subscribe", "service", "s");
            client.call("register", "service", "s", "ip", "127.0.0.1", "port", "1");
            client.expectInstances("s", seen -> !seen.isEmpty());
            client.call("listen", "dataId", "d");
            client.publish("d", "c");
            client.expectContent("d", "c");
            client.exit();
        }
    }
}
