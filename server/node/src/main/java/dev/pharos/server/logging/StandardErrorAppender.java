package dev.pharos.server.logging;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Writes log lines to standard error.
 *
 * <p>The start scripts redirect standard error to {@code start.out}, which is not rotated. So this
 * appender truncates {@code start.out} when it grows too large. No log line is lost, because the
 * log files contain the same lines. Files with other names are never truncated.
 */
final class StandardErrorAppender extends ConsoleAppender<ILoggingEvent> {
    /** The file name that the start scripts use for standard error. */
    private static final String NAME = "start.out";

    private static final long MAX_BYTES = 10L << 20;
    private static final int CHECK_LINES = 20;
    private static final String NOTE =
            "(this file was truncated; the earlier lines are in the log files)\n";

    private final Path file;
    private int lines;

    /**
     * Creates an appender.
     *
     * @param file the path of standard error, which is truncated when it grows too large. The path
     *     does not need to exist.
     */
    StandardErrorAppender(Path file) {
        this.file = file;
        setTarget("System.err");
    }

    /** Creates the appender for this process. It can truncate standard error only on Linux. */
    static StandardErrorAppender ofProcess() {
        return new StandardErrorAppender(Path.of("/proc/self/fd/2"));
    }

    @Override
    protected void append(ILoggingEvent event) {
        super.append(event);
        lines++;
        if (lines % CHECK_LINES == 0) {
            truncateIfFull();
        }
    }

    private void truncateIfFull() {
        if (!isOfStartScript()) {
            return;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            if (channel.size() > MAX_BYTES) {
                channel.truncate(0);
                channel.write(ByteBuffer.wrap(NOTE.getBytes(UTF_8)));
            }
        } catch (IOException e) {
            addWarn("cannot truncate standard error", e);
        }
    }

    private boolean isOfStartScript() {
        try {
            return Files.isRegularFile(file) && file.toRealPath().endsWith(NAME);
        } catch (IOException _) {
            return false; // The file was deleted.
        }
    }
}
