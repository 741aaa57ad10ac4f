package dev.pharos.server.cluster.report;

/**
 * Records which configuration store a member used last, and how sure the member is that this is the
 * cluster's store. A node keeps this mark in its data folder, so that it can restart while the
 * other members are down.
 *
 * @param address the addresses of the database, or {@link #FOLDER}
 */
public record StoreMark(Standing standing, String address) {
    /** The address that stands for the data folder. */
    public static final String FOLDER = "";

    /** The mark of a node with a new data folder. */
    public static final StoreMark NONE = new StoreMark(Standing.NONE, FOLDER);

    /**
     * How sure a node is that its store is the cluster's store. Do not rename the constants,
     * because their names are saved in the data folder and sent to other members.
     */
    public enum Standing {
        /** The node has not used any store. */
        NONE,
        /**
         * The node uses the store without a check, because the other members run release 0.3.0,
         * which does not report its store.
         */
        ASSUMED,
        /** The store is the cluster's store. */
        CONFIRMED,
        /**
         * The cluster is migrating into this database, and some members may not have switched to it
         * yet.
         */
        MOVING,
        /**
         * The node stopped using the store when it found that the cluster uses a different store.
         */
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
     * Returns whether the node must copy the configurations from its data folder into the database.
     * This is true only during a migration into the database. After the migration, the
     * configurations in the folder are outdated, and an import would bring back removed
     * configurations.
     */
    public boolean needsImport() {
        return hasUsedFolder() || standing == Standing.MOVING;
    }
}
