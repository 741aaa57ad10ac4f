package dev.pharos.server.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Changes the log level of one log file, such as {@code naming-server.log}, at run time. The change
 * lasts until the process ends.
 */
public final class LogLevels {
    private LogLevels() {}

    /**
     * Sets the level of all loggers that write to one log file.
     *
     * @param file the name of the log file without its extension, such as {@code naming-server}
     * @return false if the file or the level is unknown
     */
    public static boolean set(String file, String level) {
        @Nullable Level wanted = Level.toLevel(level, null);
        List<String> loggers = TopicAppender.loggersOf(file);
        if (wanted == null || loggers.isEmpty()) {
            return false;
        }
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        loggers.forEach(logger -> context.getLogger(logger).setLevel(wanted));
        return true;
    }
}
