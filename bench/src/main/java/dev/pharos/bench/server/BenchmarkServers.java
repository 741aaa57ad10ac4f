package dev.pharos.bench.server;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.connection.ResponseBytes;
import dev.pharos.testkit.cluster.OperatorLogin;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Starts and stops the servers that are measured. */
public final class BenchmarkServers implements AutoCloseable {
    private static final int PORT_FIRST = 21_000;
    private static final int PORT_LAST = 29_000;

    /** Flags of {@code ./pharos start}, without the archive of loaded classes. */
    private static final List<String> JVM =
            List.of(
                    "-Xms32m",
                    "-XX:NewSize=21m",
                    "-Xmx256m",
                    "-XX:+UseSerialGC",
                    "-XX:-UsePerfData",
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow",
                    "-Dio.netty.jfr.enabled=false",
                    "-Dio.netty.leakDetection.level=disabled");

    private final EventLoopGroup loops;
    private final Path folder;
    private final List<Launch> started = new ArrayList<>();

    public BenchmarkServers(EventLoopGroup loops, Path folder) {
        this.loops = loops;
        this.folder = folder;
    }

    /**
     * Server process.
     *
     * @param output file with its output
     * @param beginNanos time just before its start
     */
    public record Launch(Process process, Path output, long beginNanos) {
        private static final long START_SECONDS_MAX = 60;
        private static final long END_SECONDS_MAX = 20;

        /** Starts a process. */
        public static Launch of(ProcessBuilder command, Path output) throws IOException {
            // The workloads register persistent instances at addresses that must not be probed.
            command.environment().put("PHAROS_REGISTRY_ALLOWED_NETWORKS", "127.0.0.0/8,::1");
            command.environment().put("PHAROS_WEBHOOKS_ALLOWED_NETWORKS", "127.0.0.0/8,::1");
            command.redirectErrorStream(true).redirectOutput(output.toFile());
            long begin = System.nanoTime();
            Process process = command.start();
            // A benchmark that fails or is interrupted leaves no server behind.
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
            return new Launch(process, output, begin);
        }

        public long pid() {
            return process.pid();
        }

        /**
         * Waits for a condition, and returns the time since the start of the process. Stops the
         * process and throws if that takes too long.
         */
        public double millisUntil(BooleanSupplier holds) throws IOException, InterruptedException {
            long called = System.nanoTime();
            while (!holds.getAsBoolean()) {
                long waited = System.nanoTime() - called;
                if (waited > TimeUnit.SECONDS.toNanos(START_SECONDS_MAX) || !process.isAlive()) {
                    end();
                    throw new IllegalStateException("no start: " + Files.readString(output));
                }
                TimeUnit.MILLISECONDS.sleep(5);
            }
            return (System.nanoTime() - beginNanos) / 1e6;
        }

        /** Returns the start time that the node itself reports. */
        public String ready() throws IOException {
            return Files.readString(output)
                    .lines()
                    .filter(line -> line.startsWith("ready"))
                    .findFirst()
                    .orElse("not said to be ready yet");
        }

        /** Kills the process, and returns when it has ended. */
        void kill() {
            process.destroyForcibly().onExit().join();
        }

        /** Stops the process, and returns when it has ended. */
        public void end() {
            process.destroy();
            Process _ =
                    process.onExit()
                            .completeOnTimeout(process, END_SECONDS_MAX, TimeUnit.SECONDS)
                            .join();
            kill();
        }
    }

    /** Server that has accepted a registration, with the time from its start until then. */
    public record Started(BenchmarkTarget target, Launch launch, double millis) {}

    public Started node(String script) throws Exception {
        int port = freePort();
        Path data = Files.createTempDirectory(folder, "node");
        OperatorLogin.register("127.0.0.1:" + port, data);
        return start(
                List.of(script, "start", "--data", data.toString(), "--port", "" + port),
                port,
                false);
    }

    public Started bare() throws Exception {
        int port = freePort();
        List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        command.addAll(JVM);
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(BaselineServers.class.getName(), "" + port));
        return start(command, port, true);
    }

    private Started start(List<String> command, int port, boolean bare) throws Exception {
        Path output = folder.resolve("server-" + port + ".log");
        Launch launch = Launch.of(new ProcessBuilder(command), output);
        started.add(launch);
        BenchmarkTarget target = new BenchmarkTarget(port, launch.pid(), bare);
        return new Started(target, launch, launch.millisUntil(() -> registers(port, bare)));
    }

    /** Waits for a server that somebody else starts. */
    public void awaitRegistration(int port) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
        while (!registers(port, false)) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException(
                        "no server on port " + port + " takes a registration");
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    public boolean registers(int httpPort, boolean bare) {
        try (GrpcLoadConnection connection =
                GrpcLoadConnection.open(loops, httpPort + 1000, _ -> {})) {
            byte[] answer = connection.ask(EncodedRequests.register("first", "10.9.0.1", 80, 1));
            return bare || ResponseBytes.contains(answer, EncodedRequests.SUCCESS);
        } catch (Exception _) { // not yet
            return false;
        }
    }

    @Override
    public void close() {
        started.forEach(Launch::end); // also those that have ended, which has no effect
    }

    /** Finds a port that is free together with the gRPC port, which is 1000 higher. */
    public static int freePort() {
        for (int i = 0; i < 100; i++) {
            int port = PORT_FIRST + (int) (System.nanoTime() / 1000 % (PORT_LAST - PORT_FIRST));
            if (isFree(port) && isFree(port + 1000)) {
                return port;
            }
        }
        throw new IllegalStateException("no free port found");
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
