package dev.pharos.server.spi.store;

import dev.pharos.core.model.Fault;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Tells the MySQL storage whether its database is the one that the cluster uses. The storage asks
 * before it loads or writes anything, and again every second. Thread: any.
 */
public interface ClusterStore {
    /** A standalone node may use any database. */
    ClusterStore STANDALONE =
            new ClusterStore() {
                @Override
                public boolean canDecide() {
                    return true;
                }

                @Override
                public <E extends Exception> void compare(Database<E> database) {}

                @Override
                public Optional<Fault.Unavailable> refusal() {
                    return Optional.empty();
                }

                @Override
                public boolean isReplacingDatabase() {
                    return false;
                }

                @Override
                public void watch(Supplier<Progress> progress) {}
            };

    /**
     * A change in the change log of a database. A copy made from a dump has the id of the original,
     * but lacks its later changes.
     *
     * @param databaseId 0 if it is not known
     */
    record Position(long databaseId, long revision, Optional<UUID> operation) {
        public static final Position UNKNOWN = start(0);

        /** Returns the position that every database with this id contains. */
        public static Position start(long databaseId) {
            return new Position(databaseId, 0, Optional.empty());
        }
    }

    /**
     * How far a node has followed its database.
     *
     * @param isLoaded whether the node has read the database, and has imported its data folder
     * @param isLive whether the database takes the node's writes now, so that the position is
     *     current
     */
    record Progress(Position position, boolean isLoaded, boolean isLive) {
        public static final Progress NONE = new Progress(Position.UNKNOWN, false, false);
    }

    /** The database that this node is connected to. */
    interface Database<E extends Exception> {
        boolean contains(Position position) throws E;
    }

    /** Returns false for a moment after the start, until the other members have reported. */
    boolean canDecide();

    /** Compares the database with those of the other members, and updates {@link #refusal}. */
    <E extends Exception> void compare(Database<E> database) throws E;

    /** Returns why this node must not use its database now; empty if it may. */
    Optional<Fault.Unavailable> refusal();

    /**
     * Returns whether the old database is lost and only this node is configured for a new database.
     * Only an operator can then make the new database the cluster's store.
     */
    boolean isReplacingDatabase();

    /** Sets the source of the progress that this node reports to the other members. */
    void watch(Supplier<Progress> progress);
}
