package dev.pharos.server.api.json;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.MutableConfigOverride;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Language;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Binds the records of requests and responses to JSON. Each component of a record is one field.
 *
 * <ul>
 *   <li>An empty {@code Optional} is left out, and a null is written as null.
 *   <li>A {@link Phrase} is one field for each language, such as {@code reason} and {@code
 *       reasonZh}.
 *   <li>An {@code Instant} and a {@code Duration} are milliseconds.
 *   <li>Reading ignores unknown fields, and takes a missing text, list or map as empty. So the
 *       command line works with older nodes. An unknown enum value fails, unless the enum has a
 *       default.
 * </ul>
 *
 * <p>The first use loads Jackson, which is too slow for an event loop and for the start of a node.
 */
public final class Messages {

    private static final JsonMapper MAPPER =
            JsonMapper.builder(Json.FACTORY.copy())
                    .addModules(new Jdk8Module(), values(), CoreNames.module())
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
                    .disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
                    .visibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
                    .withConfigOverride(
                            Optional.class,
                            one ->
                                    one.setInclude(
                                            JsonInclude.Value.construct(Include.NON_ABSENT, null)))
                    .withConfigOverride(String.class, Messages::emptyIfMissing)
                    .withConfigOverride(Phrase.class, Messages::emptyIfMissing)
                    .withConfigOverride(List.class, Messages::emptyIfMissing)
                    .withConfigOverride(Map.class, Messages::emptyIfMissing)
                    .build();

    private Messages() {}

    /** Returns the mapper, from which the OpenAPI document takes the names of the fields. */
    public static JsonMapper mapper() {
        return MAPPER;
    }

    /** Reads a record. Fails with {@link InvalidJsonException} if a field has the wrong type. */
    static <T> T read(JsonObject object, Class<T> type) {
        try {
            JsonNode tree = MAPPER.readTree(object.json());
            pairTranslations(tree);
            return MAPPER.treeToValue(tree, type);
        } catch (JsonProcessingException e) {
            throw new InvalidJsonException(
                    new Phrase("the JSON has an unexpected form: {reason}")
                            .with("reason", ForeignText.of(e.getOriginalMessage())));
        }
    }

    /** Attaches the translations to their English field, because a deserializer sees one field. */
    private static void pairTranslations(JsonNode node) {
        node.forEach(Messages::pairTranslations);
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            JsonNode english = field.getValue();
            ObjectNode texts = MAPPER.createObjectNode();
            for (Language language : Language.translations()) {
                JsonNode text = node.path(language.field(field.getKey()));
                if (english.isTextual() && text.isTextual()) {
                    texts.set(language.toString(), text);
                    field.setValue(MAPPER.createArrayNode().add(english).add(texts));
                }
            }
        }
    }

    private static String english(JsonNode text) {
        return text.path(0).asText(text.asText());
    }

    private static void emptyIfMissing(MutableConfigOverride type) {
        type.setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY));
    }

    private static SimpleModule values() {
        SimpleModule module = new SimpleModule("values");
        bind(
                module,
                Namespace.class,
                (out, one) -> out.writeString(one.id()),
                in -> Namespace.ofId(in.asText()));
        bind(
                module,
                Instant.class,
                (out, one) -> out.writeNumber(one.toEpochMilli()),
                in -> Instant.ofEpochMilli(in.asLong()));
        bind(
                module,
                Duration.class,
                (out, one) -> out.writeNumber(one.toMillis()),
                in -> Duration.ofMillis(in.asLong()));
        bind(
                module,
                Phrase.class,
                Messages::write,
                in ->
                        Phrase.computed(
                                language ->
                                        in.path(1).path(language.toString()).asText(english(in))));
        bind(module, String.class, JsonGenerator::writeString, Messages::english);
        return module;
    }

    private static void write(JsonGenerator out, Phrase phrase) throws IOException {
        String field = out.getOutputContext().getCurrentName();
        out.writeString(phrase.english());
        for (Language language : Language.translations()) {
            out.writeStringField(language.field(field), language.text(phrase));
        }
    }

    private interface Writer<T> {
        void write(JsonGenerator out, T value) throws IOException;
    }

    private static <T> void bind(
            SimpleModule module, Class<T> type, Writer<T> writer, Function<JsonNode, T> reader) {
        module.addSerializer(
                type,
                new JsonSerializer<>() {
                    @Override
                    public void serialize(T value, JsonGenerator out, SerializerProvider unused)
                            throws IOException {
                        writer.write(out, value);
                    }
                });
        module.addDeserializer(
                type,
                new JsonDeserializer<>() {
                    @Override
                    public T deserialize(JsonParser in, DeserializationContext context)
                            throws IOException {
                        return reader.apply(context.readTree(in));
                    }

                    @Override
                    public T getEmptyValue(DeserializationContext unused) {
                        return reader.apply(MissingNode.getInstance());
                    }
                });
    }
}
