package dev.pharos.core.config;

import dev.pharos.core.config.HistoryRow.RowWithBody;
import dev.pharos.core.config.HistoryRow.VersionKey;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.Optional;

/**
 * Records that a gray release has disappeared from tables older than Nacos 2.5.
 *
 * <p>These tables have no history for gray releases. So the row is stored under {@link #KEY}, and
 * its content names the gray release.
 */
public final class VanishedGray {
    /** No caller can publish under this key, as with {@link HistoryGap#KEY}. */
    public static final ConfigKey KEY =
            new ConfigKey(HistoryGap.KEY.namespace(), HistoryGap.KEY.group(), "(gray)");

    private static final String SEPARATOR = "\n";
    private static final int PARTS = 4;

    private VanishedGray() {}

    /** Returns the row to store in place of the row of a removed gray release. */
    public static RowWithBody row(HistoryRow removal) {
        ConfigKey key = removal.key();
        String name =
                String.join(
                        SEPARATOR,
                        key.namespace().id(),
                        key.group(),
                        key.dataId(),
                        removal.grayName());
        Configuration.AuditStamp by = removal.changed();
        return RowWithBody.unnumbered(
                HistoryRow.Operation.DELETE,
                new Configuration(
                        KEY, 0, ConfigContent.of(name, "text", ""), ConfigMetadata.NONE, by, by),
                by);
    }

    /** Returns the gray release that such a row names, or empty if SQL has damaged the row. */
    public static Optional<VersionKey> named(RowWithBody row) {
        String[] parts = row.body().content().text().split(SEPARATOR, PARTS);
        if (parts.length < PARTS) {
            return Optional.empty();
        }
        var key = new ConfigKey(Namespace.ofId(parts[0]), parts[1], parts[2]);
        return Optional.of(new VersionKey(key, parts[3]));
    }
}
