package dev.pharos.server.bootstrap.node;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks JSON against the part of JSON Schema that the OpenAPI document uses. It is stricter than
 * JSON Schema, because it also refuses a field that the schema does not declare.
 */
final class SchemaChecker {
    private final JsonObject schemas;
    private final Set<String> matched = new TreeSet<>();

    /** Creates a checker that looks up references in the given named schemas. */
    SchemaChecker(JsonObject schemas) {
        this.schemas = schemas;
    }

    /** Returns the names of the schemas that a checked value has matched. */
    Set<String> matched() {
        return matched;
    }

    /** Returns one message for each mismatch. Each message begins with the place of the value. */
    List<String> problems(String place, @Nullable Object value, JsonObject schema) {
        if (schema.has("$ref")) {
            String name = schema.text("$ref", "").replace("#/components/schemas/", "");
            List<String> problems = problems(place, value, schemas.object(name).orElseThrow());
            if (problems.isEmpty()) {
                matched.add(name);
            }
            return problems;
        }
        if (schema.has("anyOf")) {
            List<List<String>> all =
                    schema.objects("anyOf").stream()
                            .map(one -> problems(place, value, one))
                            .toList();
            return all.contains(List.<String>of())
                    ? List.of()
                    : all.stream().flatMap(List::stream).toList();
        }
        String expected = schema.text("type").orElseThrow();
        String found = typeOf(value);
        if (!found.equals(expected) && !(found.equals("integer") && expected.equals("number"))) {
            return List.of(place + " has the type " + found + " instead of " + expected);
        }
        if (schema.has("enum") && !schema.texts("enum").contains(String.valueOf(value))) {
            return List.of(place + " has the undeclared value " + value);
        }
        List<String> problems = new ArrayList<>();
        if (value instanceof List<?> items) {
            JsonObject item = schema.object("items").orElseThrow();
            items.forEach(one -> problems.addAll(problems(place + "[]", one, item)));
        } else if (value instanceof JsonObject object) {
            problems.addAll(fieldProblems(place, object, schema));
        }
        return problems;
    }

    private List<String> fieldProblems(String place, JsonObject object, JsonObject schema) {
        List<String> problems = new ArrayList<>();
        schema.texts("required").stream()
                .filter(name -> !object.names().contains(name))
                .forEach(name -> problems.add(place + "." + name + " is missing"));
        for (String name : object.names()) {
            String field = place + "." + name;
            Optional<JsonObject> declared =
                    schema.object("properties")
                            .flatMap(all -> all.object(name))
                            .or(() -> schema.object("additionalProperties"));
            problems.addAll(
                    declared.map(one -> problems(field, object.members().get(name), one))
                            .orElseGet(() -> List.of(field + " is not declared")));
        }
        return problems;
    }

    private static String typeOf(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case JsonObject _ -> "object";
            case List<?> _ -> "array";
            case Boolean _ -> "boolean";
            case Json.NumberLiteral(String text) -> text.matches("-?\\d+") ? "integer" : "number";
            default -> "string";
        };
    }
}
