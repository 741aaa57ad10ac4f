package dev.pharos.core.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A text for people, in any {@link Language}. The code contains the English text, and the
 * catalogues contain the translations. Immutable.
 *
 * <p>A text can have placeholders, which {@link #with} fills. {@code {name}} stands for a value.
 * {@code {name:file|files}} stands for the first word if that value is 1, and otherwise for the
 * second word.
 *
 * <p>Nodes store and exchange a phrase as a code, which {@link #encode} returns.
 */
public final class Phrase {
    public static final Phrase EMPTY = of("");

    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\{(\\w+)(?::([^|{}]*)\\|([^{}]*))?}");
    private static final Pattern WIDE_END =
            Pattern.compile("[\\p{IsHan}\\u3000-\\u303f\\uff00-\\uffef]$");
    private static final char WIDE_PARENTHESIS = '\uff08';

    /** An exception whose message is a phrase. */
    public interface Source {
        Phrase phrase();
    }

    record Message(Catalogue.Key key) implements Function<Language, String> {
        @Override
        public String apply(Language language) {
            return language.translate(key);
        }
    }

    record Fixed(String english, String chinese) implements Function<Language, String> {
        @Override
        public String apply(Language language) {
            return language == Language.CHINESE ? chinese : english;
        }
    }

    record Joined(List<Phrase> parts, Phrase separator) implements Function<Language, String> {
        @Override
        public String apply(Language language) {
            return parts.stream()
                    .map(language::text)
                    .collect(Collectors.joining(separator.in(language)));
        }
    }

    record Line(Phrase text, int index) implements Function<Language, String> {
        @Override
        public String apply(Language language) {
            return text.in(language).lines().skip(index).findFirst().orElse("");
        }
    }

    record Value(String name, Phrase phrase, @Nullable Value earlier) {}

    final Function<Language, String> template;
    final @Nullable Value values;

    /** Creates a phrase from a literal English text, which the catalogues translate. */
    public Phrase(String english) {
        this(new Message(new Catalogue.Key("", english)), null);
    }

    /** Creates a phrase from fixed texts. Other languages get the English text. */
    public Phrase(String english, String chinese) {
        this(new Fixed(english, chinese), null);
    }

    private Phrase(Function<Language, String> template, @Nullable Value values) {
        this.template = template;
        this.values = values;
    }

    /** Creates a phrase whose English text has another meaning elsewhere. */
    public static Phrase inContext(String context, String english) {
        return computed(new Message(new Catalogue.Key(context, english)));
    }

    /** Creates a phrase from a function that returns its text in each language. */
    public static Phrase computed(Function<Language, String> text) {
        return new Phrase(text, null);
    }

    /**
     * Converts a value to a phrase. A phrase is returned unchanged. An exception is described by
     * {@link ForeignText}. Any other value gets the same text in all languages, so use this only
     * for names, numbers and the texts of users.
     */
    public static Phrase of(Object value) {
        if (value instanceof Phrase phrase) {
            return phrase;
        }
        String text = value.toString();
        return value instanceof Throwable failure
                ? ForeignText.of(text, failure)
                : new Phrase(text, text);
    }

    /** Returns the message of an exception. For a library's message, see {@link ForeignText}. */
    public static Phrase messageOf(Throwable failure) {
        return failure instanceof Source source
                ? source.phrase()
                : ForeignText.of(String.valueOf(failure.getMessage()), failure);
    }

    /** Joins the values with commas. */
    public static Phrase list(List<?> values) {
        return join(values, new Phrase(", "));
    }

    /** Joins the values with semicolons. */
    public static Phrase clauses(List<?> values) {
        return join(values, new Phrase("; "));
    }

    /**
     * Joins sentences with spaces. A wide punctuation mark, as in Chinese, needs no space after it.
     */
    public static Phrase sentences(List<Phrase> parts) {
        return computed(
                language ->
                        parts.stream()
                                .map(language::text)
                                .reduce((start, next) -> start + spaceAfter(start, language) + next)
                                .orElse(""));
    }

    private static String spaceAfter(String sentence, Language language) {
        return !language.isEnglish() && WIDE_END.matcher(sentence).find() ? "" : " ";
    }

    /** Joins the values with a separator. */
    public static Phrase join(List<?> values, Phrase separator) {
        return computed(new Joined(values.stream().map(Phrase::of).toList(), separator));
    }

    /** Appends a value, such as a further sentence. */
    public Phrase plus(Object value) {
        return computed(new Joined(List.of(this, of(value)), EMPTY));
    }

    /** Returns one line of the text, or an empty text. The first line has the index 0. */
    public Phrase line(int index) {
        return computed(new Line(this, index));
    }

    /** Returns a phrase that applies the same change to the text in each language. */
    public Phrase map(UnaryOperator<String> change) {
        return computed(language -> change.apply(in(language)));
    }

    /** Returns a phrase with these translations, and with another text in English. */
    public Phrase withEnglish(String english) {
        return computed(language -> language.isEnglish() ? english : in(language));
    }

    /** Sets the value of a placeholder. */
    public Phrase with(String name, Object value) {
        return new Phrase(template, new Value(name, of(value), values));
    }

    public String english() {
        return in(Language.ENGLISH);
    }

    /** Returns the text for the released formats that carry only Chinese beside English. */
    public String chinese() {
        return in(Language.CHINESE);
    }

    /** Returns the code of this phrase: its English template and its values, in one string. */
    public String encode() {
        return PhraseCode.encode(this);
    }

    /**
     * Reads a code. Any other string is a text without translations, as older releases store it.
     */
    public static Phrase decode(String code) {
        return PhraseCode.decode(code, true);
    }

    /** Returns a code without nested codes, for a reader that uses {@link #decodeFlat}. */
    public String encodeFlat() {
        return computed(this::in).encode();
    }

    /**
     * Reads a code from an unknown sender. Nested codes are not read, because a few nested
     * templates can expand to more text than the heap holds.
     */
    public static Phrase decodeFlat(String code) {
        return PhraseCode.decode(code, false);
    }

    public static boolean isCode(String text) {
        return text.startsWith(PhraseCode.MARK);
    }

    /** Returns whether both phrases have the same template. Their values may differ. */
    public boolean hasTemplateOf(Phrase other) {
        return template.equals(other.template);
    }

    public boolean isEmpty() {
        return english().isEmpty();
    }

    /** Returns the names of the placeholders, in the order of the English text. */
    public List<String> placeholders() {
        return find(template.apply(Language.ENGLISH)).stream()
                .map(one -> one.group(1))
                .distinct()
                .toList();
    }

    String in(Language language) {
        String unfilled = template.apply(language);
        if (values == null) {
            return unfilled;
        }
        StringBuilder text = new StringBuilder();
        int copied = 0;
        boolean followsTranslation = false;
        for (MatchResult one : find(unfilled)) {
            append(text, unfilled.substring(copied, one.start()), followsTranslation);
            Phrase value = valueOf(one);
            String shown = value.in(language);
            String english = language.isEnglish() ? shown : value.english();
            String word = one.group(english.equals("1") ? 2 : 3);
            followsTranslation = !shown.equals(english);
            append(text, word == null ? shown : word, followsTranslation);
            copied = one.end();
        }
        append(text, unfilled.substring(copied), followsTranslation);
        return text.toString();
    }

    /**
     * A missing value fails in tests. In production, the reader still gets the rest of the text.
     */
    private Phrase valueOf(MatchResult placeholder) {
        Value value = values;
        while (value != null && !value.name().equals(placeholder.group(1))) {
            value = value.earlier();
        }
        assert value != null : "no value for " + placeholder.group();
        return value == null ? of(placeholder.group()) : value.phrase();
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
        if (Character.isIdeographic(first) || first == WIDE_PARENTHESIS) {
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

    /** Compares the English text and the Chinese text. */
    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof Phrase phrase
                        && english().equals(phrase.english())
                        && chinese().equals(phrase.chinese()));
    }

    @Override
    public int hashCode() {
        return english().hashCode();
    }

    @Override
    public String toString() {
        return english();
    }
}
