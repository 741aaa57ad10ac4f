package dev.pharos.server.storage.mysql;

import java.sql.SQLException;

/** The node does not follow what the database has now, and goes on serving what it has. */
final class ReloadRefusedException extends SQLException {
    private static final long serialVersionUID = 1;

    private final String remedy;

    /**
     * Creates the exception.
     *
     * @param cause a sentence about the database, as "it ..."
     */
    ReloadRefusedException(String cause, String remedy) {
        super(cause);
        this.remedy = remedy;
    }

    String remedy() {
        return remedy;
    }
}
