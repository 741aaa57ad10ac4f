package dev.pharos.bench.storm;

import dev.pharos.testkit.client.ProviderPort;
import dev.pharos.testkit.machine.JvmFlags;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Listens at the address of each client's instance. It runs in its own process, because the clients
 * already use most of the files that the driver may open.
 */
public final class StormPorts {
    static final int PORT = 18_080;
    private static final String READY = "listening";

    private StormPorts() {}

    /** Returns the loopback address of a client's instance. */
    static String ip(int client) {
        return "127.6." + client / 250 + "." + (client % 250 + 1);
    }

    /** Starts the process, and waits until all ports are open. The process ends with the driver. */
    static void start(int clients) throws IOException {
        List<String> command = JvmFlags.java("256m");
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(StormPorts.class.getName(), String.valueOf(clients)));
        Process process =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        if (process.inputReader(StandardCharsets.UTF_8).lines().noneMatch(READY::equals)) {
            throw new IllegalStateException("the instances cannot listen on port " + PORT);
        }
    }

    /** Takes the number of clients. Runs until standard input is closed. */
    public static void main(String[] arguments) throws IOException {
        for (int client = 0; client < Integer.parseInt(arguments[0]); client++) {
            var _ = ProviderPort.open(ip(client), PORT);
        }
        System.out.println(READY);
        var _ = System.in.readAllBytes();
    }
}
