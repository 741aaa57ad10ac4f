package dev.pharos.server.storage.dialect;

import dev.pharos.core.model.Phrase;

/** Thrown when the URL of a database is invalid. */
public final class InvalidUrlException extends IllegalArgumentException implements Phrase.Source {
    private static final long serialVersionUID = 1;

    private final transient Phrase reason;

    InvalidUrlException(Phrase reason) {
        super(reason.english());
        this.reason = reason;
    }

    /** Returns this error with the name of the setting that holds the URL. */
    public InvalidUrlException inSetting(String setting) {
        return new InvalidUrlException(
                new Phrase("{setting}: {reason}").with("setting", setting).with("reason", reason));
    }

    @Override
    public Phrase phrase() {
        return reason;
    }
}
