package dev.pharos.server.api.endpoint;

import dev.pharos.server.api.endpoint.FieldSpec.Place;
import dev.pharos.server.api.endpoint.Operation.Variant;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes an OpenAPI 3.1 document for a list of operations. */
public final class OpenApi {
    private static final String DESCRIPTION =
            "You can send parameters in the query or in a form body. The field x-access says who"
                    + " may call an operation when logins are required.";

    private final MessageSchemas messages = new MessageSchemas();

    private OpenApi() {}

    /**
     * Returns the document as JSON.
     *
     * @param context the context path, which comes before every path
     */
    public static byte[] document(List<Operation> operations, String context, String version) {
        return new OpenApi().toJson(operations, context, version);
    }

    private byte[] toJson(List<Operation> operations, String context, String version) {
        Map<String, List<Operation>> paths = new TreeMap<>();
        operations.forEach(
                one -> paths.computeIfAbsent(path(one), _ -> new ArrayList<>()).add(one));
        String head =
                """
                {"openapi": "3.1.0",
                 "security": [{"bearer": []}, {"accessToken": []}, {}]}
                """;
        String security =
                """
                {"securitySchemes": {
                   "bearer": {"type": "http", "scheme": "bearer"},
                   "accessToken": {"type": "apiKey", "in": "query", "name": "accessToken"}}}
                """;

        return JsonWriter.object(
                json -> {
                    json.members(Json.parse(head));
                    json.object(
                            "info",
                            info ->
                                    info.text("title", "Pharos")
                                            .text("version", version)
                                            .text("description", DESCRIPTION));
                    json.objects(
                            "servers",
                            List.of(context.isEmpty() ? "/" : context),
                            (server, url) -> server.text("url", url));
                    json.object("paths", all -> paths.forEach((path, at) -> item(all, path, at)));
                    Map<String, Object> named = new TreeMap<>(messages.components());
                    json.object(
                            "components",
                            all ->
                                    all.members(
                                            Json.parse(security)
                                                    .with("schemas", new JsonObject(named))));
                });
    }

    /**
     * Returns the path of an operation in OpenAPI's notation. A wildcard at the end is replaced by
     * the name of the path parameter in braces.
     */
    public static String path(Operation operation) {
        return operation.variants().getLast().fields().stream()
                .filter(field -> field.place() == Place.PATH)
                .map(field -> operation.path().replaceFirst("[*]+$", "{" + field.name() + "}"))
                .findFirst()
                .orElse(operation.path());
    }

    private void item(JsonWriter paths, String path, List<Operation> operations) {
        paths.object(
                path,
                item -> {
                    for (Operation one : operations) {
                        item.object(
                                one.method().toLowerCase(Locale.ROOT), json -> write(json, one));
                    }
                });
    }

    private void write(JsonWriter json, Operation operation) {
        List<Variant> variants = operation.variants();
        json.texts("tags", List.of(operation.subject()))
                .text("summary", variants.getLast().endpoint().summary())
                .text("x-access", variants.getLast().access().name())
                .text("x-mode", variants.getLast().endpoint().mode().name());
        if (variants.size() > 1) {
            json.text(
                    "description",
                    variants.subList(0, variants.size() - 1).stream()
                            .map(one -> "With " + condition(one) + ": " + one.endpoint().summary())
                            .collect(Collectors.joining(". ", "", ".")));
        }
        Map<String, FieldSpec> outside = new LinkedHashMap<>();
        Map<String, Map<String, FieldSpec>> bodies = new LinkedHashMap<>();
        for (Variant variant : variants.reversed()) {
            variant.condition().forEach(field -> outside.putIfAbsent(field.name(), field));
            for (FieldSpec field : variant.fields()) {
                List<String> types = bodyTypes(operation, variant, field);
                if (types.isEmpty()) {
                    outside.putIfAbsent(field.name(), field);
                }
                for (String type : types) {
                    bodies.computeIfAbsent(type, _ -> new LinkedHashMap<>())
                            .putIfAbsent(field.name(), field);
                }
            }
        }
        json.objects(
                "parameters",
                outside.values(),
                (one, field) -> parameter(one, field, isRequired(operation, field)));
        if (!bodies.isEmpty()) {
            json.object(
                    "requestBody",
                    body -> body.object("content", all -> content(all, operation, bodies)));
        }
        Optional<JsonObject> responses =
                variants.getLast().endpoint().answer().map(this::responses);
        json.object(
                "responses",
                all -> responses.ifPresentOrElse(all::members, () -> responsesWithoutSchemas(all)));
    }

    private JsonObject responses(Endpoint.Answer answer) {
        JsonObject error = messages.of(WrittenByHand.Failure.class);
        return Json.parse("{}")
                .with("200", messages.response(answer))
                .with(
                        "default",
                        MessageSchemas.response(
                                "An error, with its reason", "application/json", error));
    }

    private static void responsesWithoutSchemas(JsonWriter json) {
        json.object("200", one -> one.text("description", "Success"))
                .object("default", one -> one.text("description", "An error, with its reason"));
    }

    /** Returns the condition that selects an endpoint, such as {@code beta=true}. */
    public static String condition(Variant variant) {
        return variant.condition().stream()
                .map(OpenApi::condition)
                .collect(Collectors.joining(" or "));
    }

    private static String condition(FieldSpec field) {
        List<String> values = field.values();
        return field.name() + "=" + (values.isEmpty() ? "true" : String.join(" or ", values));
    }

    /**
     * Returns the content types of the request bodies in which a client may send this field. The
     * list is empty if the field is never sent in a body.
     */
    private static List<String> bodyTypes(Operation operation, Variant variant, FieldSpec field) {
        String form = "application/x-www-form-urlencoded";
        boolean hasForm =
                !List.of("GET", "DELETE").contains(operation.method())
                        && variant.fields().stream()
                                .noneMatch(
                                        one ->
                                                one.place() == Place.FILE
                                                        || one.place() == Place.BODY);
        return switch (field.place()) {
            case PARAMETER -> hasForm ? List.of(form) : List.of();
            case PARAMETER_OR_JSON -> List.of(form, "application/json");
            case HEADER, PATH -> List.of();
            case FILE -> List.of("multipart/form-data");
            case BODY -> List.of("application/json");
        };
    }

    private static boolean isRequired(Operation operation, FieldSpec field) {
        Predicate<FieldSpec> requires = one -> one.isRequired() && one.name().equals(field.name());
        return operation.variants().stream()
                .allMatch(one -> one.fields().stream().anyMatch(requires));
    }

    private static void parameter(JsonWriter json, FieldSpec field, boolean isRequired) {
        String place =
                switch (field.place()) {
                    case HEADER -> "header";
                    case PATH -> "path";
                    case PARAMETER, PARAMETER_OR_JSON, FILE, BODY -> "query";
                };
        json.text("name", field.name()).text("in", place);
        // OpenAPI does not allow an optional path parameter.
        if (isRequired || field.place() == Place.PATH) {
            json.flag("required", true);
        }
        json.object("schema", schema -> schema(schema, field));
    }

    private void content(
            JsonWriter json, Operation operation, Map<String, Map<String, FieldSpec>> bodies) {
        bodies.forEach(
                (type, fields) ->
                        json.object(
                                type,
                                media ->
                                        media.object(
                                                "schema", one -> body(one, operation, fields))));
    }

    private void body(JsonWriter json, Operation operation, Map<String, FieldSpec> fields) {
        FieldSpec first = fields.values().iterator().next();
        Optional<JsonObject> declared =
                operation.variants().getLast().endpoint().body().map(messages::of);
        if (first.place() != Place.BODY) {
            Stream<FieldSpec> required = fields.values().stream().filter(FieldSpec::isRequired);
            json.text("type", "object")
                    .texts("required", required.map(FieldSpec::name).toList())
                    .object("properties", all -> properties(all, fields));
        } else if (declared.isPresent()) {
            json.members(declared.get());
        } else if (first.type().equals("array")) {
            json.text("type", "array").object("items", item -> members(item, first.values()));
        } else {
            members(json, first.values());
        }
    }

    private static void properties(JsonWriter json, Map<String, FieldSpec> fields) {
        fields.forEach((name, field) -> json.object(name, one -> schema(one, field)));
    }

    private static void members(JsonWriter json, List<String> names) {
        if (!names.isEmpty()) {
            json.text("type", "object")
                    .object("properties", all -> names.forEach(name -> all.object(name, _ -> {})));
        }
    }

    private static void schema(JsonWriter json, FieldSpec field) {
        if (field.type().equals(FieldSpec.LONG)) {
            json.texts("type", List.of("integer", "string"));
        } else {
            json.text("type", field.type());
        }
        if (field.place() == Place.FILE) {
            json.text("format", "binary");
        }
        if (!field.values().isEmpty()) {
            json.texts("enum", field.values());
        }
        switch (field.fallback().orElse("")) {
            case Boolean flag -> json.flag("default", flag);
            case Double number -> json.number("default", number.doubleValue());
            case Number number -> json.number("default", number.longValue());
            default -> json.text("default", fallbackText(field).orElse(null));
        }
        List<String> notes = new ArrayList<>(List.of(field.description()));
        field.names().stream().skip(1).forEach(name -> notes.add("also named " + name));
        notes.removeIf(String::isEmpty);
        json.text("description", notes.isEmpty() ? null : String.join("; ", notes));
    }

    /**
     * Returns the default value as text. The result is empty if the default is missing, is an empty
     * string, or is a collection.
     */
    public static Optional<String> fallbackText(FieldSpec field) {
        return field.fallback()
                .filter(value -> !(value instanceof Collection<?> || value instanceof Map<?, ?>))
                .map(Object::toString)
                .filter(text -> !text.isEmpty());
    }
}
