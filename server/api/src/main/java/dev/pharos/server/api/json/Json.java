package dev.pharos.server.api.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.text.JsonSize;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Parses JSON into a tree. All errors are thrown as {@link InvalidJsonException}.
 *
 * <p>If several fields have the same name, the last field wins. As in Nacos, text after the first
 * value is ignored, except by {@link #parseWhole}.
 *
 * <p>A document may have at most {@value #DEPTH_MAX} levels and {@value #NODES_MAX} values. This
 * class does not limit the length of the text; the caller must do that.
 */
public final class Json {
    private static final int DEPTH_MAX = 64;
    private static final int NODES_MAX = JsonSize.VALUES_MAX;
    static final JsonFactory FACTORY =
            JsonFactory.builder()
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxNestingDepth(DEPTH_MAX)
                                    .maxStringLength(Integer.MAX_VALUE)
                                    .build())
                    .build();

    private static final JsonFactory LENIENT =
            FACTORY.rebuild().enable(JsonReadFeature.ALLOW_SINGLE_QUOTES).build();

    /**
     * A JSON number, kept as text. Keeping the text loses no precision, and avoids the cost of
     * converting a number with a huge exponent.
     */
    public record NumberLiteral(String text) {
        @Override
        public String toString() {
            return text;
        }
    }

    private final JsonParser parser;
    private int nodes;

    private Json(JsonParser parser) {
        this.parser = parser;
    }

    /** Parses an object. Fails if any text follows the object. */
    public static JsonObject parseWhole(byte[] json) {
        return object(tree(() -> FACTORY.createParser(json), true));
    }

    public static JsonObject parse(byte[] json) {
        return object(tree(() -> FACTORY.createParser(json)));
    }

    public static JsonObject parse(String json) {
        return object(tree(() -> FACTORY.createParser(json)));
    }

    /** Parses an object whose strings may use single quotes, as Nacos 1.x allows. */
    static JsonObject parseLoosely(String json) {
        return object(tree(() -> LENIENT.createParser(json)));
    }

    /** Parses an array of objects. Fails if an element is not an object. */
    public static List<JsonObject> parseObjects(String json) {
        if (tree(() -> FACTORY.createParser(json)) instanceof List<?> list) {
            List<JsonObject> objects = new ArrayList<>(list.size());
            list.forEach(member -> objects.add(object(member)));
            return objects;
        }
        throw new InvalidJsonException(new Phrase("the JSON value must be an array"));
    }

    /**
     * Parses the value of a parameter as a JSON object. Fails with {@code Invalid} and the name of
     * the parameter if the value is not an object.
     */
    public static JsonObject parameter(String name, String text) {
        return read(name, text, new Phrase("a JSON object: "), Json::parse);
    }

    /**
     * Parses a stored JSON object and passes it to the reader. The result is empty if the text is
     * not an object, or if a field has the wrong type.
     */
    public static <T> Optional<T> read(String text, Function<JsonObject, T> reader) {
        try {
            return Optional.of(reader.apply(parse(text)));
        } catch (InvalidJsonException _) {
            return Optional.empty();
        }
    }

    /** Parses a stored JSON object. The result is empty for any other text. */
    public static Optional<JsonObject> read(String text) {
        return read(text, json -> json);
    }

    /**
     * Parses the value of a parameter as an array of objects. Fails with {@code Invalid} and the
     * name of the parameter if the value is not such an array.
     */
    public static List<JsonObject> listParameter(String name, String text) {
        return read(name, text, new Phrase("a list of JSON objects: "), Json::parseObjects);
    }

    private static <T> T read(
            String name, String text, Phrase expected, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (InvalidJsonException broken) {
            throw FaultException.invalid(name, text, expected.plus(Phrase.messageOf(broken)));
        }
    }

    private interface Source {
        JsonParser open() throws IOException;
    }

    private static JsonObject object(@Nullable Object tree) {
        if (tree instanceof JsonObject object) {
            return object;
        }
        throw new InvalidJsonException(new Phrase("the JSON value must be an object"));
    }

    private static @Nullable Object tree(Source source) {
        return tree(source, false);
    }

    private static @Nullable Object tree(Source source, boolean isAll) {
        try (JsonParser parser = source.open()) {
            if (parser.nextToken() == null) {
                throw new InvalidJsonException(new Phrase("the JSON text is empty"));
            }
            Object value = new Json(parser).value();
            if (isAll && parser.nextToken() != null) {
                throw new InvalidJsonException(
                        new Phrase("there is extra text after the JSON object"));
            }
            return value;
        } catch (StreamConstraintsException tooMuch) {
            throw new InvalidJsonException(
                    new Phrase(
                            "the JSON is nested too deeply, or has a name or number that is too"
                                    + " long"));
        } catch (JsonProcessingException broken) {
            throw new InvalidJsonException(
                    new Phrase("invalid JSON at line {line}, column {column}")
                            .with("line", broken.getLocation().getLineNr())
                            .with("column", broken.getLocation().getColumnNr()));
        } catch (java.io.CharConversionException | IllegalArgumentException broken) {
            throw new InvalidJsonException(new Phrase("the JSON is not in UTF-8"));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private @Nullable Object value() throws IOException {
        if (++nodes > NODES_MAX) {
            throw new InvalidJsonException(
                    new Phrase("the JSON has more than {limit} values").with("limit", NODES_MAX));
        }
        return switch (parser.currentToken()) {
            case START_OBJECT -> members();
            case START_ARRAY -> elements();
            case VALUE_STRING -> requireCharacters(parser.getText());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new NumberLiteral(parser.getText());
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            default -> null;
        };
    }

    private JsonObject members() throws IOException {
        if (parser.nextToken() == JsonToken.END_OBJECT) {
            return JsonObject.EMPTY;
        }
        Map<String, @Nullable Object> members = new FewMembers();
        do {
            String name = requireCharacters(parser.currentName());
            parser.nextToken();
            if (members.size() == FewMembers.SIZE_MAX && members instanceof FewMembers) {
                members = new LinkedHashMap<>(members);
            }
            members.put(name, value());
        } while (parser.nextToken() != JsonToken.END_OBJECT);
        return new JsonObject(members);
    }

    /**
     * Refuses text that contains half of a surrogate pair. Such text cannot be encoded as UTF-8, so
     * it would be changed silently when it is stored.
     */
    private static String requireCharacters(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                if (!Character.isSupplementaryCodePoint(text.codePointAt(i))) {
                    throw new InvalidJsonException(
                            new Phrase(
                                    "the JSON contains an incomplete character (a lone"
                                            + " surrogate)"));
                }
                i++;
            }
        }
        return text;
    }

    private List<@Nullable Object> elements() throws IOException {
        List<@Nullable Object> elements = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            elements.add(value());
        }
        return elements;
    }
}
