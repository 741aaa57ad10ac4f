package dev.pharos.server.storage.dialect;

import dev.pharos.core.model.Phrase;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** An error that Pharos itself detects, so its message can be translated. */
@SuppressWarnings("checkstyle:finalClass") // Errors that callers must tell apart extend it.
public class PhrasedSqlException extends SQLException implements Phrase.Source {
    private static final long serialVersionUID = 1;

    private final transient Phrase reason;

    protected PhrasedSqlException(Phrase reason) {
        this(reason, null, 0);
    }

    PhrasedSqlException(Phrase reason, @Nullable String state, int code) {
        super(reason.english(), state, code);
        this.reason = reason;
    }

    @Override
    public Phrase phrase() {
        return reason;
    }
}
