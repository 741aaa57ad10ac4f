package dev.pharos.server.storage;

/**
 * Action of the first start after a restore on a database that has other configurations than the
 * backup.
 */
public enum RestorePolicy {
    /** The start is refused. */
    STOP,
    /** The database gets the state of the backup. */
    REPLACE,
    /** The database stays as it is. */
    KEEP
}
