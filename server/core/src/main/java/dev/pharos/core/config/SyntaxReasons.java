package dev.pharos.core.config;

import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Pharos' own reasons for syntax errors. A change request stores only the English reason, so the
 * translation is found by comparing that reason with these templates.
 */
final class SyntaxReasons {
    private static final List<Phrase> ALL =
            List.of(
                    new Phrase("details are hidden because the content is secret"),
                    new Phrase("the encoding {name} is unknown"),
                    new Phrase(
                            "\\u needs four hexadecimal digits; for a literal backslash, write"
                                    + " \\\\"),
                    new Phrase(
                            "the text is too long for the syntax check: it has more than {max}"
                                    + " characters"),
                    new Phrase(
                            "this line is too long for the syntax check: it has more than {max}"
                                    + " characters"),
                    new Phrase("the key {key} appears twice"),
                    new Phrase("a tab is not allowed here; use spaces"),
                    new Phrase("the character {code} is not allowed"),
                    new Phrase("the YAML has more than {max} levels of nesting"),
                    new Phrase(
                            "no anchor is named {name}; YAML reads a value that starts with * as a"
                                    + " reference to an anchor. If you mean plain text, put the"
                                    + " value in quotes"),
                    new Phrase("the anchor {name} contains itself"),
                    new Phrase("the aliases expand to more than {max} values"),
                    new Phrase("the value is not a valid {type}; put it in quotes"),
                    new Phrase(
                            "YAML 1.1 reads this key as a number, a boolean or another non-text"
                                    + " value, so Spring cannot load it; put the key in quotes"),
                    new Phrase("expected an object or an array"),
                    new Phrase("unexpected text after the end of the JSON value"),
                    new Phrase(
                            "the JSON object contains no values, and Spring Cloud Alibaba cannot"
                                    + " load such an object"));

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{[a-z]+}");

    private SyntaxReasons() {}

    /** Translates a reason of Pharos, and quotes the reason of a parser. */
    static Phrase phraseOf(String reason) {
        for (Phrase template : ALL) {
            Matcher values = patternOf(template).matcher(reason);
            if (values.matches()) {
                Phrase filled = template;
                for (int i = 0; i < values.groupCount(); i++) {
                    filled = filled.with(template.placeholders().get(i), values.group(i + 1));
                }
                return filled;
            }
        }
        return ForeignText.of(reason);
    }

    private static Pattern patternOf(Phrase template) {
        return Pattern.compile(
                Arrays.stream(PLACEHOLDER.split(template.english(), -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining("(.*)")),
                Pattern.DOTALL);
    }
}
