package dev.pharos.server.api.json.config;

import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.json.JsonWriter;

/**
 * Writes a namespace as JSON, in the format of one API version.
 *
 * @param publicId the id of the public namespace in this API version
 * @param createdType the value of {@code type} for a namespace that a user has created
 */
public record NamespaceJson(String publicId, int createdType) {
    private static final int QUOTA = 200;
    private static final int PUBLIC_TYPE = 0;

    /** The format of Nacos 2.x. */
    public static final NamespaceJson OF_2X = new NamespaceJson("", 2);

    /** The format of Nacos 3.x. */
    public static final NamespaceJson OF_3X = new NamespaceJson(Namespace.PUBLIC.id(), 1);

    /** Writes the fields of a namespace, including its number of configurations. */
    public void members(JsonWriter json, NamespaceDefinition definition, int configCount) {
        Namespace namespace = definition.namespace();
        json.text("namespace", namespace.isPublic() ? publicId : namespace.id())
                .text("namespaceShowName", definition.name())
                .textOrNull("namespaceDesc", definition.desc().isEmpty() ? null : definition.desc())
                .number("quota", QUOTA)
                .number("configCount", configCount)
                .number("type", namespace.isPublic() ? PUBLIC_TYPE : createdType);
    }
}
