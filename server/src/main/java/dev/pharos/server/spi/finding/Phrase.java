package dev.pharos.server.spi.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Text for operators, in English and in Chinese. */
public record Phrase(String english, String chinese) {
    public static final Phrase EMPTY = new Phrase("", "");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

    /**
     * Converts a value to a phrase. A phrase is returned unchanged, and any other value gets the
     * same text in both languages.
     */
    public static Phrase of(Object value) {
        return value instanceof Phrase phrase
                ? phrase
                : new Phrase(value.toString(), value.toString());
    }

    /** Joins the values with commas. */
    public static Phrase list(List<?> values) {
        return join(values, new Phrase(", ", "、"));
    }

    /** Joins the values with semicolons. */
    public static Phrase clauses(List<?> values) {
        return join(values, new Phrase("; ", "；"));
    }

    private static Phrase join(List<?> values, Phrase separator) {
        List<Phrase> parts = values.stream().map(Phrase::of).toList();
        return new Phrase(
                String.join(separator.english, parts.stream().map(Phrase::english).toList()),
                String.join(separator.chinese, parts.stream().map(Phrase::chinese).toList()));
    }

    /**
     * Returns the names of the placeholders, in the order in which they appear in the English text.
     */
    public List<String> placeholders() {
        return Stream.concat(find(english).stream(), find(chinese).stream())
                .map(one -> one.group(1))
                .distinct()
                .toList();
    }

    /** Replaces the placeholders by values, in the order of {@link #placeholders}. */
    public Phrase with(Object... values) {
        return with(placeholders(), List.of(values));
    }

    /** Replaces each of these placeholders by the value at the same position. */
    Phrase with(List<String> names, List<?> values) {
        if (names.size() != values.size()) {
            throw new IllegalArgumentException(values + " (expected: values for " + names + ")");
        }
        Function<String, Phrase> value = name -> of(values.get(names.indexOf(name)));
        return new Phrase(
                fill(english, value.andThen(Phrase::english)),
                fill(chinese, value.andThen(Phrase::chinese)));
    }

    private static String fill(String template, Function<String, String> value) {
        StringBuilder text = new StringBuilder();
        int copied = 0;
        for (MatchResult one : find(template)) {
            text.append(template, copied, one.start()).append(value.apply(one.group(1)));
            copied = one.end();
        }
        return text.append(template.substring(copied)).toString();
    }

    /**
     * Finds the placeholders in a template. Each search starts at a brace, because {@code indexOf}
     * is much faster than the regular expression.
     */
    private static List<MatchResult> find(String template) {
        List<MatchResult> found = new ArrayList<>();
        Matcher matcher = PLACEHOLDER.matcher(template);
        int brace = template.indexOf('{');
        while (brace >= 0 && matcher.find(brace)) {
            found.add(matcher.toMatchResult());
            brace = template.indexOf('{', matcher.end());
        }
        return found;
    }

    @Override
    public String toString() {
        return english;
    }
}
