package dev.pharos.server.storage;

/**
 * Says which server is the primary of a database. The record is stored in the database, so a
 * replica has a record that names another server.
 *
 * @param predecessorId the id that the database had before an operator's last decision, or 0
 * @param term a number that each failover increases, or 0 if no primary was recorded yet
 * @param server a hash that identifies the server, or the whole group of a Galera member
 * @param isReplica whether the server was set up to replicate when it became the primary
 */
public record Primary(
        long databaseId, long predecessorId, long term, long server, boolean isReplica) {
    public static final Primary NONE = new Primary(0, 0, 0, 0, false);

    /** Returns whether the record belongs to this database, or to its successor. */
    public boolean continues(long id) {
        return id != 0 && (databaseId == id || predecessorId == id);
    }

    public boolean names(long name) {
        return term > 0 && server == name;
    }

    /**
     * Returns whether an operator has decided that this record's database replaces the other
     * database.
     */
    public boolean succeeds(Primary other) {
        return databaseId != other.databaseId && continues(other.databaseId);
    }

    /**
     * Returns the record of the succeeding database, or else the record with the higher term. A new
     * database may count its terms from the beginning. This record wins if the terms are equal.
     */
    public Primary orNewer(Primary other) {
        if (term > 0 && succeeds(other)) {
            return this;
        }
        boolean isOlder = other.term > term || (other.term > 0 && other.succeeds(this));
        return isOlder ? other : this;
    }
}
