package dev.pharos.server.storage.dialect;

import dev.pharos.core.model.Phrase;

/**
 * Thrown when the database engine cannot store configurations correctly. A node refuses to start
 * with it.
 */
public final class UnsupportedDatabaseException extends PhrasedSqlException {
    private static final long serialVersionUID = 1;

    UnsupportedDatabaseException(Phrase reason) {
        super(reason);
    }
}
