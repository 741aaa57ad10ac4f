package dev.pharos.server.storage.dialect;

/** A setting of a database session. A later option overrides an earlier option. */
public enum SessionOption {
    /** All queries of a transaction see the same snapshot. */
    REPEATABLE_READ,
    /** Each query sees the newest committed data. */
    READ_COMMITTED,

    /**
     * Each transaction first waits until the Galera member has applied the commits of all members.
     */
    CURRENT_READS,
    /**
     * The session waits 2 s for a lock, and may be idle for 5 s. So a hanging node cannot hold its
     * locks for long. MySQL also gets its strict mode, in the same statement.
     */
    SHORT_TIMEOUTS,
    /**
     * The session may be idle for 2 s. So a frozen node loses its lock before the writes of other
     * nodes reach their deadline.
     */
    BRIEF_IDLING,
    /** The session may be idle for a minute. */
    ALLOW_IDLING,
    /** The session waits ten minutes for a locked table. */
    WAIT_FOR_TABLES,
    READ_ONLY
}
