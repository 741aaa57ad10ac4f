package dev.pharos.server.cluster.report;

/**
 * The store of configurations that a member has last used, and how sure it is that this is the
 * cluster's store. A node keeps its mark in its data folder, so that it can restart alone.
 *
 * @param address the addresses of the database, or {@link #FOLDER}
 */
public record StoreMark(Standing standing, String address) {
    /** The address of the data folder. */
    public static final String FOLDER = "";

    /** The mark of a node with a new data folder. */
    public static final StoreMark NONE = new StoreMark(Standing.NONE, FOLDER);

    /** The names are stored in the data folder, and sent to other members. */
    public enum Standing {
        /** The node has not used any store. */
        NONE,
        /** The node uses the store unchecked, because the other members run release 0.3.0. */
        ASSUMED,
        /** The store is the cluster's store. */
        CONFIRMED,
        /** The cluster is moving into this database, and some members may not have switched. */
        MOVING,
        /** The node has used the store, until it found that the cluster uses another one. */
        REVOKED
    }

    public boolean isFolder() {
        return address.equals(FOLDER);
    }

    /** Returns whether other members may rely on this mark. */
    public boolean isConfirmed() {
        return standing == Standing.CONFIRMED || standing == Standing.MOVING;
    }

    /**
     * Returns whether the node has used its data folder as the cluster's store. A revoked mark does
     * not count, because the cluster was using a database at that time.
     */
    public boolean hasUsedFolder() {
        return standing != Standing.NONE && standing != Standing.REVOKED && isFolder();
    }

    /**
     * Returns whether the node must copy the configurations of its data folder into the database.
     * This is true only during a move into the database. After the move, the configurations in the
     * folder are outdated, and an import would bring removed ones back.
     */
    public boolean needsImport() {
        return hasUsedFolder() || standing == Standing.MOVING;
    }
}
