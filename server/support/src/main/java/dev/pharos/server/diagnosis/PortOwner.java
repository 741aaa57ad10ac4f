package dev.pharos.server.diagnosis;

import dev.pharos.core.model.Phrase;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the process that already listens at a TCP address. It reads {@code /proc}, so it works only
 * on Linux.
 */
public final class PortOwner {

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
        Map<String, InetAddress> sockets = new HashMap<>();
        for (TcpSocket socket : TcpSocket.all()) {
            if (socket.isListening() && socket.local().getPort() == port) {
                sockets.put(socket.file(), socket.local().getAddress());
            }
        }
        return sockets;
    }

    /** Returns whether a process has one of these sockets or files open. */
    static boolean holdsAny(long pid, Set<String> targets) {
        return TcpSocket.openFiles(pid).stream().flatMap(Set::stream).anyMatch(targets::contains);
    }
}
