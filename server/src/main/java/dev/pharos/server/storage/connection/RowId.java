package dev.pharos.server.storage.connection;

import dev.pharos.server.storage.dialect.MysqlDialect;

/**
 * The id of a row. The database generates the id of a new row, so the node knows it only after the
 * commit. Until then, other statements refer to it through an SQL expression.
 *
 * <p>The rows that one statement inserts get evenly spaced ids.
 */
public final class RowId {

    private boolean isKnown;
    private long value;
    private String first = "";
    private int place;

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

    /**
     * Records how the id can be computed in SQL.
     *
     * @param firstId the SQL expression for the first id that the statement generates
     * @param index the position of this row in the statement
     */
    void locate(String firstId, int index) {
        first = firstId;
        place = index;
    }

    /** Returns the SQL expression for an id that is not known yet. */
    String expression() {
        if (first.isEmpty()) {
            throw new IllegalStateException("the id of a row is used before the row is inserted");
        }
        return place == 0 ? first : first + " + " + place + " * " + MysqlDialect.ID_STEP;
    }

    /**
     * Computes the id of this row.
     *
     * @param firstId the id of the first row that the same statement has inserted
     * @param step the distance between two generated ids
     */
    void resolve(long firstId, long step) {
        value = firstId + place * step;
        isKnown = true;
    }

    public long value() {
        return value;
    }
}
