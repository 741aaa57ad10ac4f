package dev.pharos.server.service.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.spi.store.HistoryArchive.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** No jump of a clock makes rows expire. The times are in days. */
final class HistoryAgeTest {
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final long TODAY = 20_000;

    private final HistoryAge age = new HistoryAge(Duration.ofDays(30));
    private final List<Span> rows = new ArrayList<>();

    @Test
    void removesTheOldRowsOfADailyHistoryRightAfterAStart() {
        for (long day = -40; day <= 0; day++) {
            write(day);
        }
        assertThat(removedAfter(0)).isEqualTo(10);
        assertThat(removedAfter(5)).isEqualTo(15);
    }

    @Test
    void keepsTheHistoryAfterAStartWithAClockThatIsAYearAhead() {
        write(-2, -1, 0, 365, 365);
        assertThat(removedAfter(0)).isZero();
        assertThat(removedAfter(20)).isZero();
    }

    @Test
    void keepsTheRowsOfAClockThatHasJumpedBack() {
        write(0);
        assertThat(removedAfter(0)).isZero();
        write(-365, -365, 1);
        assertThat(removedAfter(1)).isZero();
        assertThat(removedAfter(30)).isZero();
    }

    @Test
    void doesNotAddUpTheDistancesBetweenTwoClocks() {
        for (int i = 0; i < 100; i++) {
            write(0, 1);
        }
        assertThat(removedAfter(0)).isZero();
    }

    @Test
    void measuresAQuietHistoryWithTheMonotonicClock() {
        write(0, 0.5);
        assertThat(removedAfter(0)).isZero();
        assertThat(removedAfter(29)).isZero();
        assertThat(removedAfter(30)).as("the newest expired row stays").isOne();
    }

    private void write(double... days) {
        for (double day : days) {
            rows.add(new Span(rows.size() + 1L, (long) ((TODAY + day) * DAY)));
        }
    }

    /** Returns how many rows may be removed when the node has run for some days. */
    private long removedAfter(long days) {
        age.observe(days * DAY, rows.size());
        long before = age.removableBefore(rows);
        return rows.stream().filter(row -> row.firstMillis() < before).count();
    }
}
