package dev.pharos.server.storage.connection;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.storage.dialect.PhrasedSqlException;

/**
 * Thrown when the node refuses to load the current contents of the database. The node keeps serving
 * the configurations that it already has.
 */
public final class ReloadRefusedException extends PhrasedSqlException {
    private static final long serialVersionUID = 1;

    private final transient Phrase remedy;
    private final boolean isWait;

    /**
     * Creates the exception.
     *
     * @param cause the reason for the refusal. It is printed after the address of the database, so
     *     the text does not need to name the database.
     */
    public ReloadRefusedException(Phrase cause, Phrase remedy) {
        this(cause, remedy, false);
    }

    /** Creates the exception for a refusal that may be a normal wait. See {@link #isWait}. */
    public ReloadRefusedException(Phrase cause, Phrase remedy, boolean isWait) {
        super(cause);
        this.remedy = remedy;
        this.isWait = isWait;
    }

    /** Returns whether the node only waits for other members, so that no operator has to act. */
    public boolean isWait() {
        return isWait;
    }

    public Phrase remedy() {
        return remedy;
    }
}
