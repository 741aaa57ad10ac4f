package dev.pharos.server.storage;

/**
 * Decides what happens to configurations that differ between a data folder and its newly configured
 * database.
 */
public enum ConflictPolicy {
    /** Fails with {@link ConflictException}, and changes nothing. */
    STOP,
    /**
     * Keeps the versions in the database, and adds the configurations that exist only in the
     * folder.
     */
    DATABASE,
    /**
     * Overwrites the versions in the database, and keeps the configurations that exist only in the
     * database.
     */
    FOLDER
}
