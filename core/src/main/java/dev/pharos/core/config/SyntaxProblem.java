package dev.pharos.core.config;

import dev.pharos.core.model.ConfigKey;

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

    /**
     * Returns a phrase such as "is not valid YAML at line 1, column 2". The caller puts the name of
     * the text before it.
     */
    public String place() {
        return "is not valid " + format + " at line " + line + ", column " + column;
    }

    @Override
    public String toString() {
        return place() + ": " + reason;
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
