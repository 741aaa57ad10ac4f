package dev.pharos.bench.outage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A network of two server rooms, in which each host is a network namespace with one address. The
 * namespace of this process is the router between all hosts. No route leads out of the network.
 *
 * <p>{@code bench/outage} starts this process as the first process of a PID namespace. Linux
 * therefore removes all hosts and their processes when this process ends.
 */
final class RoutedNetwork {
    static final String ADDRESSES = "10.9.0.0/16";
    static final String ROUTER = "10.9.0.1";

    private final Path hostsFile;
    private int hosts;

    /** The rooms. The benchmark can cut the line between them. */
    enum Room {
        LARGE("10.9.1."),
        SMALL("10.9.2.");

        private final String prefix;

        Room(String prefix) {
            this.prefix = prefix;
        }
    }

    /**
     * A network namespace.
     *
     * @param link the router's interface that leads to the host
     * @param pid the process that keeps the namespace alive
     */
    record Host(String ip, String link, long pid) {
        /** Returns a command that runs the given command on this host, with the same process id. */
        List<String> inside(List<String> command) {
            List<String> words = new ArrayList<>(List.of("nsenter", "--net", "--target=" + pid));
            words.addAll(command);
            return words;
        }
    }

    /** Takes the file that is mounted at {@code /etc/hosts}. */
    RoutedNetwork(Path hostsFile) throws IOException {
        this.hostsFile = hostsFile;
        boolean hasRoutes = Files.readAllLines(Path.of("/proc/net/route")).size() > 1;
        if (ProcessHandle.current().pid() != 1 || hasRoutes) {
            throw new IllegalStateException(
                    "this process has no namespaces of its own; start it with bench/outage");
        }
        // The blackhole drops the packets for a vanished address without an answer.
        ip(
                "link set lo up\naddr add %s dev lo\nroute add blackhole %s"
                        .formatted(ROUTER, ADDRESSES));
        Files.writeString(Path.of("/proc/sys/net/ipv4/ip_forward"), "1");
        nft("add table ip outage");
        nft("add chain ip outage faults { type filter hook forward priority 0; }");
    }

    /** Adds a host with a new address. */
    Host add(Room room) throws IOException {
        return add(room.prefix + (hosts + 1));
    }

    /** Adds a host with the address of a host that has been unplugged. */
    Host add(String ip) throws IOException {
        Process holder =
                new ProcessBuilder("unshare", "--net", "sh", "-c", "echo; exec sleep 1d").start();
        if (holder.getInputStream().read() < 0) {
            throw new IOException("unshare cannot create a network namespace");
        }
        hosts++;
        Host host = new Host(ip, "host" + hosts, holder.pid());
        ip(
                """
                link add name %1$s type veth peer name eth0 netns %2$d
                link set %1$s up
                route add %3$s dev %1$s src %4$s
                """
                        .formatted(host.link(), host.pid(), ip, ROUTER));
        run(
                host.inside(List.of("ip", "-batch", "-")),
                """
                link set lo up
                addr add %s dev eth0
                link set eth0 up
                route add %s via %s dev eth0 onlink
                """
                        .formatted(ip, ADDRESSES, ROUTER));
        return host;
    }

    /** Returns a host name that all hosts resolve to the address of this host. */
    String name(Host host) throws IOException {
        String name = host.link() + ".outage.test";
        Files.writeString(hostsFile, host.ip() + " " + name + "\n", StandardOpenOption.APPEND);
        return name;
    }

    /** Drops all packets from and to these hosts from now on. */
    void unplug(List<Host> unplugged) throws IOException {
        ip(
                unplugged.stream()
                        .map(host -> "link set " + host.link() + " down")
                        .collect(Collectors.joining("\n")));
    }

    /** Drops the packets to a port of a host, as a network policy does with a server's probes. */
    void block(Host host, int port) throws IOException {
        nft("add rule ip outage faults ip daddr " + host.ip() + " tcp dport " + port + " drop");
    }

    /** Drops all packets between the two rooms. */
    void cutLine() throws IOException {
        nft(
                """
                add rule ip outage faults ip saddr %1$s0/24 ip daddr %2$s0/24 drop
                add rule ip outage faults ip saddr %2$s0/24 ip daddr %1$s0/24 drop
                """
                        .formatted(Room.LARGE.prefix, Room.SMALL.prefix));
    }

    /** Ends the effects of {@link #block} and {@link #cutLine}. */
    void repair() throws IOException {
        nft("flush chain ip outage faults");
    }

    private static void ip(String commands) throws IOException {
        run(List.of("ip", "-batch", "-"), commands);
    }

    private static void nft(String commands) throws IOException {
        run(List.of("nft", "-f", "-"), commands);
    }

    private static void run(List<String> command, String input) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream stream = process.getOutputStream()) {
            stream.write((input + "\n").getBytes(UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(
                    String.join(" ", command) + " has refused " + input + ": " + output);
        }
    }
}
