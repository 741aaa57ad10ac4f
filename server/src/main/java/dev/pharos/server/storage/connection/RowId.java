package dev.pharos.server.storage.connection;

import dev.pharos.server.storage.mysql.MysqlSql;

/**
 * Id of a row. The database gives one to a new row, so it is known only after the commit; until
 * then other statements refer to it by an expression.
 *
 * <p>Rows that one statement adds have ids at the same distance.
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
     * Sets where the id is found.
     *
     * @param firstId expression for the first id of the statement
     * @param index position of the row in the statement
     */
    void locate(String firstId, int index) {
        first = firstId;
        place = index;
    }

    /** Returns the expression for an id that is not known yet. */
    String expression() {
        if (first.isEmpty()) {
            throw new IllegalStateException("the row is written later");
        }
        return place == 0 ? first : first + " + " + place + " * " + MysqlSql.ID_STEP;
    }

    /** Sets the id, given the first one of the statement. */
    void resolve(long firstId, long step) {
        value = firstId + place * step;
        isKnown = true;
    }

    public long value() {
        return value;
    }
}
