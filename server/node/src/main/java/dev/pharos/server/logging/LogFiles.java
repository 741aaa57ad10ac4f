package dev.pharos.server.logging;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.TriggeringPolicyBase;
import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the log files of a node. The files are rotated by size, and a separate thread writes
 * them.
 */
public final class LogFiles implements AutoCloseable {
    /**
     * The pattern of a log line. Messages are truncated after 4,000 characters, because they may
     * contain text from clients.
     */
    static final String LINE =
            "%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level [%thread] %logger{0} %.-4000text%n%trace";

    /** The property of the logger context that names the folder of the open log files. */
    static final String FOLDER = "log-folder";

    private static final long FILE_MAX_BYTES = 10L << 20;
    private static final int FILES_MAX = 5;
    private static final int CHECK_LINES = 100;
    private static final int WAITING_MAX = 16_384;

    private final LoggerContext context;

    private LogFiles(LoggerContext context) {
        this.context = context;
    }

    /**
     * Starts to write log files into a folder. Creates the folder if necessary.
     *
     * @throws IOException if the folder is not writable
     */
    public static LogFiles open(Path folder) throws IOException {
        Files.createDirectories(folder);
        if (!Files.isWritable(folder)) {
            throw new AccessDeniedException(folder.toString());
        }
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        TopicAppender topics =
                new TopicAppender(context, name -> file(context, folder, name, LINE));
        topics.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(async(context, topics));
        context.putProperty(FOLDER, folder.toString());
        return new LogFiles(context);
    }

    /** Writes the queued lines and closes the files. Blocks briefly. */
    @Override
    public void close() {
        context.getTurboFilterList().stream()
                .filter(LogRateLimiter.class::isInstance)
                .map(LogRateLimiter.class::cast)
                .forEach(LogRateLimiter::reportAll);
        context.stop();
    }

    /**
     * Drops lines while the queue is full. Logs the number of dropped lines when the queue has room
     * again.
     */
    private static final class DroppedLineCounter extends AsyncAppender {
        private static final String NAME = LogFiles.class.getName();
        private final AtomicLong lost = new AtomicLong();

        @Override
        protected void append(ILoggingEvent event) {
            if (getRemainingCapacity() <= 1) {
                lost.incrementAndGet();
                return;
            }
            long count = lost.getAndSet(0);
            if (count > 0) {
                var logger = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(NAME);
                String numbers = " count=" + count + " waiting-max=" + WAITING_MAX;
                String text = "log lines lost, because the queue was full" + numbers;
                super.append(new LoggingEvent(NAME, logger, Level.WARN, text, null, null));
            }
            super.append(event);
        }
    }

    /**
     * Triggers a rotation when the file is full. It checks the size every {@value #CHECK_LINES}
     * lines, because Logback's own policy checks at most once a minute.
     */
    private static final class Full extends TriggeringPolicyBase<ILoggingEvent> {
        private int lines;

        @Override
        public boolean isTriggeringEvent(File file, ILoggingEvent event) {
            lines++;
            if (lines < CHECK_LINES) {
                return false;
            }
            lines = 0;
            return file.length() >= FILE_MAX_BYTES;
        }
    }

    private static AsyncAppender async(LoggerContext context, TopicAppender files) {
        AsyncAppender async = new DroppedLineCounter();
        async.setContext(context);
        async.setName("files");
        async.setQueueSize(WAITING_MAX);
        async.setDiscardingThreshold(0);
        async.setNeverBlock(true);
        async.addAppender(files);
        async.start();
        return async;
    }

    static RollingFileAppender<ILoggingEvent> file(
            LoggerContext context, Path folder, String name, String pattern) {
        RollingFileAppender<ILoggingEvent> file = new ReopeningAppender();
        file.setContext(context);
        file.setName(name);
        file.setFile(folder.resolve(name + ".log").toString());
        file.setEncoder(lines(context, pattern));
        FixedWindowRollingPolicy rolling = new FixedWindowRollingPolicy();
        rolling.setContext(context);
        rolling.setParent(file);
        rolling.setFileNamePattern(folder.resolve(name + ".%i.log").toString());
        rolling.setMinIndex(1);
        rolling.setMaxIndex(FILES_MAX - 1);
        rolling.start();
        Full full = new Full();
        full.setContext(context);
        full.start();
        file.setRollingPolicy(rolling);
        file.setTriggeringPolicy(full);
        file.start();
        return file;
    }

    static Encoder<ILoggingEvent> lines(LoggerContext context, String pattern) {
        PatternLayout layout = new PatternLayout();
        layout.getInstanceConverterMap().put("text", LogText.Message::new);
        layout.getInstanceConverterMap().put("trace", LogText.Trace::new);
        layout.setContext(context);
        layout.setPattern(pattern);
        layout.start();
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(context);
        encoder.setCharset(UTF_8);
        encoder.setLayout(layout);
        encoder.start();
        return encoder;
    }
}
