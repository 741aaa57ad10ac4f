package dev.pharos.testkit.life;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A machine with its own address, host name, hosts file and firewall, and with the home folder of
 * one node. All machines share the jars and the class cache of the release.
 */
final class Machine {
    static final int HTTP_PORT = 8848;
    static final int PEER_PORT = 7848;
    static final int GRPC_PORT = 9848;

    private final String name;
    private final Path home;
    private final List<String> java;
    private final Process holder;
    private final String cable;
    private final Set<Integer> closedPorts = new ConcurrentSkipListSet<>();
    private volatile String ip = "";
    private volatile @Nullable Process node;
    private volatile boolean standalone;
    private volatile long startNanos;

    /**
     * Creates a machine on which no node runs yet.
     *
     * @param java the command of a JVM with the release on its classpath
     */
    Machine(String name, Path home, Lan lan, List<String> java) {
        this.name = name;
        this.home = home;
        this.java = new ArrayList<>(java);
        this.java.add("-Dnacos.home=" + home);
        this.java.add("-Djdk.net.hosts.file=" + home.resolve("hosts"));
        installCommand();
        holder = holdNamespaces();
        cable = lan.connect(holder.pid());
        require(
                "echo "
                        + name
                        + " >/proc/sys/kernel/hostname; ip link set lo up; ip link set eth0 up");
        moveTo(lan.newAddress());
    }

    /** Starts a process that keeps the namespaces until its input is closed. */
    private static Process holdNamespaces() {
        try {
            Process holder =
                    new ProcessBuilder("unshare", "--net", "--uts", "sh", "-c", "echo; read end")
                            .redirectError(Redirect.INHERIT)
                            .start();
            // Commands must not run before the namespaces exist, or they would change the host.
            if (holder.getInputStream().read() < 0) {
                throw new IOException("unshare has failed");
            }
            return holder;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Writes a {@code bin/pharos} without the checks of the real script, which cost CPU time. */
    private void installCommand() {
        String jvm = java.stream().map(Shell::quoted).collect(Collectors.joining(" "));
        Path script = home.resolve("bin/pharos");
        Shell.write(
                script,
                List.of("#!/bin/sh", "exec " + jvm + " dev.pharos.server.cli.CliMain \"$@\""));
        script.toFile().setExecutable(true);
    }

    String name() {
        return name;
    }

    String ip() {
        return ip;
    }

    String address() {
        return ip + ":" + HTTP_PORT;
    }

    Path home() {
        return home;
    }

    void moveTo(String newIp) {
        require("ip addr flush dev eth0; ip addr add " + newIp + "/24 dev eth0");
        ip = newIp;
    }

    /** Starts the node as a member of a cluster, and does not wait for it. */
    void start() {
        start("cluster");
    }

    void startStandalone() {
        start("standalone");
    }

    private void start(String mode) {
        List<String> command = new ArrayList<>(inside());
        command.addAll(java);
        command.addAll(List.of("dev.pharos.server.bootstrap.Main", "start", "-m", mode));
        command.add("--data=" + home.resolve("data"));
        standalone = mode.equals("standalone");
        startNanos = System.nanoTime();
        try {
            node =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(Redirect.appendTo(home.resolve("node.log").toFile()))
                            .start();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    boolean runs() {
        Process process = node;
        return process != null && process.isAlive();
    }

    boolean runsStandalone() {
        return runs() && standalone;
    }

    /** Returns the time since the last start of the node. */
    Duration uptime() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Returns the last line of output of a node that has ended by itself. */
    Optional<String> lastWords() {
        if (node == null || runs()) {
            return Optional.empty();
        }
        return read("node.log")
                .lines()
                .filter(line -> line.startsWith("pharos: "))
                .reduce((_, last) -> last);
    }

    /** Returns the text of a file in the home folder, or an empty text if there is no such file. */
    String read(String file) {
        try {
            return Files.readString(home.resolve(file));
        } catch (IOException _) {
            return "";
        }
    }

    /** Stops the node as {@code shutdown.sh} does. */
    void stop() {
        end(Process::destroy);
    }

    void kill() {
        end(Process::destroyForcibly);
    }

    private void end(Consumer<Process> signal) {
        Process process = node;
        if (process != null) {
            signal.accept(process);
            process.onExit().orTimeout(2, TimeUnit.MINUTES).join();
            node = null;
        }
    }

    /** Takes the data folder away from the stopped node. It is kept for the study of a failure. */
    void emptyDataFolder() {
        require("[ ! -d data ] || mv data data-" + System.nanoTime());
    }

    void copyDataFolderOf(Machine original) {
        emptyDataFolder();
        require("cp -a " + Shell.quoted(original.home.resolve("data")) + " data");
    }

    /** Closes a port. The firewall either refuses its packets, or drops them silently. */
    void closePort(int port, boolean refuses) {
        String verdict = refuses ? "reject with tcp reset" : "drop";
        require(filter("port" + port, "input", "iif eth0 tcp dport " + port + " " + verdict));
        closedPorts.add(port);
    }

    /** Opens a port, and returns whether it was closed. */
    boolean openPort(int port) {
        boolean wasClosed = closedPorts.remove(port);
        if (wasClosed) {
            require("nft delete table ip port" + port);
        }
        return wasClosed;
    }

    /**
     * Delays the answers of the peers, and then drops all further requests to them. So a leader
     * still commits the entries that it has sent, but its followers never learn of that. The second
     * pause lets TCP repeat the delayed answers.
     */
    void loseLastPackets() {
        String delay = filter("delay", "input", "tcp sport " + PEER_PORT + " drop");
        String mute = filter("mute", "output", "tcp dport " + PEER_PORT + " drop");
        require(delay + "; sleep 0.1; " + mute + "; nft delete table ip delay; sleep 0.6");
    }

    private static String filter(String table, String hook, String rule) {
        return "nft 'table ip %s { chain rules { type filter hook %s priority 0; %s; }; }'"
                .formatted(table, hook, rule);
    }

    /** Runs what an operator types in the home folder of the node. */
    Shell.Output type(String command) {
        return Shell.run(inside(), "PATH=$PWD/bin:$PATH; " + command);
    }

    private void require(String script) {
        Shell.require(inside(), script);
    }

    private List<String> inside() {
        return List.of("nsenter", "--net", "--uts", "--target=" + holder.pid(), "--wd=" + home);
    }

    /** Ends the machine as a power failure does, so its peers get no last packet. */
    void destroy() {
        Shell.run(List.of(), "ip link del " + cable);
        kill();
        holder.destroyForcibly();
    }

    @Override
    public String toString() {
        return name + " (" + ip + ")";
    }
}
