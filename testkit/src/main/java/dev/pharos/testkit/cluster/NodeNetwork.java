package dev.pharos.testkit.cluster;

import dev.pharos.testkit.machine.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A network on this machine with a namespace for each node, in which the connection from one node
 * to another can be cut, in one direction or both. Clients outside of it always reach all nodes.
 *
 * <p>A cut is a wrong hardware address for a neighbour: packets are sent, but no machine receives
 * them, as behind a broken cable. Limit: needs the right to create network namespaces, and the tool
 * {@code ip}; see {@link #possible}.
 */
public final class NodeNetwork implements AutoCloseable {
    private static final String UNUSED_MAC = "02:00:00:00:00:99";
    private static final int OUTSIDE = 254;

    private final String name;
    private final String prefix;
    private final int size;
    private final AtomicInteger hosts = new AtomicInteger();

    private NodeNetwork(String name, String prefix, int size) {
        this.name = name;
        this.prefix = prefix;
        this.size = size;
    }

    /** Returns whether this process can create such a network. */
    public static synchronized boolean possible() {
        String probe = "pharos-probe-" + ProcessHandle.current().pid();
        try {
            return execute("ip", "netns", "add", probe).status == 0
                    && execute("ip", "netns", "del", probe).status == 0;
        } catch (UncheckedIOException _) {
            return Tools.found(false, "ip cannot be started");
        }
    }

    /** Creates a network of {@code size} namespaces, with addresses that no other process uses. */
    public static NodeNetwork of(int size) {
        int third = (int) (ProcessHandle.current().pid() % 250);
        NodeNetwork network = new NodeNetwork("ph" + third, "10.213." + third + ".", size);
        network.close(); // removes what an aborted run has left
        network.make();
        return network;
    }

    /** Returns the number of nodes that have a place in the network. */
    public int size() {
        return size;
    }

    /** Returns the address of a node. */
    public String address(int node) {
        return prefix + (node + 1);
    }

    /** Returns the words before a command that run it in the namespace of a node. */
    public List<String> inside(int node) {
        return List.of("ip", "netns", "exec", namespace(node));
    }

    /**
     * Adds a machine that is no node, at an address that the network has not used before. Returns
     * its place, for {@link #address} and {@link #inside}. Fails: after about 250 machines.
     */
    public int addHost() {
        int place = size + hosts.getAndIncrement();
        if (place + 1 >= OUTSIDE) {
            throw new IllegalStateException("the network " + name + " has no unused address");
        }
        connect(place);
        return place;
    }

    /** Pulls the cable of a machine, so that it neither sends nor receives packets. */
    public void unplug(int place) {
        run("ip", "link", "set", cable(place), "down");
    }

    /**
     * Drops the TCP resets of a machine, so that its closed ports are silent. Needs {@code nft}.
     */
    public void hideClosedPorts(int place) {
        Tools.require("nft");
        run(
                "ip",
                "netns",
                "exec",
                namespace(place),
                "nft",
                "add table inet t; add chain inet t out { type filter hook output priority 0; };"
                        + " add rule inet t out tcp flags & rst == rst drop");
    }

    /** Removes a machine; the processes in it must have ended. */
    public void removeHost(int place) {
        execute("ip", "link", "del", cable(place)); // would outlive its namespace for a moment
        execute("ip", "netns", "del", namespace(place));
    }

    /** Drops all packets from one node to another from now on. */
    public void cut(int from, int to) {
        in(
                from,
                "neigh",
                "replace",
                address(to),
                "lladdr",
                UNUSED_MAC,
                "dev",
                "eth0",
                "nud",
                "permanent");
    }

    /** Returns the address at which nodes reach this machine. */
    public String outsideAddress() {
        return prefix + OUTSIDE;
    }

    /**
     * Narrows the link on which a node sends, so that its packets queue up, and are dropped when
     * the queue is full.
     */
    public void narrow(int node, int kilobitsPerSecond, Duration delayMax) {
        run(
                "tc",
                "-n",
                namespace(node),
                "qdisc",
                "replace",
                "dev",
                "eth0",
                "root",
                "tbf",
                "rate",
                kilobitsPerSecond + "kbit",
                "burst",
                "2kb",
                "latency",
                delayMax.toMillis() + "ms");
    }

    /** Ends {@link #narrow}, and returns the number of packets that were dropped. */
    public long widen(int node) {
        String statistics =
                execute("tc", "-s", "-n", namespace(node), "qdisc", "show", "dev", "eth0").text;
        run("tc", "-n", namespace(node), "qdisc", "del", "dev", "eth0", "root");
        Matcher dropped = Pattern.compile("dropped (\\d+)").matcher(statistics);
        return dropped.find() ? Long.parseLong(dropped.group(1)) : 0;
    }

    /** Removes all cuts. */
    public void heal() {
        for (int from = 0; from < size; from++) {
            for (int to = 0; to < size; to++) {
                if (from != to) {
                    execute(inside(from, "neigh", "del", address(to), "dev", "eth0"));
                }
            }
        }
    }

    private void make() {
        run("ip", "link", "add", name, "type", "bridge");
        run("ip", "addr", "add", prefix + OUTSIDE + "/24", "dev", name);
        run("ip", "link", "set", name, "up");
        for (int node = 0; node < size; node++) {
            connect(node);
        }
    }

    private void connect(int node) {
        String outer = cable(node);
        run("ip", "netns", "add", namespace(node));
        run(
                "ip",
                "link",
                "add",
                outer,
                "type",
                "veth",
                "peer",
                "name",
                "eth0",
                "netns",
                namespace(node));
        run("ip", "link", "set", outer, "master", name, "up");
        in(node, "addr", "add", address(node) + "/24", "dev", "eth0");
        in(node, "link", "set", "eth0", "up");
        in(node, "link", "set", "lo", "up");
    }

    /** Returns the name of a node's interface outside of its namespace. */
    private String cable(int node) {
        return name + "v" + node;
    }

    private String namespace(int node) {
        return name + "n" + node;
    }

    private List<String> inside(int node, String... words) {
        List<String> command = new ArrayList<>(List.of("ip", "-n", namespace(node)));
        command.addAll(List.of(words));
        return command;
    }

    private void in(int node, String... words) {
        run(inside(node, words).toArray(String[]::new));
    }

    /** Removes the network; the nodes in it must have ended. */
    @Override
    public void close() {
        Pattern.compile("(?m)^" + name + "n(\\d+)")
                .matcher(execute("ip", "netns", "list").text)
                .results()
                .forEach(found -> removeHost(Integer.parseInt(found.group(1))));
        execute("ip", "link", "del", name);
    }

    private static void run(String... command) {
        ProcessResult result = execute(command);
        if (result.status != 0) {
            throw new IllegalStateException(String.join(" ", command) + ": " + result.text);
        }
    }

    private record ProcessResult(int status, String text) {}

    private static ProcessResult execute(List<String> command) {
        return execute(command.toArray(String[]::new));
    }

    private static ProcessResult execute(String... command) {
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            byte[] text = process.getInputStream().readAllBytes();
            return new ProcessResult(
                    process.onExit().join().exitValue(),
                    new String(text, StandardCharsets.UTF_8).strip());
        } catch (IOException failure) {
            throw new UncheckedIOException(String.join(" ", command), failure);
        }
    }
}
