package dev.pharos.core.config;

import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A period whose changes the history lacks, because a backup was restored or a database has lost
 * data.
 *
 * <p>A gap is stored as a history row under {@link #KEY}. So it needs no format of its own, reaches
 * every member and every backup, and expires together with the rows around it.
 *
 * @param knownMillis the time of the last change before the gap, or 0 if there is none
 * @param endMillis the time at which the history continues
 */
public record HistoryGap(long knownMillis, long endMillis) {
    /** No caller can publish under this key, because parentheses are illegal in names. */
    public static final ConfigKey KEY =
            new ConfigKey(new Namespace("(history)"), "(history)", "(gap)");

    /** How long the finding {@code changes-lost} is shown. */
    public static final Duration RECOVERY_PERIOD = Duration.ofDays(1);

    private static final ConfigContent CONTENT =
            ConfigContent.of("The history lacks some changes before this entry.", "text", "");
    private static final Author AUTHOR = new Author(BuiltInUsers.SERVER, "");

    /** Returns the gap that follows the newest of these rows. */
    public static HistoryGap after(Stream<HistoryRow> known, long endMillis) {
        return new HistoryGap(
                known.max(Comparator.comparingLong(HistoryRow::number))
                        .map(row -> row.changed().atMillis())
                        .orElse(0L),
                endMillis);
    }

    /** Returns the gap that a row records, or empty for any other row. */
    public static Optional<HistoryGap> of(HistoryRow row) {
        if (!row.key().equals(KEY) || row.operation() != HistoryRow.Operation.DELETE) {
            return Optional.empty();
        }
        long known =
                row.metadata()
                        .app()
                        .filter(text -> text.matches("\\d{1,18}"))
                        .map(Long::valueOf)
                        .orElse(0L);
        return Optional.of(new HistoryGap(known, row.changed().atMillis()));
    }

    /**
     * Returns whether a row describes a change of a configuration, and is no marker such as a gap.
     */
    public static boolean isChange(HistoryRow row) {
        return !row.key().namespace().equals(KEY.namespace());
    }

    /** Returns whether the gap overlaps a period. Both times are inclusive. */
    public boolean overlaps(long firstMillis, long lastMillis) {
        return lastMillis > knownMillis && firstMillis <= endMillis;
    }

    /** Returns the command that records this gap in a data folder. It leaves no configuration. */
    public ConfigCommand command() {
        return new ConfigCommand.ChangeSet(
                new TreeMap<>(),
                List.of(
                        new ConfigCommand.Publish(
                                KEY,
                                CONTENT,
                                metadata(),
                                Optional.empty(),
                                Optional.empty(),
                                AUTHOR,
                                endMillis),
                        new ConfigCommand.Remove(KEY, AUTHOR, endMillis)),
                0,
                endMillis);
    }

    /** Returns the row that records this gap in a database. */
    public HistoryRow.RowWithBody row() {
        var stamp = new Configuration.AuditStamp(AUTHOR, endMillis);
        return HistoryRow.RowWithBody.unnumbered(
                HistoryRow.Operation.DELETE,
                new Configuration(KEY, 0, CONTENT, metadata(), stamp, stamp),
                stamp);
    }

    /**
     * The application is the only field of the metadata that all versions of Nacos' tables have.
     */
    private ConfigMetadata metadata() {
        return ConfigMetadata.NONE.withAppAndTags(
                Optional.of(Long.toString(knownMillis)), Optional.empty());
    }
}
