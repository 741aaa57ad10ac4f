package dev.pharos.server.storage.connection;

import java.sql.SQLException;

/** The node does not follow what the database has now, and goes on serving what it has. */
public final class ReloadRefusedException extends SQLException {
    private static final long serialVersionUID = 1;

    private final String remedy;

    /**
     * Creates the exception.
     *
     * @param cause a sentence about the database, as "it ..."
     */
    public ReloadRefusedException(String cause, String remedy) {
        super(cause);
        this.remedy = remedy;
    }

    public String remedy() {
        return remedy;
    }
}
