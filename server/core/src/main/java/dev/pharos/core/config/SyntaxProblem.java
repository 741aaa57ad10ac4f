package dev.pharos.core.config;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;

/**
 * The first syntax error in a text.
 *
 * @param format the name of the format, such as {@code YAML}
 * @param line the line number, starting at 1
 * @param column the column number, starting at 1
 */
public record SyntaxProblem(String format, int line, int column, String reason) {

    private static final int REASON_MAX = 200;

    /** Truncates a long reason, because the reason may quote the text. */
    public SyntaxProblem {
        if (reason.codePointCount(0, reason.length()) > REASON_MAX) {
            reason = reason.substring(0, reason.offsetByCodePoints(0, REASON_MAX - 1)) + "…";
        }
    }

    /** Returns the words that follow the name of the configuration in a message. */
    public Phrase place() {
        return new Phrase("is not valid {format} at line {line}, column {column}")
                .with("format", format)
                .with("line", line)
                .with("column", column);
    }

    /** Returns the reason as a text that can be translated. */
    public Phrase reasonText() {
        return SyntaxReasons.phraseOf(reason);
    }

    @Override
    public String toString() {
        return place().english() + ": " + reason;
    }

    /**
     * Returns the problem without its reason if the configuration is a secret, because the reason
     * may quote the content.
     */
    public SyntaxProblem shownFor(ConfigKey key) {
        return key.isCipher()
                ? new SyntaxProblem(
                        format, line, column, "details are hidden because the content is secret")
                : this;
    }
}
