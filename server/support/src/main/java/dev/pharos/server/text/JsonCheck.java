package dev.pharos.server.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import dev.pharos.core.config.SyntaxProblem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks JSON with the same parser as Spring Cloud Alibaba, which is Jackson with comments allowed.
 *
 * <p>The check differs from Spring Cloud Alibaba's property loader in two ways. It accepts a
 * top-level array, because Sentinel rules are arrays. It rejects text after the top-level value,
 * which that loader silently ignores.
 */
final class JsonCheck {

    private JsonCheck() {}

    static Optional<SyntaxProblem> check(String text) {
        JsonFactory factory =
                JsonFactory.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();
        try (JsonParser parser = factory.createParser(text)) {
            try {
                return check(parser);
            } catch (JsonProcessingException broken) {
                // Remove Jackson's advice for programmers, such as "enable feature X", from the
                // message.
                String reason =
                        broken.getOriginalMessage()
                                .replaceAll(
                                        "(?s) \\((for|start marker|not recog).*|: enable .*", "");
                return problem(location(broken, parser), reason);
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static Optional<SyntaxProblem> check(JsonParser parser) throws IOException {
        JsonToken first = parser.nextToken();
        if (first == null || !first.isStructStart()) {
            return problem(parser.currentLocation(), "expected an object or an array");
        }
        JsonLocation start = parser.currentTokenLocation();
        boolean hasValue = false;
        while (!parser.getParsingContext().inRoot()) {
            hasValue |= parser.nextToken().isScalarValue();
        }
        Optional<JsonLocation> rest = rest(parser);
        if (rest.isPresent()) {
            return problem(rest.get(), "unexpected text after the end of the JSON value");
        }
        return hasValue || first == JsonToken.START_ARRAY
                ? Optional.empty()
                : problem(
                        start,
                        "the JSON object contains no values, and Spring Cloud Alibaba"
                                + " cannot load such an object");
    }

    /**
     * Returns the position of any text after the top-level value, ignoring white space and
     * comments.
     */
    private static Optional<JsonLocation> rest(JsonParser parser) throws IOException {
        try {
            return Optional.ofNullable(parser.nextToken()).map(_ -> parser.currentTokenLocation());
        } catch (JsonProcessingException broken) {
            return Optional.of(location(broken, parser));
        }
    }

    private static JsonLocation location(JsonProcessingException broken, JsonParser parser) {
        return Objects.requireNonNullElse(broken.getLocation(), parser.currentLocation());
    }

    private static Optional<SyntaxProblem> problem(JsonLocation at, String reason) {
        return Optional.of(new SyntaxProblem("JSON", at.getLineNr(), at.getColumnNr(), reason));
    }
}
