package dev.pharos.testkit.database;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/**
 * Proxy between a node and its database. On request it delays or slows down the traffic, or passes
 * on a commit and then cuts or mutes the connection, so that the node does not get the answer.
 *
 * <p>Thread: any.
 */
public final class DatabaseProxy implements AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 20;
    private static final String COMMIT = ";COMMIT";

    private final ServerSocket listener;
    private volatile int target;
    private final AtomicInteger cuts = new AtomicInteger();
    private final AtomicInteger mutes = new AtomicInteger();
    private volatile Duration delay = Duration.ZERO;
    private volatile long nanosPerByte;
    private volatile UnaryOperator<String> rewrite = UnaryOperator.identity();

    private DatabaseProxy(int target) throws IOException {
        this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        this.target = target;
        Thread.ofVirtual().start(this::accept);
    }

    /** Starts a proxy for a port of 127.0.0.1. */
    public static DatabaseProxy start(int target) {
        try {
            return new DatabaseProxy(target);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Sends new connections to another port, as a switch-over does. Open connections stay. */
    public void switchTo(int port) {
        target = port;
    }

    /** Sets the delay of the answers that arrive from now on. */
    public void delayAnswers(Duration duration) {
        delay = duration;
    }

    /** Limits the speed of each connection, in each direction. */
    public void limitRate(int bytesPerSecond) {
        nanosPerByte = Duration.ofSeconds(1).toNanos() / bytesPerSecond;
    }

    /** Replaces a word in all requests with a word of the same length. */
    public void replace(String word, String replacement) {
        rewrite = request -> request.replace(word, replacement);
    }

    /** Cuts the connection after each of the next commits. */
    public void cutAfterCommits(int commits) {
        cuts.set(commits);
    }

    /** Returns how many connections are still to be cut. */
    public int remainingCuts() {
        return cuts.get();
    }

    /** Leaves the connection open after the next commit, but passes on no more answers. */
    public void muteAfterCommit() {
        mutes.set(1);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
                AtomicBoolean isMuted = new AtomicBoolean();
                Thread.ofVirtual().start(() -> passAnswers(server, client, isMuted));
                Thread.ofVirtual().start(() -> passRequests(client, server, isMuted));
            }
        } catch (IOException _) { // closed
        }
    }

    @SuppressWarnings("checkstyle:sleep") // the delay is its purpose
    private void passAnswers(Socket server, Socket client, AtomicBoolean isMuted) {
        byte[] buffer = new byte[BUFFER_BYTES];
        // A muted connection also hides that the database has closed it.
        Closeable unlessMuted =
                () -> {
                    if (!isMuted.get()) {
                        client.close();
                    }
                };
        try (server;
                unlessMuted) {
            InputStream in = server.getInputStream();
            for (int size = in.read(buffer); size >= 0; size = in.read(buffer)) {
                LockSupport.parkNanos(delay.toNanos() + size * nanosPerByte);
                if (!isMuted.get()) {
                    client.getOutputStream().write(buffer, 0, size);
                }
            }
        } catch (IOException _) { // one side has closed the connection
        }
    }

    @SuppressWarnings("checkstyle:sleep") // the delay is its purpose
    private void passRequests(Socket client, Socket server, AtomicBoolean isMuted) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try (client;
                server) {
            InputStream in = client.getInputStream();
            for (int size = in.read(buffer); size >= 0; size = in.read(buffer)) {
                LockSupport.parkNanos(size * nanosPerByte);
                boolean isCommit = isCommit(buffer, size);
                boolean isCut = isCommit && take(cuts);
                if (isCommit && take(mutes)) {
                    isMuted.set(true);
                }
                if (isCut) {
                    client.close(); // before the answer can arrive
                }
                String request = new String(buffer, 0, size, StandardCharsets.ISO_8859_1);
                server.getOutputStream()
                        .write(rewrite.apply(request).getBytes(StandardCharsets.ISO_8859_1));
                if (isCut) {
                    server.shutdownOutput();
                    server.getInputStream().transferTo(OutputStream.nullOutputStream());
                    return;
                }
            }
        } catch (IOException _) { // one side has closed the connection
        }
    }

    private static boolean isCommit(byte[] buffer, int size) {
        String sent = new String(buffer, 0, size, StandardCharsets.ISO_8859_1);
        // The PostgreSQL driver sends each statement of a batch as a message of its own.
        return sent.contains(COMMIT)
                || (sent.contains("\0COMMIT\0") && sent.contains("INTO pharos_change"));
    }

    private static boolean take(AtomicInteger remaining) {
        return remaining.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
