package dev.pharos.server.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

final class LogFilesTest {
    private final LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();

    @Test
    void writesMessagesInOneLineOfLimitedLength() {
        String line = written("a\n" + "b".repeat(9_000), null);

        assertThat(line).contains(" a\\nbbb").endsWith("b" + System.lineSeparator());
        assertThat(line.length()).isBetween(4_000, 4_200);
    }

    @Test
    void escapesControlAndFormatCharacters() {
        String controls = "\0\u001b[2J\u0085\u2028\u2029\u202e\u2066\u200b\ufeff\ud83d";

        String line = written("a" + controls + " 中文 😀", null);

        assertThat(line)
                .endsWith(
                        " a\\u0000\\u001b[2J\\u0085\\u2028\\u2029\\u202e\\u2066"
                                + "\\u200b\\ufeff\\ud83d 中文 😀\n");
    }

    @Test
    void escapesMessagesOfExceptions() {
        String forged = "x\n2026-01-01 00:00:00.000 INFO forged\u2028";
        Exception failure = new IllegalStateException(forged, new IOException(forged));

        String text = written("failed", failure);

        assertThat(text.lines().skip(1))
                .first()
                .isEqualTo(
                        "java.lang.IllegalStateException: x\\n2026-01-01 00:00:00.000 INFO"
                                + " forged\\u2028");
        assertThat(text.lines().skip(2))
                .allMatch(l -> l.startsWith("\t") || l.startsWith("Caused"));
    }

    @Test
    void opensAFileAgainAfterItWasDeletedOrMoved(@TempDir Path folder) throws IOException {
        Path logs = folder.resolve("logs");
        Path log = logs.resolve("a.log");
        var file = LogFiles.file(context, logs, "a", "%msg");
        Consumer<String> write =
                text ->
                        file.doAppend(
                                new LoggingEvent(
                                        "x", context.getLogger("x"), Level.INFO, text, null, null));
        try {
            write.accept("first");
            Files.delete(log);
            Files.delete(logs);
            write.accept("second");
            Path moved = Files.move(log, logs.resolve("moved"));
            Files.createFile(log);
            write.accept("third");

            assertThat(moved).hasContent("second");
            assertThat(log).hasContent("third");
        } finally {
            file.stop();
        }
    }

    private String written(String message, @Nullable Throwable failure) {
        LoggingEvent event =
                new LoggingEvent("x", context.getLogger("x"), Level.INFO, message, failure, null);
        return new String(LogFiles.lines(context, LogFiles.LINE).encode(event), UTF_8);
    }
}
