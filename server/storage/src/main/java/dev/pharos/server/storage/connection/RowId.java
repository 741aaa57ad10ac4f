package dev.pharos.server.storage.connection;

/**
 * The id of a row. The database generates the id of a new row, so the node knows it only after the
 * commit. Until then, other statements refer to it through an SQL expression.
 */
public final class RowId {

    private boolean isKnown;
    private long value;
    private String expression = "";

    private RowId(boolean isKnown, long value) {
        this.isKnown = isKnown;
        this.value = value;
    }

    public static RowId of(long value) {
        return new RowId(true, value);
    }

    static RowId unknown() {
        return new RowId(false, 0);
    }

    public boolean isKnown() {
        return isKnown;
    }

    /** Records the SQL expression that computes the id. */
    void locate(String sql) {
        expression = sql;
    }

    /** Returns the SQL expression for an id that is not known yet. */
    String expression() {
        if (expression.isEmpty()) {
            throw new IllegalStateException("the id of a row is used before the row is inserted");
        }
        return expression;
    }

    /** Records the id that the database has generated. */
    void resolve(long generated) {
        value = generated;
        isKnown = true;
    }

    public long value() {
        return value;
    }
}
