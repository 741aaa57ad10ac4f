package dev.pharos.server.settings;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.text.LookalikeCharacters;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a setting, with its default and the values that it accepts. In the factories, a
 * {@code range} has a form such as {@code 1..65535} or {@code 1s..1h}.
 *
 * @param standard the default value
 * @param parser parses a value, and throws {@code IllegalArgumentException} if it is invalid
 * @param format formats a value as it would be written in a settings file
 * @param bound describes the accepted values, for messages and the documentation
 * @param heapDivisor for a memory limit, the value 0 means the heap size divided by this number
 */
public record SettingKey<T>(
        String name,
        T standard,
        Function<String, T> parser,
        Function<T, String> format,
        Phrase bound,
        Trait trait,
        int heapDivisor) {
    private static final Pattern DURATION = Pattern.compile("(\\d{1,15})\\s*(ms|[smhd]?)");
    private static final Pattern SIZE = Pattern.compile("(\\d{1,15})\\s*([kmg]?)i?b?");
    private static final List<String> SIZE_UNITS = List.of("", "k", "m", "g");

    /** A special treatment of the values of a setting. */
    public enum Trait {
        NONE,
        /** An empty value in a file or on the command line overrides the default. */
        ACCEPTS_EMPTY,
        /** The value must never be shown or sent. */
        SECRET
    }

    /** The condition that the value of a text setting must satisfy. */
    record Text(Predicate<String> accepted, Phrase bound, Trait trait) {
        Text(Predicate<String> accepted, Phrase bound) {
            this(accepted, bound, Trait.NONE);
        }
    }

    enum Unit {
        ms(1),
        s(1000),
        m(60_000),
        h(3_600_000),
        d(86_400_000);

        private final long millis;

        Unit(long millis) {
            this.millis = millis;
        }
    }

    static SettingKey<String> text(String name, String standard, Text rule) {
        Function<String, String> parser =
                text -> checked(LookalikeCharacters.strip(text), rule.accepted());
        return new SettingKey<>(
                name, standard, parser, String::valueOf, rule.bound(), rule.trait(), 0);
    }

    /** Creates a boolean setting, which accepts the same spellings as Spring. */
    static SettingKey<Boolean> flag(String name, boolean standard) {
        Phrase bound = new Phrase("true or false");
        return new SettingKey<>(
                name, standard, SettingKey::parseFlag, String::valueOf, bound, Trait.NONE, 0);
    }

    static SettingKey<Integer> integer(String name, int standard, String range) {
        Phrase bound = new Phrase("a whole number, {min}..{max}");
        return ranged(name, standard, range, Integer::valueOf, String::valueOf, bound, "");
    }

    /** Creates a duration setting. A value without a unit gets the unit of the default value. */
    static SettingKey<Duration> duration(String name, String standard, String range) {
        Unit unit = Unit.valueOf(standard.replaceAll("\\d", ""));
        return duration(name, parseDuration(standard, unit), unit, range);
    }

    /** Creates a duration setting. A value without a unit gets the given unit. */
    static SettingKey<Duration> duration(String name, Duration standard, Unit unit, String range) {
        Function<String, Duration> parser = text -> parseDuration(text, unit);
        Phrase bound = new Phrase("{min}..{max}; default unit: {unit}");
        return ranged(name, standard, range, parser, SettingKey::showDuration, bound, unit);
    }

    /** Creates a setting for a size such as {@code 10MB}. A number without a unit means bytes. */
    static SettingKey<Long> size(String name, String standard, String range) {
        return size(name, parseSize(plain(standard)), range);
    }

    static SettingKey<Long> size(String name, long bytes, String range) {
        Phrase bound = new Phrase("{min}..{max}; default unit: bytes");

        return ranged(name, bytes, range, SettingKey::parseSize, SettingKey::showSize, bound, "");
    }

    /**
     * Creates a memory limit whose default is a fraction of the heap. Read it with {@link
     * Settings#memory}.
     *
     * @param divisor the divisor for the default, such as 4 for a quarter of the heap
     */
    static SettingKey<Long> memory(String name, int divisor) {
        SettingKey<Long> size = size(name, "0", "0..64GB");
        return new SettingKey<>(
                name, 0L, size.parser, size.format, size.bound, Trait.NONE, divisor);
    }

    private static <T extends Comparable<T>> SettingKey<T> ranged(
            String name,
            T standard,
            String range,
            Function<String, T> parser,
            Function<T, String> format,
            Phrase bound,
            Object unit) {
        String[] ends = plain(range).split("\\.\\.", 2);
        T min = parser.apply(ends[0]);
        T max = parser.apply(ends[1]);
        Predicate<T> isInRange = value -> value.compareTo(min) >= 0 && value.compareTo(max) <= 0;
        return new SettingKey<>(
                name,
                standard,
                text -> checked(parser.apply(plain(text)), isInRange),
                format,
                bound.with("min", format.apply(min))
                        .with("max", format.apply(max))
                        .with("unit", unit),
                Trait.NONE,
                0);
    }

    private static boolean parseFlag(String text) {
        return switch (plain(text)) {
            case "true", "on", "yes", "1" -> true;
            case "false", "off", "no", "0" -> false;
            default -> throw new IllegalArgumentException();
        };
    }

    private static Duration parseDuration(String text, Unit usual) {
        Matcher form = checked(DURATION.matcher(text), Matcher::matches);
        Unit unit = form.group(2).isEmpty() ? usual : Unit.valueOf(form.group(2));
        return Duration.ofMillis(Math.multiplyExact(unit.millis, Long.parseLong(form.group(1))));
    }

    private static String showDuration(Duration value) {
        Unit best = Unit.ms;
        for (Unit candidate : Unit.values()) {
            if (!value.isZero() && value.toMillis() % candidate.millis == 0) {
                best = candidate;
            }
        }
        return value.toMillis() / best.millis + best.name();
    }

    private static long parseSize(String text) {
        Matcher form = checked(SIZE.matcher(text), Matcher::matches);
        long unit = 1L << (10 * SIZE_UNITS.indexOf(form.group(2)));
        return Math.multiplyExact(Long.parseLong(form.group(1)), unit);
    }

    private static String showSize(long bytes) {
        int unit = bytes == 0 ? 0 : Math.min(Long.numberOfTrailingZeros(bytes) / 10, 3);
        return (bytes >> (10 * unit)) + List.of("", "KB", "MB", "GB").get(unit);
    }

    private static String plain(String text) {
        return LookalikeCharacters.ascii(text).strip().toLowerCase(Locale.ROOT);
    }

    private static <V> V checked(V value, Predicate<V> isAccepted) {
        if (!isAccepted.test(value)) {
            throw new IllegalArgumentException();
        }
        return value;
    }

    T parse(String text) {
        return parser.apply(text);
    }

    public boolean isSecret() {
        return trait == Trait.SECRET;
    }

    /** Returns the default value as it would be written in a settings file. */
    public String formattedDefault() {
        return shown(standard);
    }

    /** Formats a value as it would be written in a settings file. */
    public String shown(T value) {
        return format.apply(value);
    }

    /**
     * Returns a value for use in messages. Secrets are masked, and invisible characters are made
     * visible.
     */
    String masked(String written) {
        return isSecret() && !written.isEmpty() ? "******" : LookalikeCharacters.visible(written);
    }

    /** Written by hand, because generating the {@code equals} of a record slows down the start. */
    @Override
    public boolean equals(Object other) {
        return other instanceof SettingKey<?> key && name.equals(key.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}
