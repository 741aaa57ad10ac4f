package dev.pharos.server.api.json;

import dev.pharos.core.model.Phrase;

/**
 * Thrown when a client sends malformed JSON or a value of the wrong type. The message says where
 * the error is.
 */
public final class InvalidJsonException extends RuntimeException implements Phrase.Source {
    private static final long serialVersionUID = 1L;

    private final transient Phrase phrase;

    InvalidJsonException(Phrase phrase) {
        super(phrase.english(), null, false, false);
        this.phrase = phrase;
    }

    @Override
    public Phrase phrase() {
        return phrase;
    }
}
