package dev.pharos.server.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.EventArgUtil;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;

/**
 * Suppresses repeated log lines, so that clients cannot flood the log.
 *
 * <p>There are two checks. Identical lines are suppressed, and the number of lines with the same
 * logger and message pattern is limited. Afterwards this filter logs how many lines were
 * suppressed, with an example.
 *
 * <p>The check for identical lines is skipped for a line with a stack trace or with more than
 * {@value #EQUAL_LENGTH_MAX} characters.
 */
final class LogRateLimiter extends TurboFilter {
    static final int WARNINGS_MAX = 20;

    /**
     * The maximum number of lines per minute for one message pattern, at levels below WARN. The
     * limit is high because operators need these lines, for example to find out who changed a
     * configuration.
     */
    static final int DECISIONS_MAX = 20_000;

    private static final int EQUAL_LENGTH_MAX = 1000;
    private static final int EXAMPLE_MAX = 500;

    private final LoggerContext loggers;
    private final LongSupplier nanos;
    private final Window equalLines = new Window(TimeUnit.SECONDS.toNanos(10), 256);
    private final Window patterns = new Window(TimeUnit.MINUTES.toNanos(1), 512);
    private boolean isScheduled;

    LogRateLimiter(LoggerContext context, LongSupplier nanos) {
        setContext(context);
        setName("rate-limiter");
        this.loggers = context;
        this.nanos = nanos;
        start();
    }

    /**
     * Identifies log lines that are counted together. {@code text} is either a complete line or a
     * message pattern with placeholders.
     */
    private record Kind(Logger logger, Level level, String text) {
        /**
         * Written by hand, because the JVM would need time at startup to generate the default
         * hashCode of a record.
         */
        @Override
        public int hashCode() {
            return 31 * logger.hashCode() + text.hashCode();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Kind kind
                    && logger.equals(kind.logger)
                    && level.equals(kind.level)
                    && text.equals(kind.text);
        }
    }

    private static final class Count {
        private final long sinceNanos;
        private int passed;
        private int suppressed;

        /**
         * The first line that was suppressed for this message pattern. It is logged later as an
         * example.
         */
        private Optional<String> example = Optional.empty();

        Count(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }

        boolean passes(int max) {
            if (passed < max) {
                passed++;
                return true;
            }
            suppressed++;
            return false;
        }
    }

    /**
     * Counts log lines by their {@link Kind} within a time window of fixed length. Each {@link
     * Kind} has its own window, which starts with its first line.
     */
    private static final class Window {
        private final long lengthNanos;
        private final int kindsMax;

        /**
         * The line counter of each {@link Kind}. The counter whose time window started first comes
         * first.
         */
        private final LinkedHashMap<Kind, Count> counts = new LinkedHashMap<>();

        Window(long lengthNanos, int kindsMax) {
            this.lengthNanos = lengthNanos;
            this.kindsMax = kindsMax;
        }

        Count count(Kind kind, long now) {
            return counts.computeIfAbsent(kind, _ -> new Count(now));
        }

        /**
         * Removes expired counters. If too many counters remain, also removes the oldest ones.
         *
         * <p>For each removed counter that has suppressed lines, adds a task to {@code reports}.
         * That task logs how many lines were suppressed.
         */
        void removeExpired(long now, List<Runnable> reports) {
            while (!counts.isEmpty()) {
                Count eldest = counts.firstEntry().getValue();
                if (now - eldest.sinceNanos < lengthNanos && counts.size() <= kindsMax) {
                    return;
                }
                report(counts.pollFirstEntry().getKey(), eldest, reports);
            }
        }

        boolean hasSuppressed() {
            return counts.values().stream().anyMatch(count -> count.suppressed > 0);
        }

        private static void report(Kind kind, Count count, List<Runnable> reports) {
            if (count.suppressed == 0) {
                return;
            }
            String repeated = "repeated=" + count.suppressed;
            Optional<String> like = count.example.map(line -> repeated + " like=\"" + line + '"');
            Level level = like.isPresent() ? Level.WARN : kind.level;
            LoggingEvent event = event(kind.logger, level, like.orElse(kind.text + ' ' + repeated));
            // Calls the appenders directly, to bypass this filter.
            reports.add(() -> kind.logger.callAppenders(event));
        }

        private static LoggingEvent event(Logger logger, Level level, String text) {
            return new LoggingEvent(
                    LogRateLimiter.class.getName(), logger, level, text, null, null);
        }
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable failure) {
        if (format == null
                || logger.getName().equals(AccessLog.NAME)
                || !level.isGreaterOrEqual(logger.getEffectiveLevel())) {
            return FilterReply.NEUTRAL;
        }
        boolean hasStackTrace = failure != null || EventArgUtil.extractThrowable(arguments) != null;
        boolean passes =
                passesPattern(new Kind(logger, level, format), arguments)
                        && (hasStackTrace
                                || passesEqual(new Kind(logger, level, text(format, arguments))));
        return passes ? FilterReply.NEUTRAL : FilterReply.DENY;
    }

    /**
     * Returns whether the line is within the rate limit for its message pattern. This check runs
     * first because it is cheap. The check for identical lines has to format the line.
     */
    private boolean passesPattern(Kind pattern, Object @Nullable [] arguments) {
        int max = pattern.level.isGreaterOrEqual(Level.WARN) ? WARNINGS_MAX : DECISIONS_MAX;
        Count count;
        boolean passes;
        boolean isFirst;
        List<Runnable> reports = new ArrayList<>(0);
        synchronized (this) {
            long now = nanos.getAsLong();
            equalLines.removeExpired(now, reports);
            patterns.removeExpired(now, reports);
            count = patterns.count(pattern, now);
            passes = count.passes(max);
            isFirst = count.suppressed == 1;
        }
        reports.forEach(Runnable::run);
        if (!passes && isFirst) {
            String line = text(pattern.text, arguments);
            synchronized (this) {
                count.example =
                        Optional.of(line.substring(0, Math.min(line.length(), EXAMPLE_MAX)));
                schedule();
            }
        }
        return passes;
    }

    private synchronized boolean passesEqual(Kind line) {
        if (line.text.length() > EQUAL_LENGTH_MAX
                || equalLines.count(line, nanos.getAsLong()).passes(1)) {
            return true;
        }
        schedule();
        return false;
    }

    /**
     * Formats a line. Do not call this while holding the lock, because formatting the arguments may
     * take other locks.
     */
    private static String text(String pattern, Object @Nullable [] arguments) {
        return String.valueOf(MessageFormatter.basicArrayFormat(pattern, arguments));
    }

    /**
     * Schedules a report of the suppressed lines, so that they are reported even if no further line
     * is logged.
     */
    private void schedule() {
        if (!isScheduled) {
            isScheduled = true;
            var _ =
                    loggers.getScheduledExecutorService()
                            .schedule(
                                    () -> reportExpired(0),
                                    equalLines.lengthNanos,
                                    TimeUnit.NANOSECONDS);
        }
    }

    /** Reports the counters that have expired, or will expire within this time. */
    private void reportExpired(long withinNanos) {
        List<Runnable> reports = new ArrayList<>();
        synchronized (this) {
            long until = nanos.getAsLong() + withinNanos;
            equalLines.removeExpired(until, reports);
            patterns.removeExpired(until, reports);
            isScheduled = false;
            if (equalLines.hasSuppressed() || patterns.hasSuppressed()) {
                schedule();
            }
        }
        reports.forEach(Runnable::run);
    }

    /** Logs the numbers of all lines that were suppressed and have not been reported yet. */
    void reportAll() {
        reportExpired(patterns.lengthNanos);
    }
}
