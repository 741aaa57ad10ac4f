package dev.pharos.server.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a log file with one line for each HTTP request.
 *
 * <p>Callers add lines to a bounded queue without blocking, and a separate thread writes them. If
 * the queue is full, lines are dropped, and the number of dropped lines is written to the node's
 * main log.
 */
public final class AccessLog implements AutoCloseable {
    static final String NAME = "access";
    private static final Logger LOG = LoggerFactory.getLogger(AccessLog.class);
    private static final int WAITING_MAX = 8192;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("dd/MMM/yyyy:HH:mm:ss.SSS Z", Locale.ROOT)
                    .withZone(ZoneId.systemDefault());

    /** A request and its outcome. */
    public record Line(String remote, String method, String path, Outcome outcome, long atMillis) {}

    /**
     * The status, the size and the duration of a response. The duration is in nanoseconds, and ends
     * when the response is passed to the socket.
     */
    public record Outcome(int status, long bytes, long nanos) {}

    private final BlockingQueue<Line> waiting = new ArrayBlockingQueue<>(WAITING_MAX);
    private final LongAdder dropped = new LongAdder();
    private final ch.qos.logback.classic.Logger lines;
    private final Thread writer =
            Thread.ofPlatform().daemon().name("pharos-access").unstarted(this::write);

    private AccessLog(ch.qos.logback.classic.Logger lines) {
        this.lines = lines;
    }

    /** Opens {@code access.log} in a folder. */
    public static AccessLog open(Path folder) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        ch.qos.logback.classic.Logger lines = context.getLogger(NAME);
        lines.setAdditive(false);
        lines.setLevel(Level.INFO);
        lines.addAppender(LogFiles.file(context, folder, NAME, "%msg%n"));
        AccessLog log = new AccessLog(lines);
        log.writer.start();
        return log;
    }

    /** Adds a line, or drops it if the queue is full. Thread-safe. Never blocks. */
    public void offer(Line line) {
        if (!waiting.offer(line)) {
            dropped.increment();
        }
    }

    /** Writes the queued lines and closes the file. Blocks for up to one second. */
    @Override
    public void close() {
        writer.interrupt();
        try {
            writer.join(Duration.ofSeconds(1));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        lines.detachAndStopAllAppenders();
    }

    static String text(Line line) {
        return line.remote()
                + " - - ["
                + TIME.format(Instant.ofEpochMilli(line.atMillis()))
                + "] \""
                + line.method()
                + ' '
                + printable(line.path())
                + "\" "
                + line.outcome().status()
                + ' '
                + line.outcome().bytes()
                + ' '
                + line.outcome().nanos() / 1000
                + "us";
    }

    /** Escapes a path, so that it cannot start a new line or close the quotes around it. */
    private static String printable(String path) {
        return LogText.escape(path).replace("\"", "\\\"");
    }

    private void write() {
        try {
            while (true) {
                lines.info(text(waiting.take()));
                if (waiting.isEmpty()) {
                    logDropped();
                }
            }
        } catch (InterruptedException _) {
            List<Line> rest = new ArrayList<>();
            waiting.drainTo(rest);
            rest.forEach(line -> lines.info(text(line)));
            logDropped();
        }
    }

    private void logDropped() {
        long count = dropped.sumThenReset();
        if (count > 0) {
            LOG.warn(
                    "access log lines dropped, because the queue was full count={} waiting-max={}",
                    count,
                    WAITING_MAX);
        }
    }
}
