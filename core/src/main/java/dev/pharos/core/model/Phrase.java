package dev.pharos.core.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A text for people, in English and in Chinese.
 *
 * <p>A text can have placeholders, which {@link #with} fills. {@code {name}} stands for a value.
 * {@code {name:file|files}} stands for the first word if that value is 1, and otherwise for the
 * second word.
 */
public record Phrase(String english, String chinese) {
    public static final Phrase EMPTY = new Phrase("", "");

    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\{(\\w+)(?::([^|{}]*)\\|([^{}]*))?}");

    /** An exception whose message exists in both languages. */
    public interface Source {
        Phrase phrase();
    }

    /**
     * Converts a value to a phrase. A phrase is returned unchanged. An exception is described by
     * {@link ForeignText}. Any other value gets the same text in both languages, so use this only
     * for names, numbers and the texts of users.
     */
    public static Phrase of(Object value) {
        return switch (value) {
            case Phrase phrase -> phrase;
            case Throwable failure -> ForeignText.of(failure.toString(), failure);
            default -> new Phrase(value.toString(), value.toString());
        };
    }

    /** Returns the message of an exception. For a library's message, see {@link ForeignText}. */
    public static Phrase messageOf(Throwable failure) {
        return failure instanceof Source source
                ? source.phrase()
                : ForeignText.of(String.valueOf(failure.getMessage()), failure);
    }

    /** Joins the values with commas. */
    public static Phrase list(List<?> values) {
        return join(values, new Phrase(", ", "、"));
    }

    /** Joins the values with semicolons. */
    public static Phrase clauses(List<?> values) {
        return join(values, new Phrase("; ", "；"));
    }

    /** Joins the values with a separator. */
    public static Phrase join(List<?> values, Phrase separator) {
        List<Phrase> parts = values.stream().map(Phrase::of).toList();
        return new Phrase(
                String.join(separator.english, parts.stream().map(Phrase::english).toList()),
                String.join(separator.chinese, parts.stream().map(Phrase::chinese).toList()));
    }

    /** Appends a value, such as a further sentence. */
    public Phrase plus(Object value) {
        Phrase other = of(value);
        return new Phrase(english + other.english, chinese + other.chinese);
    }

    public boolean isEmpty() {
        return english.isEmpty();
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
        return withNamed(placeholders(), List.of(values));
    }

    /** Replaces each of these placeholders by the value at the same position. */
    public Phrase withNamed(List<String> names, List<?> values) {
        if (names.size() != values.size()) {
            throw new IllegalArgumentException(values + " (expected: values for " + names + ")");
        }
        Function<String, Phrase> value = name -> of(values.get(names.indexOf(name)));
        return new Phrase(fill(english, value, false), fill(chinese, value, true));
    }

    private static String fill(
            String template, Function<String, Phrase> values, boolean isChinese) {
        StringBuilder text = new StringBuilder();
        int copied = 0;
        boolean followsTranslation = false;
        for (MatchResult one : find(template)) {
            append(text, template.substring(copied, one.start()), followsTranslation);
            Phrase value = values.apply(one.group(1));
            String word = one.group(value.english.equals("1") ? 2 : 3);
            followsTranslation = isChinese && !value.chinese.equals(value.english);
            String shown = isChinese ? value.chinese : value.english;
            append(text, word == null ? shown : word, followsTranslation);
            copied = one.end();
        }
        append(text, template.substring(copied), followsTranslation);
        return text.toString();
    }

    /**
     * Appends a part of a text. With {@code fixesSpace}, two Chinese characters get no space
     * between them, and a Chinese character before a Latin letter gets a space. A template cannot
     * know whether a translated value begins or ends with a Chinese character.
     */
    private static void append(StringBuilder text, String part, boolean fixesSpace) {
        int end =
                text.length() - (!text.isEmpty() && text.charAt(text.length() - 1) == ' ' ? 1 : 0);
        String next = part.startsWith(" ") ? part.substring(1) : part;
        if (!fixesSpace
                || end == 0
                || next.isEmpty()
                || !Character.isIdeographic(text.charAt(end - 1))) {
            text.append(part);
            return;
        }
        char first = next.charAt(0);
        if (Character.isIdeographic(first) || first == '（') {
            text.delete(end, text.length()).append(next);
        } else if (Character.isLetter(first)) {
            text.delete(end, text.length()).append(' ').append(next);
        } else {
            text.append(part);
        }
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
