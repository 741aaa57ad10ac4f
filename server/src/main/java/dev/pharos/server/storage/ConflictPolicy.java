package dev.pharos.server.storage;

/** Treatment of configurations that differ between a data folder and its new database. */
public enum ConflictPolicy {
    /** Fails with {@link ConflictException}, and changes nothing. */
    STOP,
    /** Keeps those of the database, and adds what it lacks. */
    DATABASE,
    /** Replaces those of the database, and keeps what only it has. */
    FOLDER
}
