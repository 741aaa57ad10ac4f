package dev.pharos.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class LogRateLimiterTest {
    private final AtomicLong nanos = new AtomicLong();
    private final LoggerContext context = new LoggerContext();
    private final LogRateLimiter limiter = new LogRateLimiter(context, nanos::get);
    private final Logger logger = context.getLogger("some");
    private final ListAppender<ILoggingEvent> appender = new ListAppender<>();

    LogRateLimiterTest() {
        context.addTurboFilter(limiter);
        logger.setLevel(Level.INFO);
        appender.setContext(context);
        appender.start();
        logger.addAppender(appender);
        context.getLogger(AccessLog.NAME).addAppender(appender);
    }

    @AfterEach
    void stop() {
        context.stop();
    }

    @Test
    void writesEqualLinesOnceWithTheirNumber() {
        for (int i = 0; i < 1500; i++) {
            logger.info("refused publish config={}", "a");
        }
        assertThat(lines()).containsExactly("refused publish config=a");

        pass(Duration.ofSeconds(10));
        logger.info("refused publish config={}", "a");
        assertThat(lines())
                .containsExactly(
                        "refused publish config=a",
                        "refused publish config=a repeated=1499",
                        "refused publish config=a");
        assertThat(appender.list).allMatch(line -> line.getLevel() == Level.INFO);
    }

    @Test
    void countsAlternatingLinesSeparately() {
        logger.info("once");
        for (int i = 0; i < 10; i++) {
            logger.info("one");
            logger.info("other");
        }
        limiter.reportAll();
        limiter.reportAll();

        assertThat(lines())
                .containsExactly("once", "one", "other", "one repeated=9", "other repeated=9");
    }

    @Test
    void forgetsTheOldestOfTooManyLines() {
        logger.info("first");
        logger.info("first");
        for (int i = 0; i < 1000; i++) {
            logger.info("line {}", i);
        }

        assertThat(lines()).hasSize(1002).contains("first repeated=1", "line 999");
    }

    @Test
    void writesStackTracesAndLongLinesEachTime() {
        for (int i = 0; i < 2; i++) {
            logger.warn("broken", new IllegalStateException("why"));
            logger.warn("broken id={}", 1, new IllegalStateException("why"));
            logger.warn("x".repeat(2000));
        }

        assertThat(lines()).hasSize(6);
    }

    @Test
    void limitsWarningsOfTheSamePattern() {
        for (int i = 0; i < 1000; i++) {
            logger.warn("refused port={}", i);
            logger.debug("not even counted {}", i);
        }
        logger.warn("another port={}", 1);
        assertThat(lines()).hasSize(21).last().isEqualTo("another port=1");

        pass(Duration.ofMinutes(1));
        logger.info("something else");
        assertThat(lines()).last().isEqualTo("something else");
        assertThat(lines()).contains("repeated=980 like=\"refused port=20\"");

        logger.warn("refused port={}", 1);
        assertThat(lines()).last().isEqualTo("refused port=1");
    }

    @Test
    void limitsStackTracesOfTheSamePattern() {
        for (int i = 0; i < 1000; i++) {
            logger.error("failed call={}", i, new IllegalStateException("why"));
        }
        limiter.reportAll();

        assertThat(lines()).hasSize(21).last().asString().startsWith("repeated=980 like=\"failed ");
    }

    @Test
    void allowsMoreLinesBelowWarn() {
        for (int i = 0; i < 20_005; i++) {
            logger.info("{} by={}", i, "10.0.0.1");
        }
        assertThat(appender.list).hasSize(20_000);

        limiter.reportAll();
        assertThat(lines()).last().isEqualTo("repeated=5 like=\"20000 by=10.0.0.1\"");
    }

    @Test
    void neverSuppressesTheAccessLog() {
        for (int i = 0; i < 1000; i++) {
            context.getLogger(AccessLog.NAME).info("same");
        }

        assertThat(appender.list).hasSize(1000);
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    private List<String> lines() {
        return List.copyOf(appender.list).stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
