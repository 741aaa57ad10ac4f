package dev.pharos.server.diagnosis;

import dev.pharos.core.model.Phrase;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the process that already listens at a TCP address. It reads {@code /proc}, so it works only
 * on Linux.
 */
public final class PortOwner {
    private static final Path PROC = Path.of("/proc");
    private static final String LISTENING = "0A";
    private static final int ADDRESS = 1;
    private static final int STATE = 3;
    private static final int INODE = 9;

    private PortOwner() {}

    /**
     * Returns the process that occupies the address, if this user may see it. Blocks the caller.
     */
    public static Optional<ProcessHandle> find(InetSocketAddress wanted) {
        Set<String> sockets = sockets(wanted);
        return ProcessHandle.allProcesses()
                .filter(process -> !sockets.isEmpty() && holdsAny(process.pid(), sockets))
                .findFirst();
    }

    /**
     * Returns the name and pid of the process that occupies the address, or "another program" if it
     * is unknown. Blocks the caller.
     */
    public static Phrase describe(InetSocketAddress wanted) {
        return find(wanted).map(PortOwner::describe).orElse(new Phrase("another program"));
    }

    /** Returns the name and id of a process. */
    public static Phrase describe(ProcessHandle process) {
        return new Phrase("{name} (pid {pid})")
                .with("name", name(process))
                .with("pid", process.pid());
    }

    /** Returns the name of the program without its arguments, which may contain secrets. */
    private static String name(ProcessHandle process) {
        return process.info()
                .command()
                .map(path -> path.substring(path.lastIndexOf('/') + 1))
                .orElse("?");
    }

    /**
     * Returns the sockets that conflict with the wanted address. Sockets that use the same port at
     * another address do not conflict.
     */
    private static Set<String> sockets(InetSocketAddress wanted) {
        InetAddress host = wanted.getAddress();
        Map<String, InetAddress> listeners = listeners(wanted.getPort());
        Set<String> sure = new HashSet<>();
        Set<String> likely = new HashSet<>();
        listeners.forEach(
                (socket, at) -> {
                    boolean isSameFamily =
                            at instanceof Inet6Address == host instanceof Inet6Address;
                    if (host.isAnyLocalAddress()
                            || at.equals(host)
                            || (at.isAnyLocalAddress() && isSameFamily)) {
                        sure.add(socket);
                    } else if (at.isAnyLocalAddress() && at instanceof Inet6Address) {
                        // A socket on the IPv6 wildcard address (::) may or may not block the IPv4
                        // port. /proc does not tell. So use this socket only as a fallback.
                        likely.add(socket);
                    }
                });
        return sure.isEmpty() ? likely : sure;
    }

    /** Returns the sockets that listen at a port, each with its address. */
    private static Map<String, InetAddress> listeners(int port) {
        String end = ":" + HexFormat.of().withUpperCase().toHexDigits((short) port);
        Map<String, InetAddress> sockets = new HashMap<>();
        for (String table : List.of("net/tcp", "net/tcp6")) {
            try (BufferedReader lines = Files.newBufferedReader(PROC.resolve(table))) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    String[] row = line.strip().split(" +", -1);
                    if (row.length > INODE
                            && row[ADDRESS].endsWith(end)
                            && row[STATE].equals(LISTENING)) {
                        sockets.put(
                                "socket:[" + row[INODE] + "]", host(row[ADDRESS].replace(end, "")));
                    }
                }
            } catch (IOException _) { // This is not Linux, or IPv6 is disabled.
            }
        }
        return sockets;
    }

    /**
     * Parses an IP address from {@code /proc/net/tcp} or {@code tcp6}. These files show the address
     * as 32-bit words in the machine's byte order.
     */
    private static InetAddress host(String hex) throws UnknownHostException {
        ByteBuffer words = ByteBuffer.wrap(HexFormat.of().parseHex(hex));
        byte[] bytes = new byte[words.remaining()];
        ByteBuffer.wrap(bytes)
                .order(ByteOrder.nativeOrder())
                .asIntBuffer()
                .put(words.asIntBuffer());
        return InetAddress.getByAddress(bytes);
    }

    /** Returns whether a process has one of these sockets or files open. */
    static boolean holdsAny(long pid, Set<String> targets) {
        try (Stream<Path> files = Files.list(PROC.resolve(pid + "/fd"))) {
            return files.map(PortOwner::target).anyMatch(targets::contains);
        } catch (IOException | UncheckedIOException _) {
            // The process belongs to another user, or has ended.
            return false;
        }
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException _) { // The file has just been closed.
            return "";
        }
    }
}
