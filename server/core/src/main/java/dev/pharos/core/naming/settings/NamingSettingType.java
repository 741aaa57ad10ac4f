package dev.pharos.core.naming.settings;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.health.HealthCheckState;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Format of a setting's value. */
enum NamingSettingType {
    TEXT,
    /** A boolean. Every value other than {@code true} means false. */
    FLAG,
    WHOLE_NUMBER,
    SHARE,
    VERSION,
    /** The intervals of a health check, as {@code minMillis,maxMillis,smoothing}. */
    CHECK_INTERVALS,
    /** A comma-separated list of {@code prefix:status} entries. A blank text is an empty list. */
    PATH_STATUSES;

    private static final Pattern NUMBERS = Pattern.compile("[0-9]{1,9}(\\.[0-9]{1,9}){2}");
    private static final Pattern LIMIT = Pattern.compile("[^:,]+:[2-5][0-9]{2}");

    /** Returns the normalized form of a value, or empty if the value is invalid. */
    Optional<String> parse(String text, long least) {
        return switch (this) {
            case TEXT -> Optional.of(text);
            case FLAG -> Optional.of(Boolean.toString("true".equalsIgnoreCase(text.strip())));
            case WHOLE_NUMBER ->
                    parsed(text, Long::parseLong)
                            .filter(value -> value >= least)
                            .map(value -> Long.toString(value));
            case SHARE ->
                    parsed(text, Float::parseFloat)
                            .filter(value -> value > 0 && value <= 1)
                            .map(value -> Float.toString(value));
            case VERSION ->
                    Optional.of(text.strip()).filter(value -> NUMBERS.matcher(value).matches());
            case CHECK_INTERVALS -> checkIntervals(text).map(NamingSettingType::text);
            case PATH_STATUSES -> limits(text);
        };
    }

    Phrase expected(long least) {
        return switch (this) {
            case TEXT -> new Phrase("any text");
            case FLAG -> new Phrase("true or false");
            case WHOLE_NUMBER ->
                    new Phrase("a whole number, {least} or greater").with("least", least);
            case SHARE -> new Phrase("a number greater than 0 and at most 1");
            case VERSION -> new Phrase("a version like 1.0.0");
            case CHECK_INTERVALS ->
                    new Phrase(
                            "the minimum and the maximum interval in milliseconds, and a smoothing"
                                    + " factor");
            case PATH_STATUSES ->
                    new Phrase(
                            "a comma-separated list of PATH_PREFIX:HTTP_STATUS entries, or null");
        };
    }

    private static <T> Optional<T> parsed(String text, Function<String, T> parse) {
        try {
            return Optional.of(parse.apply(text.strip()));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    static Optional<HealthCheckState.IntervalBounds> checkIntervals(String text) {
        String[] parts = text.split(",", -1);
        return parts.length != 3
                ? Optional.empty()
                : parsed(
                        text,
                        _ ->
                                new HealthCheckState.IntervalBounds(
                                        Integer.parseInt(parts[0]),
                                        Integer.parseInt(parts[1]),
                                        Double.parseDouble(parts[2])));
    }

    static String text(HealthCheckState.IntervalBounds bounds) {
        return bounds.minMillis() + "," + bounds.maxMillis() + "," + bounds.smoothing();
    }

    private static Optional<String> limits(String text) {
        if (text.isBlank()) {
            return Optional.of("");
        }
        List<String> limits = Arrays.stream(text.split(",", -1)).map(String::strip).toList();
        boolean isValid = limits.stream().allMatch(LIMIT.asMatchPredicate());
        return isValid ? Optional.of(String.join(",", limits)) : Optional.empty();
    }
}
