package dev.pharos.server.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.config.SyntaxProblem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UnsupportedEncodingException;
import java.util.Iterator;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Checks whether Spring Boot and Spring Cloud Alibaba can load a text as YAML, JSON, XML or
 * properties. It never loads external resources that the text refers to.
 */
public final class SyntaxCheck {

    private static final Pattern UNICODE_ESCAPE = Pattern.compile("u\\p{XDigit}{4}");

    /** Matches a comment line, or a line that contains only a continuation backslash. */
    private static final Pattern OUTSIDE_PROPERTY = Pattern.compile("[ \\t\\f]*+([#!]|\\\\\\z)");

    private SyntaxCheck() {}

    /**
     * Returns the first syntax error, if there is one. Only YAML, JSON, XML and properties are
     * checked, and a blank text is always accepted.
     */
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

    /**
     * Checks XML. Like Spring, it parses the UTF-8 bytes of the text, so a declared encoding must
     * be compatible with those bytes.
     */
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
            int line = Math.max(1, broken.getLineNumber());
            int column = Math.max(1, broken.getColumnNumber());
            return Optional.of(
                    new SyntaxProblem("XML", line, column, String.valueOf(broken.getMessage())));
        } catch (UnsupportedEncodingException unknown) {
            String reason = "the encoding " + unknown.getMessage() + " is unknown";
            return Optional.of(new SyntaxProblem("XML", 1, 1, reason));
        } catch (SAXException | IOException broken) {
            return Optional.of(new SyntaxProblem("XML", 1, 1, String.valueOf(broken.getMessage())));
        } catch (ParserConfigurationException impossible) {
            throw new IllegalStateException(
                    "the XML parser of this Java runtime does not support the required security"
                            + " features",
                    impossible);
        }
    }

    /**
     * Checks a properties text for invalid Unicode escapes outside of comments. This is the only
     * error that Spring rejects in properties.
     *
     * <p>As in Spring, a line that starts with a byte-order mark is never a comment, even if {@code
     * #} follows.
     */
    private static Optional<SyntaxProblem> properties(String text) {
        int number = 0;
        boolean continues = false; // whether this line continues the previous line
        for (Iterator<String> lines = text.lines().iterator(); lines.hasNext(); ) {
            String line = lines.next();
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
                    String reason =
                            "\\u needs four hexadecimal digits; for a literal backslash, write"
                                    + " \\\\";
                    return Optional.of(new SyntaxProblem("properties", number, at + 1, reason));
                }
            }
        }
        return Optional.empty();
    }
}
