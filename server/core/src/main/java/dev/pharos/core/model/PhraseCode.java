package dev.pharos.core.model;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.stream.Collectors;

/**
 * Writes a {@link Phrase} as one string, and reads it again. Codes are stored, so the format must
 * not change.
 *
 * <p>A code is {@link #MARK} and a list of fields. Each field is its length, a colon and its text.
 * The fields are the number of values, the name and the code of each value, the kind of the
 * template, and the parts of the template. A text that is the same in all languages is its own
 * code.
 */
final class PhraseCode {
    /** Begins every code. No text of an older release begins with this control character. */
    static final String MARK = "\001";

    private static final String MESSAGE = "M";
    private static final String JOINED = "J";
    private static final String LINE = "L";
    private static final String TEXTS = "T";
    private static final int DEPTH_MAX = 12;

    private PhraseCode() {}

    static String encode(Phrase phrase) {
        return encode(phrase, 0);
    }

    private static String encode(Phrase phrase, int depth) {
        if (depth >= DEPTH_MAX) {
            return encodeTexts(phrase);
        }
        List<String> fields = new ArrayList<>();
        for (Phrase.Value one = phrase.values; one != null; one = one.earlier()) {
            fields.addAll(0, List.of(one.name(), encode(one.phrase(), depth + 1)));
        }
        fields.addFirst(Integer.toString(fields.size() / 2));
        switch (phrase.template) {
            case Phrase.Message(var key) ->
                    fields.addAll(List.of(MESSAGE, key.context(), key.english()));
            case Phrase.Line(var text, int index) ->
                    fields.addAll(List.of(LINE, encode(text, depth + 1), Integer.toString(index)));
            case Phrase.Joined(var parts, var separator) -> {
                fields.addAll(List.of(JOINED, encode(separator, depth + 1)));
                parts.forEach(part -> fields.add(encode(part, depth + 1)));
            }
            default -> {
                return encodeTexts(phrase);
            }
        }
        return pack(fields);
    }

    /**
     * Encodes a phrase that has no template, such as the message of a library, as its text in each
     * language.
     */
    private static String encodeTexts(Phrase phrase) {
        String english = phrase.english();
        if (phrase.template instanceof Phrase.Fixed
                && english.equals(phrase.chinese())
                && !Phrase.isCode(english)) {
            return english;
        }
        List<String> fields = new ArrayList<>(List.of("0", TEXTS, english));
        Language.translations()
                .forEach(one -> fields.addAll(List.of(one.toString(), one.text(phrase))));
        return pack(fields);
    }

    private static String pack(List<String> fields) {
        return fields.stream()
                .map(one -> one.length() + ":" + one)
                .collect(Collectors.joining("", MARK, ""));
    }

    /** Never throws. A damaged code is shown as it is. */
    static Phrase decode(String code, boolean isTrusted) {
        try {
            return decode(code, isTrusted ? 0 : DEPTH_MAX);
        } catch (IllegalArgumentException | IndexOutOfBoundsException | NoSuchElementException _) {
            return Phrase.of(code);
        }
    }

    private static Phrase decode(String code, int depth) {
        if (!Phrase.isCode(code) || depth > DEPTH_MAX) {
            return Phrase.of(code);
        }
        Deque<String> fields = unpack(code);
        Map<String, Phrase> values = new LinkedHashMap<>();
        for (int left = Integer.parseInt(fields.pop()); left > 0; left--) {
            values.put(fields.pop(), decode(fields.pop(), depth + 1));
        }
        Phrase phrase = template(fields, depth + 1);
        if (!values.isEmpty()) {
            phrase.placeholders()
                    .forEach(name -> values.putIfAbsent(name, Phrase.of("{" + name + "}")));
        }
        for (Map.Entry<String, Phrase> value : values.entrySet()) {
            phrase = phrase.with(value.getKey(), value.getValue());
        }
        return phrase;
    }

    private static Phrase template(Deque<String> fields, int depth) {
        return switch (fields.pop()) {
            case MESSAGE ->
                    Phrase.computed(
                            new Phrase.Message(new Catalogue.Key(fields.pop(), fields.pop())));
            case LINE ->
                    decode(fields.pop(), depth).line(Math.max(0, Integer.parseInt(fields.pop())));
            case JOINED -> {
                Phrase separator = decode(fields.pop(), depth);
                yield Phrase.join(
                        fields.stream().map(part -> decode(part, depth)).toList(), separator);
            }
            case TEXTS -> {
                String english = fields.pop();
                Map<String, String> texts = new LinkedHashMap<>();
                while (!fields.isEmpty()) {
                    texts.put(fields.pop(), fields.pop());
                }
                yield Phrase.computed(
                        language ->
                                language.isEnglish()
                                        ? english
                                        : texts.getOrDefault(language.toString(), english));
            }
            default -> throw new IllegalArgumentException("unknown kind of template");
        };
    }

    private static Deque<String> unpack(String code) {
        Deque<String> fields = new ArrayDeque<>();
        int start = MARK.length();
        while (start < code.length()) {
            int colon = code.indexOf(':', start);
            start = colon + 1 + Integer.parseInt(code.substring(start, colon));
            fields.add(code.substring(colon + 1, start));
        }
        return fields;
    }
}
