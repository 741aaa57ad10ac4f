package dev.pharos.server.diagnosis;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Recognizes a proxy on this machine that adds no headers, such as a sidecar in TCP mode. Its
 * connections look like the connections of a local script. But a proxy also holds a connection that
 * it has accepted from another machine. Only Linux shows that.
 */
public final class LocalProxy {
    private static final int ROOT = 0;

    private LocalProxy() {}

    /**
     * Returns whether the program behind a local connection serves other machines. Blocks.
     *
     * @param caller the address that the connection comes from
     */
    public static boolean hasOpened(InetSocketAddress caller) {
        List<TcpSocket> all = TcpSocket.all();
        if (all.isEmpty()) {
            return false;
        }
        List<TcpSocket> own =
                all.stream()
                        .filter(one -> !one.isListening() && one.local().equals(caller))
                        .toList();
        // A caller whose socket is gone cannot be checked, so it gets no trust.
        return own.isEmpty()
                || own.stream().anyMatch(socket -> servesOtherMachines(all, ofSameProgram(socket)));
    }

    /**
     * Returns a filter for the sockets of the program that holds a socket. If this process cannot
     * look into that program, the filter accepts all sockets of its user that no visible program
     * holds.
     */
    private static Predicate<TcpSocket> ofSameProgram(TcpSocket socket) {
        Set<String> ofOthers = new HashSet<>();
        boolean mayBeVisibleRoot = false;
        for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
            Optional<Set<String>> files = TcpSocket.openFiles(process.pid());
            if (files.isPresent() && files.get().contains(socket.file())) {
                return one -> files.get().contains(one.file());
            }
            files.ifPresent(ofOthers::addAll);
            mayBeVisibleRoot |= socket.user() == ROOT && files.isEmpty() && belongsToRoot(process);
        }
        // On a machine without containers, root runs sshd beside its scripts, and may read the data
        // folder anyway.
        return mayBeVisibleRoot
                ? _ -> false
                : one -> one.user() == socket.user() && !ofOthers.contains(one.file());
    }

    /** Returns whether root runs a program in this process. A zombie has no program. */
    private static boolean belongsToRoot(ProcessHandle process) {
        try {
            Path folder = TcpSocket.PROC.resolve(String.valueOf(process.pid()));
            return Files.getAttribute(folder, "unix:uid").equals(ROOT)
                    && Files.readAllBytes(folder.resolve("cmdline")).length > 0;
        } catch (IOException _) { // The process has ended.
            return false;
        }
    }

    private static boolean servesOtherMachines(
            List<TcpSocket> all, Predicate<TcpSocket> isOfProgram) {
        Set<Integer> ports =
                all.stream()
                        .filter(TcpSocket::isListening)
                        .map(one -> one.local().getPort())
                        .collect(Collectors.toSet());
        return all.stream()
                .filter(one -> !one.isListening() && ports.contains(one.local().getPort()))
                .filter(isOfProgram)
                .anyMatch(LocalProxy::comesFromAnotherMachine);
    }

    private static boolean comesFromAnotherMachine(TcpSocket accepted) {
        return !accepted.remote().getAddress().isLoopbackAddress()
                && !accepted.remote().getAddress().equals(accepted.local().getAddress());
    }
}
