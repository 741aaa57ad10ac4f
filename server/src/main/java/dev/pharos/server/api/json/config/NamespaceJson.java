package dev.pharos.server.api.json.config;

import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.json.JsonWriter;

/**
 * JSON of a namespace.
 *
 * @param publicId how this API generation writes the id of the public namespace
 * @param createdType the number by which consoles of this generation know a namespace that was
 *     created
 */
public record NamespaceJson(String publicId, int createdType) {
    private static final int QUOTA = 200;
    private static final int PUBLIC_TYPE = 0;

    /** Source: golden 30-console-v1/list, 42-core-console-v2/ns-list. */
    public static final NamespaceJson OF_2X = new NamespaceJson("", 2);

    /** Source: golden 53-admin-core-v3/ns-list. */
    public static final NamespaceJson OF_3X = new NamespaceJson(Namespace.PUBLIC.id(), 1);

    /** Writes the members of a namespace that holds so many configurations. */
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
