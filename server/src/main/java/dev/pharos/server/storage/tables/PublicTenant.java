package dev.pharos.server.storage.tables;

import dev.pharos.core.model.Namespace;
import java.util.List;

/**
 * Spelling of the public namespace in the column {@code tenant_id}. It is empty up to Nacos 2.5.
 * Version 3 writes {@code public}, and repeats each row with an empty tenant for older servers on
 * the same database.
 *
 * @param isMirrored whether the database has rows of version 3, so that both must be written
 */
public record PublicTenant(boolean isMirrored) {
    /** Author of the repeated rows, by which Nacos knows them. */
    static final String MIRROR_USER = "nacos_namespace_migrate";

    private static final String NAMED = "public";

    /** Returns the tenants to write, the main one first. */
    public List<String> written(Namespace namespace) {
        if (!namespace.isPublic()) {
            return List.of(namespace.id());
        }
        return isMirrored ? List.of(NAMED, "") : List.of("");
    }

    /** Returns the condition for all rows of a namespace, whose id is the parameter. */
    static String condition(boolean isPublic) {
        return isPublic ? "(tenant_id IN ('', ?) OR tenant_id IS NULL)" : "tenant_id = ?";
    }
}
