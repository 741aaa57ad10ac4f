package dev.pharos.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.LoggingEvent;
import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TranslatedWarningsTest {
    private final LoggerContext context = new LoggerContext();

    @Test
    void translatesKnownWarnings() {
        Phrase note = new Phrase("settings: a has no effect", "a 不起作用");

        assertThat(lines(false, Level.WARN, "{}", note)).containsExactly("警告：a 不起作用");
        assertThat(lines(true, Level.WARN, "{}", note))
                .containsExactly("settings: a has no effect", "警告：a 不起作用");
    }

    @Test
    void hidesNoWarningAndNoError() {
        assertThat(lines(false, Level.WARN, "settings: {}", "odd"))
                .containsExactly("警告：settings: odd");

        context.putProperty(LogFiles.FOLDER, "logs");

        assertThat(lines(false, Level.WARN, "settings: {}", "odd"))
                .singleElement()
                .asString()
                .endsWith("见 " + Path.of("logs", "nacos.log"));
        assertThat(lines(false, Level.ERROR, "broken: {}", 1)).containsExactly("broken: 1");
    }

    private List<String> lines(boolean keepsEnglish, Level level, String pattern, Object value) {
        PatternLayout english = new PatternLayout();
        english.setContext(context);
        english.setPattern("%msg%n");
        english.start();
        var event =
                new LoggingEvent(
                        "x", context.getLogger("x"), level, pattern, null, new Object[] {value});
        return new TranslatedWarnings(Language.CHINESE, english, keepsEnglish)
                .doLayout(event)
                .lines()
                .toList();
    }
}
