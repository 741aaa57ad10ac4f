package dev.pharos.server.storage.mysql;

/**
 * What the first start after a restore does with a database that has other configurations than the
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
