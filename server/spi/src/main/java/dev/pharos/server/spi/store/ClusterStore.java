package dev.pharos.server.spi.store;

import dev.pharos.core.model.Fault;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Tells the storage whether it is connected to the same database as the rest of the cluster. The
 * storage asks before it loads or writes anything, and again every second. Thread-safe.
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
                public boolean isWaiting() {
                    return false;
                }

                @Override
                public boolean isReplacingDatabase() {
                    return false;
                }

                @Override
                public void watch(Supplier<Progress> progress) {}
            };

    /**
     * A position in the change log of a database, which identifies one change. Two nodes use the
     * same database if one node finds the other node's latest change in its own database.
     *
     * <p>The database id alone is not enough, because a copy made from a dump has the same id. But
     * the copy lacks all changes that were made after the dump.
     *
     * @param databaseId the id of the database, or 0 if it is unknown
     */
    record Position(long databaseId, long revision, Optional<UUID> operation) {
        public static final Position UNKNOWN = start(0);

        /**
         * Returns the position before the first change. It matches every database that has this id.
         */
        public static Position start(long databaseId) {
            return new Position(databaseId, 0, Optional.empty());
        }
    }

    /**
     * How far a node has read the change log of its database.
     *
     * @param isLoaded whether the node has loaded the configurations from the database, and has
     *     imported the configurations of its data folder
     * @param isLive whether the node is currently following the change log and can write to the
     *     database. If false, {@code position} may be out of date.
     */
    record Progress(Position position, boolean isLoaded, boolean isLive) {
        public static final Progress NONE = new Progress(Position.UNKNOWN, false, false);
    }

    /** The database that this node is connected to. */
    interface Database<E extends Exception> {
        boolean contains(Position position) throws E;
    }

    /**
     * Returns whether the other members have reported which databases they use. This is false for a
     * short time after this node starts.
     */
    boolean canDecide();

    /**
     * Compares this node's database with the databases of the other members, and updates {@link
     * #refusal}.
     */
    <E extends Exception> void compare(Database<E> database) throws E;

    /**
     * Returns the reason why this node must not use its database now, or empty if it may use the
     * database.
     */
    Optional<Fault.Unavailable> refusal();

    /**
     * Returns whether the only reason for the {@link #refusal} is that another member has not
     * reported its store yet. This is normal at the first start of a cluster.
     */
    boolean isWaiting();

    /**
     * Returns whether this node is the only node that is configured for a new database, after the
     * old database was lost. An operator must then confirm the switch to the new database.
     */
    boolean isReplacingDatabase();

    /**
     * Sets the supplier that says how far this node has read the database's change log. This node
     * reports that position to the other members.
     */
    void watch(Supplier<Progress> progress);
}
