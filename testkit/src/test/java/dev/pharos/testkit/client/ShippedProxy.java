package dev.pharos.testkit.client;

import dev.pharos.testkit.cluster.NginxProxy;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.Tools;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;

/** A proxy with its file from {@code deploy/} in front of three nodes, at ports of its own. */
final class ShippedProxy implements AutoCloseable {
    private static final int GRPC_OFFSET = 1000;

    private final int port = FreePorts.forNode();
    private final Process process;

    /** The programs for which a file is shipped. */
    enum Kind {
        NGINX,
        HAPROXY;

        boolean isInstalled() {
            return this == NGINX ? NginxProxy.isInstalled() : Tools.has("haproxy");
        }
    }

    /** Starts it, and waits until it accepts connections. */
    ShippedProxy(Kind kind, Path folder, List<NodeProcess> nodes) throws IOException {
        Path home = Folders.emptied(folder).toAbsolutePath();
        Path log = home.resolve("proxy.log");
        String file = kind == Kind.NGINX ? "nginx.conf" : "haproxy.cfg";
        Files.writeString(home.resolve(file), configuration(file, nodes));
        List<String> command =
                switch (kind) {
                    case NGINX ->
                            List.of(
                                    "nginx",
                                    "-p",
                                    home + "/",
                                    "-e",
                                    log.toString(),
                                    "-g",
                                    "daemon off; pid nginx.pid;",
                                    "-c",
                                    file);
                    case HAPROXY -> List.of("haproxy", "-db", "-f", home.resolve(file).toString());
                };
        this.process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        Awaitility.await(kind + "; see " + log).until(this::accepts);
    }

    private String configuration(String file, List<NodeProcess> nodes) throws IOException {
        String http = "127.0.0.1:" + port;
        String grpc = "127.0.0.1:" + (port + GRPC_OFFSET);
        String text =
                Files.readString(Path.of("..", "deploy", file))
                        .replace("listen 8848;", "access_log off; listen " + http + ";")
                        .replace("listen 9848;", "listen " + grpc + ";")
                        .replace("bind :8848", "bind " + http)
                        .replace("bind :9848", "bind " + grpc);
        for (int i = 0; i < nodes.size(); i++) {
            String address = nodes.get(i).address();
            int node = Integer.parseInt(address.substring(address.indexOf(':') + 1));
            text =
                    text.replace("127.0.0.1:" + (8850 + i), address)
                            .replace(
                                    "127.0.0.1:" + (9850 + i), "127.0.0.1:" + (node + GRPC_OFFSET));
        }
        return text;
    }

    private boolean accepts() {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException _) { // not yet
            return false;
        }
    }

    /** Returns its address with the name of a host, as clients are given it. */
    String address() {
        return "localhost:" + port;
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
