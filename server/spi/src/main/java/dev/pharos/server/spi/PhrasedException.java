package dev.pharos.server.spi;

import dev.pharos.core.model.Phrase;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A failure whose message can be translated. {@link #getMessage} returns the English text, and
 * {@link Phrase#messageOf} returns the phrase.
 */
@SuppressWarnings("checkstyle:finalClass") // Failures that callers must tell apart extend it.
public class PhrasedException extends IOException implements Phrase.Source {
    private static final long serialVersionUID = 1;

    private final transient Phrase phrase;

    public PhrasedException(Phrase phrase) {
        this(phrase, null);
    }

    public PhrasedException(Phrase phrase, @Nullable Throwable cause) {
        super(phrase.english(), cause);
        this.phrase = phrase;
    }

    @Override
    public Phrase phrase() {
        return phrase;
    }
}
