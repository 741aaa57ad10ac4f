package dev.pharos.server.cli.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.time.Instant;
import java.time.ZonedDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The three forms of a time on the command line. */
final class TimeArgumentTest {

    private static final ZonedDateTime NOW =
            ZonedDateTime.parse("2027-01-04T12:00:00.5+01:00[Europe/Berlin]");

    @ParameterizedTest
    @CsvSource({
        "10:00, 2027-01-04T09:00:00Z",
        "9:05:07, 2027-01-04T08:05:07Z",
        "30m, 2027-01-04T10:30:00Z",
        "1d2h3s, 2027-01-03T08:59:57Z",
        "2027-01-04T10:00:00.123Z, 2027-01-04T10:00:00.123Z",
        "2027-01-04T10:00+08:00, 2027-01-04T02:00:00Z",
        "2027-01-04T10:00:00-0500, 2027-01-04T15:00:00Z",
        "2027-01-04T10:00+08, 2027-01-04T02:00:00Z",
        "2027-01-03 10:00:05, 2027-01-03T09:00:05Z",
        "2027-01-03, 2027-01-02T23:00:00Z"
    })
    void parses(String text, Instant expected) throws IOException {
        assertThat(TimeArgument.parse("--to", text, NOW)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "30",
                "-5m",
                "25:00",
                "yesterday",
                "2027-02-30",
                "2026-10-25T02:30",
                "2026-03-29T02:30"
            })
    void refusesAnInvalidOrAmbiguousTime(String text) {
        assertThatThrownBy(() -> TimeArgument.parse("--to", text, NOW))
                .isInstanceOf(PhrasedException.class)
                .hasMessageStartingWith("--to ");
    }
}
