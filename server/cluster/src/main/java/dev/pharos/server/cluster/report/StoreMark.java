package dev.pharos.server.cluster.report;

/**
 * Records which configuration store (data folder or database) a member used last, and whether that
 * store is known to be the cluster's store. A node saves this record in its data folder, so that it
 * can restart while the other members are down.
 *
 * @param address the addresses of the database, or {@link #FOLDER}
 */
public record StoreMark(Standing standing, String address) {
    /** The address that stands for the data folder. */
    public static final String FOLDER = "";

    /**
     * The value for a node with a new data folder, which has not used any configuration store yet.
     */
    public static final StoreMark NONE = new StoreMark(Standing.NONE, FOLDER);

    /**
     * Whether a node's configuration store is known to be the store that the cluster uses. Do not
     * rename the constants, because their names are saved in the data folder and sent to other
     * members.
     */
    public enum Standing {
        /** The node has not used any store. */
        NONE,
        /** The node has used this store without a check. Only old data folders have this value. */
        ASSUMED,
        /** The node has confirmed that the cluster uses this store. */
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

    /**
     * Returns whether the cluster is known to use this store. Other members check their own store
     * only against a confirmed store.
     */
    public boolean isConfirmed() {
        return standing == Standing.CONFIRMED || standing == Standing.MOVING;
    }

    /**
     * Returns whether the cluster's configurations were stored in this node's data folder. The
     * result is false for {@link Standing#REVOKED}, because the cluster was using a database at
     * that time.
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
