package dev.pharos.server.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Layout;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Translates the warnings on standard error. The log files stay English, and so do errors.
 *
 * <p>A warning is translated if it is logged as one phrase, with {@code LOG.warn("{}", phrase)}.
 * For any other warning, a translated line names the log file that contains the warning.
 */
public final class TranslatedWarnings extends LayoutBase<ILoggingEvent> {
    private static final Phrase PREFIX = Phrase.inContext("warning", "warning: ");

    private final Language language;
    private final Layout<ILoggingEvent> english;
    private final boolean keepsEnglish;

    TranslatedWarnings(Language language, Layout<ILoggingEvent> english, boolean keepsEnglish) {
        this.language = language;
        this.english = english;
        this.keepsEnglish = keepsEnglish;
        setContext(english.getContext());
    }

    /**
     * Translates all later warnings. Call this before the node starts.
     *
     * @param keepsEnglish whether the translation follows the English log line instead of replacing
     *     it. The start script then shows only the translation.
     */
    public static void install(Language language, boolean keepsEnglish) {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        if (root.getAppender(LogbackSetup.STANDARD_ERROR) instanceof StandardErrorAppender appender
                && appender.getEncoder() instanceof LayoutWrappingEncoder<ILoggingEvent> encoder) {
            encoder.setLayout(new TranslatedWarnings(language, encoder.getLayout(), keepsEnglish));
        }
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        String line = english.doLayout(event);
        if (!event.getLevel().equals(Level.WARN)) {
            return line;
        }
        Optional<Phrase> translated = translate(event).or(() -> pointToLogFile(event));
        if (translated.isEmpty()) {
            // No log file is open yet, so the English line is the only record of this warning.
            // The start scripts hide only lines that begin with a date, so the prefix keeps this
            // line visible.
            return language.text(PREFIX) + line;
        }
        return (keepsEnglish ? line : "")
                + language.text(PREFIX)
                + LogText.escape(language.text(translated.get()))
                + System.lineSeparator();
    }

    private static Optional<Phrase> translate(ILoggingEvent event) {
        Object[] arguments = event.getArgumentArray();
        return "{}".equals(event.getMessage())
                        && arguments != null
                        && arguments[0] instanceof Phrase phrase
                ? Optional.of(phrase)
                : Optional.empty();
    }

    private Optional<Phrase> pointToLogFile(ILoggingEvent event) {
        String file = TopicAppender.fileOf(event.getLoggerName()) + ".log";
        Phrase pointer = new Phrase("the log has a new warning (WARN) in English, see {file}");
        return Optional.ofNullable(getContext().getProperty(LogFiles.FOLDER))
                .map(folder -> pointer.with("file", Path.of(folder, file)));
    }
}
