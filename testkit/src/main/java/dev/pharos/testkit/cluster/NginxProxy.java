package dev.pharos.testkit.cluster;

import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.Signals;
import dev.pharos.testkit.machine.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/**
 * An nginx that forwards HTTP and gRPC connections to nodes in turn. It runs as a single process,
 * so that one signal kills or suspends the whole proxy.
 */
public final class NginxProxy implements AutoCloseable {
    /** The number of clients that one proxy can serve. Each client takes two open files. */
    public static final int CLIENTS_MAX = 5_000;

    private static final Path MODULE = Path.of("/usr/lib/nginx/modules/ngx_stream_module.so");
    private static final int GRPC_OFFSET = 1000;

    /** Without a master process, nginx ignores its own setting for the limit of open files. */
    private static final String COMMAND =
            "ulimit -n \"$(ulimit -H -n)\"; exec nginx -p \"$PWD/\" -e stderr -c nginx.conf";

    private final int port = FreePorts.forNode();
    private final Path folder;
    private final String host;
    private final List<String> before;
    private volatile Process process;

    /**
     * Starts the proxy at the loopback address, and waits until it accepts connections.
     *
     * @param nodes the HTTP addresses of the nodes, each as {@code HOST:PORT}
     */
    public NginxProxy(Path folder, List<String> nodes) throws IOException {
        this(folder, nodes, "127.0.0.1", List.of());
    }

    /**
     * Starts the proxy at another address.
     *
     * @param before words before its command, which enter the network namespace of that address
     */
    public NginxProxy(Path folder, List<String> nodes, String host, List<String> before)
            throws IOException {
        this.host = host;
        this.before = List.copyOf(before);
        this.folder = Folders.emptied(folder).toAbsolutePath();
        Files.writeString(
                folder.resolve("nginx.conf"),
                """
                load_module %s;
                daemon off;
                master_process off;
                pid nginx.pid;
                events { worker_connections %d; }
                stream {
                %s%s}
                """
                        .formatted(
                                MODULE,
                                3 * CLIENTS_MAX,
                                route(nodes, 0),
                                route(nodes, GRPC_OFFSET)));
        this.process = launch();
        Runtime.getRuntime().addShutdownHook(new Thread(this::kill));
    }

    /** Returns whether nginx and its stream module are installed. */
    public static boolean isInstalled() {
        return Tools.has("nginx") && Tools.found(Files.exists(MODULE), MODULE + " does not exist");
    }

    private String route(List<String> nodes, int offset) {
        String servers =
                nodes.stream()
                        .map(node -> URI.create("http://" + node))
                        .map(node -> node.getHost() + ":" + (node.getPort() + offset))
                        .map(node -> "server " + node + " fail_timeout=1s;")
                        .collect(Collectors.joining(" "));
        return """
        upstream nodes%1$d { %2$s }
        server { listen %3$s:%1$d; proxy_pass nodes%1$d; proxy_connect_timeout 1s; }
        """
                .formatted(port + offset, servers, host);
    }

    private Process launch() {
        Path log = folder.resolve("nginx.log");
        // nginx writes this file after it has opened its ports.
        Path pidFile = folder.resolve("nginx.pid");
        List<String> command = new ArrayList<>(before);
        command.addAll(List.of("sh", "-c", COMMAND));
        try {
            Files.deleteIfExists(pidFile);
            Process started =
                    new ProcessBuilder(command)
                            .directory(folder.toFile())
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                            .start();
            Awaitility.await("nginx; see " + log)
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> !started.isAlive() || Files.exists(pidFile));
            if (!started.isAlive()) {
                throw new IllegalStateException("nginx did not start: " + Files.readString(log));
            }
            return started;
        } catch (IOException failure) {
            throw new UncheckedIOException("nginx in " + folder, failure);
        }
    }

    /** Returns the address that clients are given. */
    public String address() {
        return host + ":" + port;
    }

    public int grpcPort() {
        return port + GRPC_OFFSET;
    }

    /** Kills the proxy, which closes all its connections. */
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    /** Starts the proxy again after {@link #kill}, and waits until it accepts connections. */
    public void restart() {
        process = launch();
    }

    /** Suspends the proxy. Its connections stay open, but it forwards nothing. */
    public void freeze() {
        Signals.freeze(process.pid());
    }

    /** Resumes the proxy after {@link #freeze}. */
    public void thaw() {
        Signals.send("-CONT", process.pid());
    }

    @Override
    public void close() {
        kill();
    }
}
