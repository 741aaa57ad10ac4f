package dev.pharos.server.api.endpoint;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.TypeFactory;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.console.ClusterStatus;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.Messages;
import dev.pharos.server.service.Page;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives JSON schemas from the records of requests and responses, as {@link Messages} writes them.
 *
 * <p>A schema has the name of its record, unless {@code JsonTypeName} gives another name. Its
 * descriptions come from the Javadoc of the record.
 */
final class MessageSchemas {
    private static final Set<Class<?>> INTEGERS =
            Set.of(int.class, long.class, Integer.class, Long.class, Instant.class, Duration.class);
    private static final Set<Class<?>> TEXTS = Set.of(String.class, Phrase.class, Namespace.class);

    private final JsonMapper mapper = Messages.mapper();
    private final Javadocs javadocs = new Javadocs();
    private final Map<String, JavaType> types = new TreeMap<>();
    private final Map<String, JsonObject> schemas = new TreeMap<>();

    /** Returns the named schemas that the earlier calls have referred to. */
    Map<String, JsonObject> components() {
        return schemas;
    }

    /** Returns the description of a successful response. */
    JsonObject response(Endpoint.Answer answer) {
        TypeFactory factory = mapper.getTypeFactory();
        Class<?> type = answer.type();
        return switch (answer.form()) {
            case ONE -> enveloped(of(type));
            case ONE_OR_NULL -> enveloped(orNull(of(type)));
            case LIST -> enveloped(of(factory.constructParametricType(List.class, type)));
            case PAGE -> enveloped(of(factory.constructParametricType(Page.class, type)));
            case EVENTS ->
                    response(
                            "Events. The schema describes the data of one event.",
                            "text/event-stream",
                            of(type));
            case FILE -> response("A file", "application/octet-stream", type("string"));
        };
    }

    static JsonObject response(String description, String mediaType, JsonObject schema) {
        return object().with("description", description)
                .with("content", object().with(mediaType, object().with("schema", schema)));
    }

    private static JsonObject enveloped(JsonObject data) {
        JsonObject fields =
                object().with("code", type("integer"))
                        .with("message", type("string"))
                        .with("data", data)
                        .with("warning", type("string"));
        return response(
                "Success",
                "application/json",
                type("object")
                        .with("required", List.of("code", "message", "data"))
                        .with("properties", fields));
    }

    JsonObject of(Class<?> type) {
        return of(mapper.constructType(type));
    }

    private JsonObject of(JavaType type) {
        Class<?> raw = type.getRawClass();
        if (raw == ClusterStatus.Finding.class) {
            return of(WrittenByHand.Finding.class);
        }
        if (type.isCollectionLikeType()) {
            return type("array").with("items", of(type.getContentType()));
        }
        if (raw == EnumMap.class) {
            // In a message, such a map has an entry for each constant.
            List<String> keys = of(type.getKeyType()).texts("enum");
            Map<String, Object> fields = new LinkedHashMap<>();
            keys.forEach(key -> fields.put(key, of(type.getContentType())));
            return type("object").with("required", keys).with("properties", new JsonObject(fields));
        }
        if (type.isMapLikeType()) {
            return type("object").with("additionalProperties", of(type.getContentType()));
        }
        if (raw.isEnum()) {
            return type("string")
                    .with(
                            "enum",
                            Stream.of(raw.getEnumConstants())
                                    .map(one -> mapper.convertValue(one, String.class))
                                    .toList());
        }
        if (INTEGERS.contains(raw) || TEXTS.contains(raw)) {
            return type(TEXTS.contains(raw) ? "string" : "integer");
        }
        return switch (raw.getSimpleName().toLowerCase(Locale.ROOT)) {
            case "boolean" -> type("boolean");
            case "double", "float" -> type("number");
            default -> reference(type);
        };
    }

    private JsonObject reference(JavaType type) {
        String name = name(type);
        JavaType known = types.putIfAbsent(name, type);
        if (known == null) {
            schemas.put(name, described(definition(type), javadocs.of(type.getRawClass())));
        } else if (!known.equals(type)) {
            throw new IllegalStateException(known + " and " + type + " need different names");
        }
        return object().with("$ref", "#/components/schemas/" + name);
    }

    private String name(JavaType type) {
        JsonTypeName given = introspect(type).getClassInfo().getAnnotation(JsonTypeName.class);
        String own = given == null ? type.getRawClass().getSimpleName() : given.value();
        return type.containedTypeCount() == 0 ? own : name(type.containedType(0)) + own;
    }

    private JsonObject definition(JavaType type) {
        Class<?> raw = type.getRawClass();
        if (raw.isSealed()) {
            return object().with(
                            "anyOf",
                            Stream.of(raw.getPermittedSubclasses()).map(this::of).toList());
        }
        if (!raw.isRecord()) {
            throw new IllegalStateException(raw + " is part of a message, but is no record");
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        addFields(type, fields, required);
        return type("object").with("required", required).with("properties", new JsonObject(fields));
    }

    private void addFields(JavaType owner, Map<String, Object> fields, List<String> required) {
        for (BeanPropertyDefinition field : introspect(owner).findProperties()) {
            JavaType type = field.getAccessor().getType();
            boolean isOptional =
                    type.hasRawClass(Optional.class)
                            || field.getAccessor().hasAnnotation(JsonInclude.class);
            JavaType content = type.hasRawClass(Optional.class) ? type.getContentType() : type;
            List<String> needed = isOptional ? new ArrayList<>() : required;
            if (field.getAccessor().hasAnnotation(JsonUnwrapped.class)) {
                addFields(content, fields, needed);
                continue;
            }
            boolean isNullable =
                    field.getAccessor().getMember() instanceof Method accessor
                            && accessor.getAnnotatedReturnType()
                                    .isAnnotationPresent(Nullable.class);
            JsonObject schema = isNullable && !isOptional ? orNull(of(content)) : of(content);
            fields.put(
                    field.getName(),
                    described(schema, javadocs.of(owner.getRawClass(), field.getInternalName())));
            needed.add(field.getName());
            if (content.hasRawClass(Phrase.class)) {
                fields.put(field.getName() + "Zh", schema);
                needed.add(field.getName() + "Zh");
            }
        }
    }

    private BeanDescription introspect(JavaType type) {
        return mapper.getSerializationConfig().introspect(type);
    }

    private static JsonObject described(JsonObject schema, Optional<String> description) {
        return description.map(text -> schema.with("description", text)).orElse(schema);
    }

    private static JsonObject orNull(JsonObject schema) {
        return object().with("anyOf", List.of(schema, type("null")));
    }

    private static JsonObject type(String name) {
        return object().with("type", name);
    }

    private static JsonObject object() {
        return new JsonObject(new LinkedHashMap<>());
    }
}
