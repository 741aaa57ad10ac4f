package dev.pharos.server.settings;

import dev.pharos.core.model.Phrase;

/**
 * Thrown when an invalid setting prevents the node from starting. The message is a single line for
 * the operator.
 */
public final class SettingException extends Exception implements Phrase.Source {
    private static final long serialVersionUID = 1;

    private final transient Phrase line;

    public SettingException(Phrase line) {
        super(line.english());
        this.line = line;
    }

    /** Creates the exception for a setting whose value is not what Pharos expects. */
    public SettingException(Object setting, Object value, Phrase expected) {
        this(describe(setting, value, expected));
    }

    static Phrase describe(Object setting, Object value, Phrase expected) {
        return new Phrase("{setting}: {value} (expected: {expected})")
                .with("setting", setting)
                .with("value", value)
                .with("expected", expected);
    }

    @Override
    public Phrase phrase() {
        return line;
    }
}
