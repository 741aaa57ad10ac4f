package dev.pharos.core.config;

import dev.pharos.core.model.Phrase;
import java.util.List;

/**
 * The reasons for syntax errors that have a translation. A change request stores only the English
 * reason, so the translation is found by comparing that reason with these templates.
 */
final class SyntaxReasons {
    static final List<Phrase> ALL =
            List.of(
                    // The reasons that Pharos writes itself.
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
                                    + " load such an object"),
                    // The most common reasons of SnakeYAML.
                    new Phrase("mapping values are not allowed here"),
                    new Phrase("sequence entries are not allowed here"),
                    new Phrase("could not find expected ':'"),
                    new Phrase("found unexpected end of stream"),
                    new Phrase("expected <block end>, but found …"),
                    new Phrase("expected ',' or ']', but got …"),
                    new Phrase("expected ',' or '}', but got …"),
                    new Phrase("expected the node content, but found …"),
                    new Phrase("found character {character} that cannot start any token. …"),
                    new Phrase("found unknown escape character {character}"),
                    // The most common reasons of Jackson.
                    new Phrase(
                            "Unexpected character ({character} (code {code})): was expecting"
                                    + " double-quote to start field name"),
                    new Phrase(
                            "Unexpected character ({character} (code {code})): was expecting comma"
                                    + " to separate Object entries"),
                    new Phrase(
                            "Unexpected character ({character} (code {code})): was expecting comma"
                                    + " to separate Array entries"),
                    new Phrase(
                            "Unexpected character ({character} (code {code})): was expecting a"
                                    + " colon to separate field name and value"),
                    new Phrase("Unexpected character ({character} (code {code})): expected a …"),
                    new Phrase("Unexpected close marker {found}: expected {expected}"),
                    new Phrase("Unexpected end-of-input…"),
                    new Phrase("Unrecognized token {token}: was expecting …"),
                    // The most common reasons of the XML parser.
                    new Phrase(
                            "The element type \"{name}\" must be terminated by the matching end-tag"
                                    + " \"{tag}\"."),
                    new Phrase(
                            "XML document structures must start and end within the same entity."),
                    new Phrase("Premature end of file."),
                    new Phrase("Content is not allowed in prolog."),
                    new Phrase("Content is not allowed in trailing section."),
                    new Phrase(
                            "The markup in the document following the root element must be"
                                    + " well-formed."),
                    new Phrase(
                            "The reference to entity \"{name}\" must end with the ';' delimiter."),
                    new Phrase(
                            "The entity name must immediately follow the '&' in the entity"
                                    + " reference."));

    private SyntaxReasons() {}
}
