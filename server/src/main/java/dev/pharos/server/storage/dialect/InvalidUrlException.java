package dev.pharos.server.storage.dialect;

import dev.pharos.core.model.Phrase;

/** Thrown when the URL of a database is invalid. */
final class InvalidUrlException extends IllegalArgumentException implements Phrase.Source {
    private static final long serialVersionUID = 1;

    private final transient Phrase reason;

    InvalidUrlException(Phrase reason) {
        super(reason.english());
        this.reason = reason;
    }

    @Override
    public Phrase phrase() {
        return reason;
    }
}
