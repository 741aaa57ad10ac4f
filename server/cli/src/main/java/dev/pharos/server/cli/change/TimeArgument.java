package dev.pharos.server.cli.change;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the time that a user gives in an option. */
public final class TimeArgument {

    private static final Pattern AGE = Pattern.compile("(?:\\d{1,6}[dhms])+");
    private static final Pattern AGE_PART = Pattern.compile("(\\d+)([dhms])");
    private static final Pattern WITH_OFFSET = Pattern.compile(".+T.+(Z|[+-]\\d\\d(:?\\d\\d)?)");

    private TimeArgument() {}

    /** Parses a time by the clock and the time zone of this machine. */
    public static Instant parse(String option, String text) throws PhrasedException {
        return parse(option, text, Instant.now().atZone(ZoneId.systemDefault()));
    }

    /**
     * Parses ISO 8601, a time of today such as {@code 10:00}, or an age such as {@code 30m}. A time
     * without an offset is in the zone of {@code now}.
     */
    static Instant parse(String option, String text, ZonedDateTime now) throws PhrasedException {
        String given = text.strip().replace(' ', 'T').replace(',', '.');
        try {
            if (AGE.matcher(given).matches()) {
                // Whole seconds, because a database cannot order the changes within a second.
                return now.toInstant().minus(age(given)).truncatedTo(ChronoUnit.SECONDS);
            }
            if (WITH_OFFSET.matcher(given).matches()) {
                return OffsetDateTime.parse(given.replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2"))
                        .toInstant();
            }
            LocalDateTime local = local(given, now.toLocalDate());
            List<ZoneOffset> offsets = now.getZone().getRules().getValidOffsets(local);
            if (offsets.size() != 1) {
                throw new PhrasedException(
                        new Phrase(
                                        "{option} {text} is not a unique time, because"
                                                + " the clocks changed then (add the offset, as"
                                                + " in 2027-01-04T10:00+08:00)")
                                .with("option", option)
                                .with("text", text));
            }
            return local.toInstant(offsets.getFirst());
        } catch (DateTimeException e) {
            throw new PhrasedException(
                    new Phrase(
                                    "{option} {text} is not a time (expected: a time of"
                                            + " today such as 10:00, an age such as 30m, 2h or"
                                            + " 1d, or ISO 8601 such as 2027-01-04T10:00)")
                            .with("option", option)
                            .with("text", text),
                    e);
        }
    }

    private static LocalDateTime local(String text, LocalDate today) {
        if (text.contains("T")) {
            return LocalDateTime.parse(text);
        }
        return text.contains(":")
                ? today.atTime(LocalTime.parse(text.indexOf(':') == 1 ? "0" + text : text))
                : LocalDate.parse(text).atStartOfDay();
    }

    private static Duration age(String text) {
        Duration sum = Duration.ZERO;
        for (Matcher part = AGE_PART.matcher(text); part.find(); ) {
            long count = Long.parseLong(part.group(1));
            sum =
                    sum.plus(
                            switch (part.group(2)) {
                                case "d" -> Duration.ofDays(count);
                                case "h" -> Duration.ofHours(count);
                                case "m" -> Duration.ofMinutes(count);
                                default -> Duration.ofSeconds(count);
                            });
        }
        return sum;
    }
}
