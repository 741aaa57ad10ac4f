package dev.pharos.server.storage;

/**
 * Decides what the first start after a restore does if the configurations in the database differ
 * from the backup.
 */
public enum RestorePolicy {
    /** The node refuses to start. */
    STOP,
    /** The node overwrites the database with the backup. */
    REPLACE,
    /** The node leaves the database unchanged. */
    KEEP
}
