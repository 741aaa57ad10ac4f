package dev.pharos.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.law.Seeds;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the lists of history rows with plain lists. {@code -Dseed=} repeats a failure. */
final class HistoryRowsLaws {
    private static final int CHANGES = 150;
    private static final int ROWS_MAX = 40;

    @Test
    void addingARowChangesNoEarlierList() {
        Seeds.each(
                random -> {
                    List<HistoryRows> lists = new ArrayList<>(List.of(HistoryRows.of(List.of())));
                    List<List<HistoryRow>> models = new ArrayList<>(List.of(List.of()));
                    for (int i = 0; i < CHANGES; i++) {
                        // Sometimes adds to an older list, whose array a newer list already uses.
                        int base = Math.max(0, i - (random.nextInt(10) == 0 ? 2 : 0));
                        HistoryRow row = row(i);
                        lists.add(lists.get(base).withNewest(row, ROWS_MAX));
                        models.add(
                                Stream.concat(Stream.of(row), models.get(base).stream())
                                        .limit(ROWS_MAX)
                                        .toList());
                    }
                    assertThat(lists).isEqualTo(models);
                    assertThat(HistoryRows.of(models.getLast())).isEqualTo(models.getLast());
                });
    }

    private static HistoryRow row(long number) {
        var stamp = new Configuration.AuditStamp(new Author("", "127.0.0.1"), number);
        return new HistoryRow(
                number,
                new ConfigKey(Namespace.PUBLIC, "g", "d"),
                HistoryRow.Operation.UPDATE,
                "md5",
                "text",
                1,
                ConfigMetadata.NONE,
                Optional.empty(),
                stamp,
                stamp);
    }
}
