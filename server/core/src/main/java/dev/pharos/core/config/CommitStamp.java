package dev.pharos.core.config;

/**
 * The revision, the ids and the time that the database has assigned to a committed command. This
 * record is used only when configurations are stored in a database. Without a database, {@link
 * ConfigState} generates the numbers itself.
 *
 * @param revision the revision of the change
 * @param id the id for a new configuration or gray release. It is ignored if the command creates
 *     neither.
 * @param row the number of the history row, or {@link #NO_ROW} if the change has no history row
 * @param atMillis the time of the change, in milliseconds since 1970
 */
public record CommitStamp(long revision, long id, long row, long atMillis) {
    /** The value of {@code row} for a change that adds no history row. */
    public static final long NO_ROW = 0;
}
