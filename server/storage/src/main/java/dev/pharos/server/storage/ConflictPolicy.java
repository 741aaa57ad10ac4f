package dev.pharos.server.storage;

/**
 * Decides what happens to configurations that differ between a data folder and its newly configured
 * database.
 */
public enum ConflictPolicy {
    /** Fails with {@link ConflictException}, and changes nothing. */
    STOP,
    /**
     * When a configuration differs, the version in the database wins. Configurations that exist
     * only in the data folder are added to the database.
     */
    DATABASE,
    /**
     * When a configuration differs, the version in the data folder wins. Configurations that exist
     * only in the database are kept.
     */
    FOLDER
}
