package dev.pharos.server.diagnosis;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A TCP socket in the network namespace of this process, as Linux shows it in {@code /proc}.
 *
 * @param user the id of the user who has opened the socket
 * @param file the name of the socket among the {@link #openFiles} of a process
 */
record TcpSocket(
        InetSocketAddress local,
        InetSocketAddress remote,
        boolean isListening,
        int user,
        String file) {
    static final Path PROC = Path.of("/proc");

    private static final String LISTENING = "0A";

    /** The inode of a socket that no process has open, such as a socket in TIME_WAIT. */
    private static final String NO_INODE = "0";

    private static final int LOCAL = 1;
    private static final int REMOTE = 2;
    private static final int STATE = 3;
    private static final int USER = 7;
    private static final int INODE = 9;

    /** Returns the sockets that a process has open. The list is empty on other systems. Blocks. */
    static List<TcpSocket> all() {
        List<TcpSocket> sockets = new ArrayList<>();
        for (String table : List.of("net/tcp", "net/tcp6")) {
            try (BufferedReader lines = Files.newBufferedReader(PROC.resolve(table))) {
                var _ = lines.readLine(); // the headings
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    String[] row = line.strip().split(" +", -1);
                    if (row.length > INODE && !row[INODE].equals(NO_INODE)) {
                        sockets.add(of(row));
                    }
                }
            } catch (IOException _) { // This is not Linux, or IPv6 is disabled.
            }
        }
        return sockets;
    }

    private static TcpSocket of(String[] row) throws UnknownHostException {
        return new TcpSocket(
                address(row[LOCAL]),
                address(row[REMOTE]),
                row[STATE].equals(LISTENING),
                Integer.parseUnsignedInt(row[USER]),
                "socket:[" + row[INODE] + "]");
    }

    /** Parses an address. Its host consists of 32-bit words in the machine's byte order. */
    private static InetSocketAddress address(String text) throws UnknownHostException {
        int colon = text.indexOf(':');
        ByteBuffer words = ByteBuffer.wrap(HexFormat.of().parseHex(text, 0, colon));
        byte[] bytes = new byte[words.remaining()];
        ByteBuffer.wrap(bytes)
                .order(ByteOrder.nativeOrder())
                .asIntBuffer()
                .put(words.asIntBuffer());
        return new InetSocketAddress(
                InetAddress.getByAddress(bytes),
                HexFormat.fromHexDigits(text, colon + 1, text.length()));
    }

    /**
     * Returns the files and sockets that a process has open. The result is empty if the process
     * belongs to another user, or has ended.
     */
    static Optional<Set<String>> openFiles(long pid) {
        try (Stream<Path> files = Files.list(PROC.resolve(pid + "/fd"))) {
            Set<String> names =
                    files.flatMap(link -> target(link).stream()).collect(Collectors.toSet());
            return Optional.of(names).filter(all -> !all.isEmpty());
        } catch (IOException | UncheckedIOException _) {
            return Optional.empty();
        }
    }

    private static Optional<String> target(Path link) {
        try {
            return Optional.of(Files.readSymbolicLink(link).toString());
        } catch (IOException _) { // The file has just been closed.
            return Optional.empty();
        }
    }
}
