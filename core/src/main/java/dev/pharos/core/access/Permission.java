package dev.pharos.core.access;

import dev.pharos.core.model.Resource;
import java.util.List;
import java.util.stream.Stream;

/**
 * Right of a role to access resources.
 *
 * @param resource pattern of {@link Resource#toString}, where {@code *} stands for any characters
 * @param action {@code r}, {@code w} or {@code rw}
 */
public record Permission(String role, String resource, String action)
        implements Comparable<Permission> {
    private static final String PUBLIC = "public";

    /** Returns whether any of these rights covers the access. */
    public static boolean permit(List<Permission> granted, Action wanted, Resource target) {
        String text = target.toString();
        for (Permission permission : granted) {
            if (permission.permits(wanted, target, text)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether this right covers the access.
     *
     * @param text of {@code target}, which is the same for all permissions
     */
    private boolean permits(Action wanted, Resource target, String text) {
        String pattern = canonicalResource();
        return wanted.isIn(action)
                && Wildcard.matches(pattern, text)
                && isInGroup(pattern, target.group());
    }

    /** Returns whether any of these rights covers a part of {@code all}, such as one service. */
    public static boolean permitPart(List<Permission> granted, Action wanted, Resource all) {
        return granted.stream().anyMatch(one -> one.permitsPart(wanted, all));
    }

    private boolean permitsPart(Action wanted, Resource all) {
        String pattern = canonicalResource();
        int slash = pattern.indexOf('/');
        String kind = pattern.substring(pattern.lastIndexOf(':', slash) + 1, slash + 1);
        int colon = pattern.indexOf(':');
        String namespace = colon < 0 ? pattern : pattern.substring(0, colon);
        return wanted.isIn(action)
                && all.name().startsWith(kind)
                && (all.namespace().id().equals("*")
                        || Wildcard.matches(namespace, all.namespace().id()));
    }

    /**
     * Names the public namespace as resources do. Source: Nacos 2 names it by an empty text, and
     * Nacos 3 by public.
     */
    private String canonicalResource() {
        return resource.startsWith(":") ? PUBLIC + resource : resource;
    }

    /**
     * Returns whether the group of a pattern covers another one. Groups may contain colons, so
     * {@code dev:shop:*} as a whole would also match the group {@code shop:secret}.
     */
    private static boolean isInGroup(String pattern, String group) {
        int start = pattern.indexOf(':') + 1;
        int slash = pattern.indexOf('/');
        int end = pattern.lastIndexOf(':', slash < 0 ? pattern.length() : slash);
        return end < start || Wildcard.matches(pattern.substring(start, end), group);
    }

    /**
     * Returns this right as every Nacos understands it: with an empty text for the public
     * namespace.
     */
    public Permission portable() {
        return resource.startsWith(PUBLIC + ":")
                ? new Permission(role, resource.substring(PUBLIC.length()), action)
                : this;
    }

    /** Returns all ways to write this right. */
    public List<Permission> spellings() {
        return Stream.of(portable(), new Permission(role, canonicalResource(), action))
                .distinct()
                .toList();
    }

    @Override
    public int compareTo(Permission other) {
        int byRole = role.compareTo(other.role);
        int byResource = byRole != 0 ? byRole : resource.compareTo(other.resource);
        return byResource != 0 ? byResource : action.compareTo(other.action);
    }
}
