package dev.pharos.server.api.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a JSON document in UTF-8. Fields appear in the order of the calls.
 *
 * <p>The methods for strings, numbers and flags have their own try-catch blocks instead of passing
 * a lambda to {@link #then}. With lambdas, writing a long instance list takes 50% longer until the
 * JIT has compiled the code.
 */
public final class JsonWriter {
    private static final JsonFactory FACTORY = new JsonFactory();

    private final JsonGenerator json;

    private JsonWriter(JsonGenerator json) {
        this.json = json;
    }

    /** Encodes a JSON object. */
    public static byte[] object(Consumer<JsonWriter> members) {
        return write(writer -> writer.element(members));
    }

    /**
     * Encodes a JSON object. {@code aboutBytes} is the expected length, which is used to size the
     * buffer.
     */
    public static byte[] object(int aboutBytes, Consumer<JsonWriter> members) {
        return write(aboutBytes, writer -> writer.element(members));
    }

    /**
     * Writes a JSON object to a stream. Write errors may also be thrown as {@link
     * UncheckedIOException}.
     */
    public static void object(OutputStream out, Consumer<JsonWriter> members) throws IOException {
        try (JsonGenerator json = FACTORY.createGenerator(out)) {
            new JsonWriter(json).element(members);
        }
    }

    /** Encodes a JSON array. */
    public static <T> byte[] array(Iterable<T> elements, BiConsumer<JsonWriter, T> element) {
        return write(writer -> writer.elements(elements, element));
    }

    /** Returns a JSON object as a string. */
    public static String string(Consumer<JsonWriter> members) {
        return text(writer -> writer.element(members));
    }

    /** Returns the JSON that {@code content} writes, as a string. */
    static String text(Consumer<JsonWriter> content) {
        return new String(write(content), StandardCharsets.UTF_8);
    }

    private static byte[] write(Consumer<JsonWriter> content) {
        return write(0, content);
    }

    private static byte[] write(int aboutBytes, Consumer<JsonWriter> content) {
        var bytes = new Output(aboutBytes + aboutBytes / 8);
        try (JsonGenerator json = FACTORY.createGenerator(bytes)) {
            content.accept(new JsonWriter(json));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.bytes();
    }

    private interface Step {
        void run() throws IOException;
    }

    /**
     * Avoids a copy if the buffer is exactly full. That is the case for a short document, which the
     * generator writes in one piece.
     */
    private static final class Output extends ByteArrayOutputStream {
        Output(int size) {
            super(size);
        }

        byte[] bytes() {
            return count == buf.length ? buf : toByteArray();
        }
    }

    private JsonWriter then(Step step) {
        try {
            step.run();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return this;
    }

    /** Writes a string field. Writes nothing if the value is null. */
    public JsonWriter text(String name, @Nullable String value) {
        if (value != null) {
            try {
                json.writeStringField(name, value);
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
        }
        return this;
    }

    /** Writes a string field. Writes a JSON null if the value is null. */
    public JsonWriter textOrNull(String name, @Nullable String value) {
        return value == null ? nullMember(name) : text(name, value);
    }

    /** Writes a string field. Writes a JSON null if the value is absent. */
    public JsonWriter textOrNull(String name, Optional<String> value) {
        return textOrNull(name, value.orElse(null));
    }

    /** Writes a field that is null. */
    public JsonWriter nullMember(String name) {
        return then(() -> json.writeNullField(name));
    }

    public JsonWriter number(String name, long value) {
        try {
            json.writeNumberField(name, value);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return this;
    }

    public JsonWriter number(String name, double value) {
        try {
            json.writeNumberField(name, value);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return this;
    }

    public JsonWriter number(String name, float value) {
        try {
            json.writeNumberField(name, value);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return this;
    }

    public JsonWriter flag(String name, boolean value) {
        try {
            json.writeBooleanField(name, value);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return this;
    }

    public JsonWriter object(String name, Consumer<JsonWriter> members) {
        return then(() -> json.writeFieldName(name)).element(members);
    }

    public JsonWriter texts(String name, Map<String, String> members) {
        return object(name, _ -> members.forEach(this::text));
    }

    public JsonWriter texts(String name, Iterable<String> elements) {
        return array(name, elements, JsonWriter::element);
    }

    public <T> JsonWriter array(
            String name, Iterable<T> elements, BiConsumer<JsonWriter, T> element) {
        return then(() -> json.writeFieldName(name)).elements(elements, element);
    }

    /** Writes a field whose value is already encoded as JSON. */
    public JsonWriter raw(String name, byte[] encoded) {
        return then(
                () -> {
                    json.writeFieldName(name);
                    json.writeRawValue(new String(encoded, StandardCharsets.UTF_8));
                });
    }

    /** Writes a string as an element of an array. */
    public JsonWriter element(String value) {
        return then(() -> json.writeString(value));
    }

    /** Writes an object as an element of an array. */
    public JsonWriter element(Consumer<JsonWriter> members) {
        then(json::writeStartObject);
        members.accept(this);
        return then(json::writeEndObject);
    }

    private <T> JsonWriter elements(Iterable<T> elements, BiConsumer<JsonWriter, T> element) {
        then(json::writeStartArray);
        elements.forEach(one -> element.accept(this, one));
        return then(json::writeEndArray);
    }

    /** Writes a field whose value is a record, or a list of records. See {@link Messages}. */
    public JsonWriter message(String name, Object value) {
        return then(() -> json.writeFieldName(name))
                .then(() -> Messages.mapper().writeValue(json, value));
    }

    /** Writes all fields of a record. See {@link Messages}. */
    public JsonWriter members(Record message) {
        return then(() -> members(Json.parse(Messages.mapper().writeValueAsBytes(message))));
    }

    /** Writes all fields of a parsed object. */
    public JsonWriter members(JsonObject object) {
        object.members()
                .forEach(
                        (name, value) -> {
                            then(() -> json.writeFieldName(name));
                            tree(value);
                        });
        return this;
    }

    /** Writes any value that {@link Json} has parsed. */
    void tree(@Nullable Object value) {
        switch (value) {
            case null -> then(json::writeNull);
            case JsonObject object -> element(json -> json.members(object));
            case List<?> list -> elements(list, JsonWriter::tree);
            case Boolean flag -> then(() -> json.writeBoolean(flag));
            case Json.NumberLiteral number -> then(() -> json.writeNumber(number.text()));
            case Integer number -> then(() -> json.writeNumber(number));
            default -> element(value.toString());
        }
    }

    /**
     * Writes an array of objects. The function {@code members} writes the fields of each object.
     */
    public <T> JsonWriter objects(
            String name, Iterable<T> items, BiConsumer<JsonWriter, T> members) {
        return array(name, items, (array, item) -> array.element(one -> members.accept(one, item)));
    }

    /**
     * Encodes an array of objects. The function {@code members} writes the fields of each object.
     */
    public static <T> byte[] objects(Iterable<T> items, BiConsumer<JsonWriter, T> members) {
        return array(items, (array, item) -> array.element(one -> members.accept(one, item)));
    }

    /**
     * Writes the English text as {@code name}, and each translation in a field such as {@code
     * nameZh}.
     */
    public JsonWriter phrase(String name, Phrase value) {
        text(name, value.english());
        Language.translations().forEach(one -> text(one.field(name), one.text(value)));
        return this;
    }

    /** Writes one list for each language, with the same names as {@link #phrase}. */
    public JsonWriter phrases(String name, List<Phrase> values) {
        texts(name, values.stream().map(Phrase::english).toList());
        Language.translations()
                .forEach(one -> texts(one.field(name), values.stream().map(one::text).toList()));
        return this;
    }

    /** Writes a text for a route of Nacos, which has the Chinese text only on request. */
    public JsonWriter phrase(String name, Phrase value, boolean withChinese) {
        return withChinese ? phrase(name, value) : text(name, value.english());
    }
}
