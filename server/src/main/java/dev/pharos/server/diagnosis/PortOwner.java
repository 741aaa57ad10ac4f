package dev.pharos.server.diagnosis;

import dev.pharos.server.spi.Phrase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the process that listens at a TCP port, from {@code /proc} of Linux. */
public final class PortOwner {
    private static final Path PROC = Path.of("/proc");
    private static final String LISTENING = "0A";
    private static final int ADDRESS = 1;
    private static final int STATE = 3;
    private static final int INODE = 9;

    private PortOwner() {}

    /** Returns its name and id, as far as this user may see them. Blocks. */
    public static Phrase describe(int port) {
        Set<String> sockets = sockets(port);
        return ProcessHandle.allProcesses()
                .filter(process -> !sockets.isEmpty() && holdsAny(process.pid(), sockets))
                .findFirst()
                .map(
                        process ->
                                new Phrase("{name} (pid {pid})", " {name}（进程号 {pid}）")
                                        .with(name(process), process.pid()))
                .orElse(new Phrase("another program", "其他程序"));
    }

    /** Only the program is named: its arguments may contain secrets. */
    private static String name(ProcessHandle process) {
        return process.info()
                .command()
                .map(path -> path.substring(path.lastIndexOf('/') + 1))
                .orElse("?");
    }

    private static Set<String> sockets(int port) {
        String end = ":" + HexFormat.of().withUpperCase().toHexDigits((short) port);
        Set<String> sockets = new HashSet<>();
        for (String table : List.of("net/tcp", "net/tcp6")) {
            try (Stream<String> lines = Files.lines(PROC.resolve(table))) {
                lines.map(line -> line.strip().split(" +"))
                        .filter(
                                row ->
                                        row.length > INODE
                                                && row[ADDRESS].endsWith(end)
                                                && row[STATE].equals(LISTENING))
                        .forEach(row -> sockets.add("socket:[" + row[INODE] + "]"));
            } catch (IOException | UncheckedIOException _) { // another system, or no IPv6
            }
        }
        return sockets;
    }

    private static boolean holdsAny(long pid, Set<String> sockets) {
        try (Stream<Path> files = Files.list(PROC.resolve(pid + "/fd"))) {
            return files.map(PortOwner::target).anyMatch(sockets::contains);
        } catch (IOException | UncheckedIOException _) { // of another user, or ended
            return false;
        }
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException _) { // closed meanwhile
            return "";
        }
    }
}
