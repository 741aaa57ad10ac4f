package dev.pharos.core.access;

import dev.pharos.core.config.Author;
import dev.pharos.core.model.Phrase;

/**
 * An entry of the audit trail, which records a change and its author.
 *
 * @param number the sequence number of the entry
 * @param stored the description of the change, as the code of a {@link Phrase} or as an English
 *     text
 */
public record AuditEntry(long number, long atMillis, Author author, String stored) {
    /** The maximum length of the description, in characters. */
    static final int CHANGE_MAX = 400;

    /** Returns the English description, such as {@code create user alice}. */
    public String change() {
        return Phrase.decode(stored).english();
    }

    /**
     * Limits a stored description. If its English text is too long, returns the beginning of that
     * text.
     */
    public static String shorten(String stored) {
        String change = Phrase.decode(stored).english();
        if (change.length() <= CHANGE_MAX) {
            return stored;
        }
        boolean splitsPair = Character.isHighSurrogate(change.charAt(CHANGE_MAX - 1));
        return change.substring(0, splitsPair ? CHANGE_MAX - 1 : CHANGE_MAX) + "…";
    }
}
