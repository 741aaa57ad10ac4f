package dev.pharos.server.storage.tables;

import dev.pharos.core.model.Namespace;
import java.util.List;

/**
 * Decides how the public namespace is written in the column {@code tenant_id}.
 *
 * <p>Nacos 2.5 and older write an empty string. Nacos 3 writes {@code public}, and adds a mirror
 * row with an empty string for older servers on the same database. Nacos 3.3 neither updates nor
 * deletes that row, so a mirror row with an empty string is served only if {@link
 * Nacos33Tables#servedMirrors} names it.
 *
 * @param isMirrored whether the database has rows from Nacos 3, so that both rows must be written
 */
public record PublicTenant(boolean isMirrored) {
    /** The author name that marks a mirror row. Nacos recognizes mirror rows by this name. */
    static final String MIRROR_USER = "nacos_namespace_migrate";

    /** The SQL condition for the rows that {@link #isMirrorOfPublic} accepts. */
    static final String MIRROR_OF_PUBLIC =
            "(COALESCE(tenant_id, '') = '' AND COALESCE(src_user, '') = '" + MIRROR_USER + "')";

    private static final String NAMED = "public";

    /**
     * Returns the {@code tenant_id} values under which a configuration in this namespace is
     * written. There are two values if the public namespace is mirrored: first {@code public}, then
     * the empty string.
     */
    public List<String> written(Namespace namespace) {
        if (!namespace.isPublic()) {
            return List.of(namespace.id());
        }
        return isMirrored ? List.of(NAMED, "") : List.of("");
    }

    /** Returns whether a row is marked as the copy of a row with the tenant {@code public}. */
    static boolean isMirrorOfPublic(String tenant, String user) {
        return tenant.isEmpty() && user.equals(MIRROR_USER);
    }

    /**
     * Returns the {@code src_user} of the row that is written for this tenant. Only a mirror row
     * gets the author that marks it, because any other row could be taken for a leftover.
     */
    String author(String tenant, String user) {
        if (isMirrored && tenant.isEmpty()) {
            return MIRROR_USER;
        }
        return isMirrorOfPublic(tenant, user) ? "" : user;
    }

    /**
     * Returns the SQL condition that matches all rows of a namespace. Its parameter is the
     * namespace id.
     */
    static String condition(boolean isPublic) {
        return isPublic ? "(tenant_id IN ('', ?) OR tenant_id IS NULL)" : "tenant_id = ?";
    }
}
