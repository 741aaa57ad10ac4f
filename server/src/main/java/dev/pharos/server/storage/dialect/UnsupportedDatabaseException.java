package dev.pharos.server.storage.dialect;

import java.sql.SQLException;

/**
 * Thrown when the database engine cannot store configurations correctly. A node refuses to start
 * with it.
 */
public final class UnsupportedDatabaseException extends SQLException {
    private static final long serialVersionUID = 1;

    UnsupportedDatabaseException(String reason) {
        super(reason);
    }
}
