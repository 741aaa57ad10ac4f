package dev.pharos.server.service.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.webhook.HistoryCursor;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HistoryScanTest {
    @Test
    void findsARowThatAppearsAfterALaterOne() {
        HistoryCursor start = HistoryScan.end(Stream.of(row(1, "a", 10)), 0);
        HistoryScan first = scan(start, row(1, "a", 10), row(3, "c", 30));
        HistoryRow[] all = {row(1, "a", 10), row(2, "b", 20), row(3, "c", 30)};
        HistoryScan second = scan(first.next(), all);
        assertThat(first.rows()).containsExactly(all[2]);
        assertThat(second.rows()).containsExactly(all[1]);
        assertThat(scan(second.next(), all).rows()).isEmpty();
    }

    @Test
    void goesByTimeWhenRowsWereNumberedAnew() {
        HistoryCursor cursor = HistoryScan.end(Stream.of(row(7, "a", 10)), 0);
        HistoryScan lower = scan(cursor, row(1, "a", 10), row(2, "b", 20));
        assertThat(lower.rows()).containsExactly(row(2, "b", 20));
        assertThat(lower.next().number()).isEqualTo(2);
        assertThat(scan(cursor, row(7, "z", 5), row(8, "a", 10), row(9, "b", 20)).rows())
                .containsExactly(row(9, "b", 20));
    }

    @Test
    void takesALongHistoryInParts() {
        HistoryRow[] all =
                LongStream.rangeClosed(1, HistoryScan.ROWS_MAX + 1)
                        .mapToObj(number -> row(number, "a", 0))
                        .toArray(HistoryRow[]::new);
        HistoryScan first = scan(HistoryCursor.NONE, all);
        assertThat(first.isComplete()).isFalse();
        assertThat(scan(first.next(), all).rows()).containsExactly(all[HistoryScan.ROWS_MAX]);
    }

    private static HistoryScan scan(HistoryCursor cursor, HistoryRow... rows) {
        return HistoryScan.of(cursor, () -> Stream.of(rows), Long.MAX_VALUE);
    }

    private static HistoryRow row(long number, String dataId, long atMillis) {
        var by = new Configuration.AuditStamp(new Author("", ""), atMillis);
        return new HistoryRow(
                number,
                new ConfigKey(Namespace.PUBLIC, "g", dataId),
                HistoryRow.Operation.INSERT,
                "",
                "",
                0,
                ConfigMetadata.NONE,
                Optional.empty(),
                by,
                by);
    }
}
