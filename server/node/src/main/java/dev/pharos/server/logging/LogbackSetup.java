package dev.pharos.server.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.spi.FilterReply;
import java.util.List;
import org.slf4j.Logger;

/**
 * Sets up Logback when the process starts. Warnings and errors go to standard error until the log
 * files are open.
 *
 * <p>The setup is in code, because parsing an XML configuration would slow down the start. A {@code
 * logback-test.xml} on the class path takes precedence.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_HIGH_PRIORITY)
public final class LogbackSetup extends ContextAwareBase implements Configurator {
    /** The name of the appender that writes to standard error. */
    static final String STANDARD_ERROR = "stderr";

    /**
     * The loggers of the database libraries. Their warnings are hidden, because Pharos logs the
     * same failures itself.
     */
    private static final List<String> DATABASE_LIBRARIES =
            List.of("org.mariadb.jdbc", "com.zaxxer.hikari");

    private static final String LIBRARY = "com.alipay.sofa.jraft";

    /**
     * The JRaft logger for snapshots. Its warnings are hidden, because it would warn about a
     * missing snapshot at every start until the first snapshot exists.
     */
    private static final String SNAPSHOTS = LIBRARY + ".storage.snapshot.local";

    private static final String TESTS = "logback-test.xml";

    /** Called by Logback, which finds the class in META-INF/services. */
    public LogbackSetup() {}

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (LogbackSetup.class.getClassLoader().getResource(TESTS) != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        context.setMaxCallerDataDepth(1);
        context.addTurboFilter(new LogRateLimiter(context, System::nanoTime));
        context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.WARN);
        context.getLogger("dev.pharos").setLevel(Level.INFO);
        // Netty warns on a machine without a MAC address, but a random id works just as well.
        context.getLogger("io.netty.util.internal.MacAddressUtil").setLevel(Level.ERROR);
        context.getLogger(SNAPSHOTS).setLevel(Level.ERROR);
        DATABASE_LIBRARIES.forEach(name -> context.getLogger(name).setLevel(Level.ERROR));
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(standardError(context));
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /**
     * Lets only warnings and errors reach standard error. Messages of the JRaft library never reach
     * it. Pharos reports the important events itself, with a remedy. All JRaft messages are still
     * written to {@code alipay-jraft.log}.
     */
    private static final class OwnWarnings extends Filter<ILoggingEvent> {
        @Override
        public FilterReply decide(ILoggingEvent event) {
            boolean isWarning = event.getLevel().isGreaterOrEqual(Level.WARN);
            return isWarning && !event.getLoggerName().startsWith(LIBRARY)
                    ? FilterReply.NEUTRAL
                    : FilterReply.DENY;
        }
    }

    private static StandardErrorAppender standardError(LoggerContext context) {
        StandardErrorAppender appender = StandardErrorAppender.ofProcess();
        appender.setContext(context);
        appender.setName(STANDARD_ERROR);
        appender.setEncoder(LogFiles.lines(context, LogFiles.LINE));

        appender.addFilter(new OwnWarnings());
        appender.start();
        return appender;
    }
}
