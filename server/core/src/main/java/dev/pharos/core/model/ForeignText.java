package dev.pharos.core.model;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Quotes a message that arrives in English only. Such messages come from the operating system, a
 * library or a database.
 *
 * <p>Other languages mark the message as a quotation, so that an operator can search for it. The
 * English text is never changed. For names and for the texts of users, use {@link Phrase#of}
 * instead.
 */
public final class ForeignText {
    /** Limits the search, because the causes of an exception can form a cycle. */
    private static final int CAUSES_MAX = 10;

    private ForeignText() {}

    /** Returns the message as a phrase. */
    public static Phrase of(String message) {
        return message.isBlank()
                ? Phrase.of(message)
                : new Phrase("original message: \"{message}\"")
                        .with("message", message)
                        .withEnglish(message);
    }

    /** Returns the message of an exception. A wrapped message of Pharos keeps its translations. */
    public static Phrase of(String message, Throwable failure) {
        boolean isMissing = failure.getMessage() == null && message.equals("null");
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .flatMap(one -> ownPhrase(message, one).stream())
                .findFirst()
                .orElseGet(() -> of(isMissing ? failure.getClass().getSimpleName() : message))
                .withEnglish(message);
    }

    private static Optional<Phrase> ownPhrase(String message, Throwable failure) {
        return failure instanceof Phrase.Source own
                        && (message.equals(failure.getMessage())
                                || message.equals(failure.toString()))
                ? Optional.of(own.phrase())
                : Optional.empty();
    }

    /** Reads a stored failure. Data of format 4 or older has its English text instead of a code. */
    public static Phrase ofStored(String stored) {
        return Phrase.isCode(stored) ? Phrase.decode(stored) : of(stored);
    }
}
