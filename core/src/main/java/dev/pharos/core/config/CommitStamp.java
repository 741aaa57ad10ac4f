package dev.pharos.core.config;

/**
 * The numbers and the time that the database has assigned to a committed command. A stamp is only
 * used when configurations are stored in a database. Otherwise {@link ConfigState} generates the
 * numbers itself.
 *
 * @param revision the revision of the change
 * @param id the id for the configuration or gray release, used only if the command creates it
 * @param row the number of the history row, or {@link #NO_ROW} if the change has no history row
 * @param atMillis the time of the change, in milliseconds since 1970
 */
public record CommitStamp(long revision, long id, long row, long atMillis) {
    /** The value of {@code row} for a change that adds no history row. */
    public static final long NO_ROW = 0;
}
