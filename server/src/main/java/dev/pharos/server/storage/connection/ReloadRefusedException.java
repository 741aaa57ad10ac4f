package dev.pharos.server.storage.connection;

import java.sql.SQLException;

/**
 * Thrown when the node refuses to load the current contents of the database. The node keeps serving
 * its existing state.
 */
public final class ReloadRefusedException extends SQLException {
    private static final long serialVersionUID = 1;

    private final String remedy;

    /**
     * Creates the exception.
     *
     * @param cause a sentence about the database that starts with "it"
     */
    public ReloadRefusedException(String cause, String remedy) {
        super(cause);
        this.remedy = remedy;
    }

    public String remedy() {
        return remedy;
    }
}
