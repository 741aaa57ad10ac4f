package dev.pharos.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

final class StandardErrorAppenderTest {
    @TempDir private Path folder;

    @Test
    void truncatesAFullFile() throws IOException {
        assertThat(sizeAfterSomeLines("start.out", 11 << 20)).isLessThan(100);
    }

    @Test
    void keepsAFileBelowTheLimit() throws IOException {
        assertThat(sizeAfterSomeLines("start.out", 9 << 20)).isEqualTo(9 << 20);
    }

    @Test
    void keepsFullFilesWithOtherNames() throws IOException {
        assertThat(sizeAfterSomeLines("build.log", 11 << 20)).isEqualTo(11 << 20);
    }

    private long sizeAfterSomeLines(String name, int before) throws IOException {
        Path file = folder.resolve(name);
        try (RandomAccessFile large = new RandomAccessFile(file.toFile(), "rw")) {
            large.setLength(before);
        }
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        StandardErrorAppender appender = new StandardErrorAppender(file);
        appender.setContext(context);
        appender.setEncoder(
                LogFiles.lines(context, "%nopex")); // keeps the lines out of the test's output
        appender.start();
        for (int i = 0; i < 20; i++) {
            var log = context.getLogger("x");
            appender.doAppend(new LoggingEvent("x", log, Level.WARN, "line", null, null));
        }
        appender.stop();
        return Files.size(file);
    }
}
