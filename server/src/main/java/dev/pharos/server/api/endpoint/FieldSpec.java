package dev.pharos.server.api.endpoint;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Description of a {@link Field} for documents.
 *
 * @param names the name, then older names
 * @param type as in JSON Schema, or {@link #LONG}
 * @param values the known values; for a body, the members of its objects
 * @param fallback the value of an absent field; empty if there is none
 */
public record FieldSpec(
        List<String> names,
        Place place,
        String type,
        List<String> values,
        boolean isRequired,
        Optional<Object> fallback,
        String description) {

    /** Type of a whole number that JavaScript cannot hold, so that clients keep it as text. */
    static final String LONG = "long";

    /** Part of a request that has a field. */
    public enum Place {
        /** The query or a form body. */
        PARAMETER,
        /** The query, a form body, or a JSON object as the body. */
        PARAMETER_OR_JSON,
        HEADER,
        /** The part of the path that a star stands for. */
        PATH,
        /** A file in a multipart body. */
        FILE,
        /** The whole body, as JSON. */
        BODY
    }

    public String name() {
        return names.getFirst();
    }

    /** Returns the value of an absent field as a request would spell it, if it has one. */
    public Optional<String> fallbackText() {
        return fallback.filter(
                        value -> !(value instanceof Collection<?> || value instanceof Map<?, ?>))
                .map(Object::toString)
                .filter(text -> !text.isEmpty());
    }
}
