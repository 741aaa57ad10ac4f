package dev.pharos.server.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.config.SyntaxProblem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UnsupportedEncodingException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Predicts whether Spring Boot and Spring Cloud Alibaba can load a text as YAML, JSON, XML or
 * properties. It loads nothing that the text refers to.
 */
public final class SyntaxCheck {

    /** Types of contents that are checked. */
    public static final List<String> TYPES = List.of("yaml", "json", "xml", "properties");

    private static final Pattern UNICODE_ESCAPE = Pattern.compile("u\\p{XDigit}{4}");

    /** A comment, or a line that has nothing but the backslash that joins it to the next line. */
    private static final Pattern OUTSIDE_PROPERTY = Pattern.compile("[ \\t\\f]*+([#!]|\\\\\\z)");

    private SyntaxCheck() {}

    /** Returns the first problem; empty also for a blank text, and for other types. */
    public static Optional<SyntaxProblem> check(String type, String content) {
        String text = TextEncoding.withoutMark(content);
        if (text.isBlank()) {
            return Optional.empty();
        }
        return switch (type) {
            case "yaml" -> YamlCheck.check(text);
            case "json" -> JsonCheck.check(text);
            case "xml" -> xml(text);
            case "properties" -> properties(content);
            default -> Optional.empty();
        };
    }

    /** Parses the bytes in UTF-8 as Spring does, so the declared encoding must fit them. */
    private static Optional<SyntaxProblem> xml(String text) {
        try {
            SAXParserFactory factory = SAXParserFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature(
                    "http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
            factory.setFeature("http://xml.org/sax/features/external-general-entities", false);
            factory.setFeature("http://xml.org/sax/features/external-parameter-entities", false);
            factory.newSAXParser()
                    .parse(new ByteArrayInputStream(text.getBytes(UTF_8)), new DefaultHandler());
            return Optional.empty();
        } catch (SAXParseException broken) {
            return Optional.of(
                    new SyntaxProblem(
                            "XML",
                            Math.max(1, broken.getLineNumber()),
                            Math.max(1, broken.getColumnNumber()),
                            String.valueOf(broken.getMessage())));
        } catch (UnsupportedEncodingException unknown) {
            return Optional.of(
                    new SyntaxProblem(
                            "XML", 1, 1, "the encoding " + unknown.getMessage() + " is unknown"));
        } catch (SAXException | IOException broken) {
            return Optional.of(new SyntaxProblem("XML", 1, 1, String.valueOf(broken.getMessage())));
        } catch (ParserConfigurationException impossible) {
            throw new IllegalStateException("the parser of the JDK has these features", impossible);
        }
    }

    /**
     * Finds a broken escape outside of comments, which is all that Spring refuses. Spring takes a
     * byte order mark for the start of a key, so no comment can follow it.
     */
    private static Optional<SyntaxProblem> properties(String text) {
        int number = 0;
        boolean continues = false; // whether an earlier line has begun this property
        for (String line : text.lines().toList()) {
            number++;
            if (!continues && OUTSIDE_PROPERTY.matcher(line).lookingAt()) {
                continue;
            }
            continues = false;
            for (int at = line.indexOf('\\'); at >= 0; at = line.indexOf('\\', at + 2)) {
                continues = at == line.length() - 1;
                if (line.startsWith("u", at + 1)
                        && !UNICODE_ESCAPE
                                .matcher(line)
                                .region(at + 1, line.length())
                                .lookingAt()) {
                    return Optional.of(
                            new SyntaxProblem(
                                    "properties",
                                    number,
                                    at + 1,
                                    "\\u needs four hexadecimal digits; a backslash is"
                                            + " written \\\\"));
                }
            }
        }
        return Optional.empty();
    }
}
