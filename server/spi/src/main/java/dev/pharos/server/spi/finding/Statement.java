package dev.pharos.server.spi.finding;

import dev.pharos.core.model.Phrase;
import java.util.List;

/**
 * The cause or the remedy of a finding, divided into a first line and details.
 *
 * @param opening the first line, with the punctuation that leads to the details
 * @param details the rest of the text, which may be empty
 */
public record Statement(Phrase opening, Phrase details) {
    /** Divides a text at its line break. */
    static Statement parse(Phrase text) {
        return new Statement(text.line(0), text.line(1));
    }

    /** Returns the first line, without the punctuation that leads to the details. */
    public Phrase headline() {
        return details.isEmpty()
                ? opening
                : opening.map(text -> text.replaceFirst("[:.\\uff1a\\u3002]$", ""));
    }

    /** Returns the first line and the details as one text. */
    public Phrase whole() {
        return details.isEmpty() ? opening : Phrase.sentences(List.of(opening, details));
    }

    /** Returns a copy whose first line begins with the prefix. */
    public Statement after(Phrase prefix) {
        return new Statement(prefix.plus(opening), details);
    }

    Statement with(String name, Object value) {
        Phrase phrase = Phrase.of(value);
        return new Statement(opening.with(name, phrase), details.with(name, phrase));
    }
}
