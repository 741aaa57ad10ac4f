package dev.pharos.core.config;

import dev.pharos.core.model.ConfigKey;

/**
 * First place at which a text does not parse.
 *
 * @param format such as {@code YAML}
 * @param line counted from 1, like {@code column}
 */
public record SyntaxProblem(String format, int line, int column, String reason) {

    private static final int REASON_MAX = 200;

    /** Shortens the reason, which may quote the text. */
    public SyntaxProblem {
        if (reason.codePointCount(0, reason.length()) > REASON_MAX) {
            reason = reason.substring(0, reason.offsetByCodePoints(0, REASON_MAX - 1)) + "…";
        }
    }

    /** Returns what completes a sentence that begins with the name of the text. */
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
                ? new SyntaxProblem(format, line, column, "details of a secret are left out")
                : this;
    }
}
