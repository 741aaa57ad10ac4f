package dev.pharos.core.access;

import dev.pharos.core.model.Resource;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The right of a role to access resources.
 *
 * @param resource a pattern that is matched against {@link Resource#toString}. A {@code *} matches
 *     any characters.
 * @param action {@code r}, {@code w} or {@code rw}
 */
public record Permission(String role, String resource, String action)
        implements Comparable<Permission> {
    private static final String PUBLIC = "public";

    /**
     * Matches a permission resource that Nacos treats as a regular expression, but that Pharos
     * treats as plain text.
     */
    private static final Pattern EXPRESSION =
            Pattern.compile("\\.\\*:|:\\.\\*|/\\.\\*|[|()\\[\\]{}+?^$\\\\]");

    /**
     * Finds an empty group, a space beside a separator or at an end, or a part that makes sense
     * only as a regular expression.
     */
    private static final Pattern NO_NAME =
            Pattern.compile("^[^:]*::|(^|:)\\s|\\s(:|$)|(^|:)\\.\\*:|[|\\\\]|\\[.*]");

    /**
     * Nacos 3 checks each request of its AI API against {@code NAMESPACE:DEFAULT_GROUP:ai/NAME}.
     */
    private static final Pattern ALL_AI = Pattern.compile("[^:]*:(\\*|DEFAULT_GROUP):ai/\\*");

    /**
     * Returns whether a resource pattern covers all MCP servers, agents, skills and prompts of its
     * namespaces.
     */
    public static boolean isForAllAi(String resource) {
        return ALL_AI.matcher(resource).matches();
    }

    /** Returns the same right for other resources in the same namespaces. */
    public Permission withTarget(String group, String name) {
        String namespace = resource.substring(0, resource.indexOf(':') + 1);
        return new Permission(role, namespace + group + ':' + name, action);
    }

    /** Returns whether a resource pattern means more in Nacos than in Pharos. */
    public static boolean isExpression(String resource) {
        return EXPRESSION.matcher(resource).find();
    }

    /** Returns whether this permission can ever allow a request. */
    public boolean canMatch() {
        return hasAction() && hasTarget();
    }

    /** Returns whether the action allows reading or writing. */
    public boolean hasAction() {
        return Action.READ.isIn(action) || Action.WRITE.isIn(action);
    }

    /**
     * Returns whether the resource pattern can match a configuration, a service or an AI object.
     * The target need not exist yet.
     */
    public boolean hasTarget() {
        String pattern = canonicalResource();
        if (NO_NAME.matcher(pattern).find()) {
            return false;
        }
        int slash = pattern.indexOf('/');
        String head = slash < 0 ? pattern : pattern.substring(0, slash);
        int last = head.lastIndexOf(':');
        if (last == head.indexOf(':')) {
            return head.contains("*"); // The wildcard must stand for the missing parts.
        }
        String name = pattern.substring(last + 1);
        return isForAllAi(pattern) || canBeOf("config/", name) || canBeOf("naming/", name);
    }

    private static boolean canBeOf(String kind, String name) {
        int star = name.indexOf('*');
        return name.startsWith(kind)
                ? name.length() > kind.length()
                : star >= 0 && kind.startsWith(name.substring(0, star));
    }

    /** Returns whether any of the granted permissions allows the action on the target. */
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
     * Returns whether this permission allows the action on the target.
     *
     * @param text the result of {@code target.toString()}, which the caller computes once for all
     *     permissions
     */
    private boolean permits(Action wanted, Resource target, String text) {
        String pattern = canonicalResource();
        return wanted.isIn(action)
                && Wildcard.matches(pattern, text)
                && isInGroup(pattern, target.group());
    }

    /**
     * Returns whether the permissions allow the action on at least a part of {@code all}. For
     * example, if {@code all} means all services of a namespace, a permission for one of these
     * services is enough.
     */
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
     * Returns the resource pattern with the public namespace spelled {@code public}, as {@link
     * Resource} spells it. Nacos 2 uses an empty string for the public namespace, and Nacos 3 uses
     * {@code public}.
     */
    private String canonicalResource() {
        return resource.startsWith(":") ? PUBLIC + resource : resource;
    }

    /**
     * Returns whether the group part of the pattern matches the given group. Matching the whole
     * pattern is not enough, because a colon separates the parts and can also occur in a group
     * name. For example, {@code dev:shop:*} is meant for the group {@code shop}, but as a whole it
     * also matches the resources of the group {@code shop:secret}.
     */
    private static boolean isInGroup(String pattern, String group) {
        int start = pattern.indexOf(':') + 1;
        int slash = pattern.indexOf('/');
        int end = pattern.lastIndexOf(':', slash < 0 ? pattern.length() : slash);
        return end < start || Wildcard.matches(pattern.substring(start, end), group);
    }

    /**
     * Returns this permission with an empty string for the public namespace, because every Nacos
     * version understands that spelling.
     */
    public Permission portable() {
        return resource.startsWith(PUBLIC + ":")
                ? new Permission(role, resource.substring(PUBLIC.length()), action)
                : this;
    }

    /**
     * Returns the variants of this permission that mean the same. The public namespace can be
     * written as an empty string or as {@code public}, so a permission for that namespace has two
     * variants.
     */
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
