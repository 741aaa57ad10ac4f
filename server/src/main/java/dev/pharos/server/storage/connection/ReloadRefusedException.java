package dev.pharos.server.storage.connection;

import java.sql.SQLException;

/**
 * Thrown when the node refuses to load the current contents of the database. The node keeps serving
 * the configurations that it already has.
 */
public final class ReloadRefusedException extends SQLException {
    private static final long serialVersionUID = 1;

    private final String remedy;

    /**
     * Creates the exception.
     *
     * @param cause the reason for the refusal. It is printed after the address of the database, so
     *     the text does not need to name the database.
     */
    public ReloadRefusedException(String cause, String remedy) {
        super(cause);
        this.remedy = remedy;
    }

    public String remedy() {
        return remedy;
    }
}
