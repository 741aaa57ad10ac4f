package dev.pharos.server.api.endpoint;

import java.util.List;
import java.util.Optional;

/**
 * Describes a {@link Field} for the API documentation.
 *
 * @param names the current name, followed by the older names
 * @param type a type of JSON Schema, or {@link #LONG}
 * @param values the known values of the field. For a JSON body, the list has the names of the JSON
 *     members instead.
 * @param fallback the default value, or empty if the field has no default
 */
public record FieldSpec(
        List<String> names,
        Place place,
        String type,
        List<String> values,
        boolean isRequired,
        Optional<Object> fallback,
        String description) {

    /**
     * The type of a 64-bit integer. JavaScript cannot represent such numbers exactly, so clients
     * may keep them as strings.
     */
    static final String LONG = "long";

    /** The part of a request in which a field is sent. */
    public enum Place {
        /** The field is in the query or in a form body. */
        PARAMETER,
        /** The field is in the query, in a form body or in a JSON body. */
        PARAMETER_OR_JSON,
        HEADER,
        /** The field is the part of the path that a wildcard matches. */
        PATH,
        /** The field is a file in a multipart body. */
        FILE,
        /** The field is the whole JSON body. */
        BODY
    }

    public String name() {
        return names.getFirst();
    }
}
