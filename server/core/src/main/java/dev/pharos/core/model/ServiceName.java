package dev.pharos.core.model;

import dev.pharos.core.memory.SharedTexts;

/** The namespace, group and name that identify a service. */
public record ServiceName(Namespace namespace, String group, String name)
        implements Comparable<ServiceName> {
    /** The group for the endpoints of MCP servers. */
    public static final String MCP_GROUP = "mcp-endpoints";

    /** The group for the endpoints of agents. */
    public static final String AGENT_GROUP = "agent-endpoints";

    public static final String DEFAULT_GROUP = "DEFAULT_GROUP";

    /**
     * Separates the group from the name when a protocol sends both in one string. The string is
     * split at the first occurrence, because a name may contain the separator but a group may not.
     */
    public static final String SEPARATOR = "@@";

    public ServiceName {
        group = SharedTexts.share(group);
        name = SharedTexts.share(name);
    }

    /**
     * Parses the form that {@link #grouped} returns; {@code word} must contain a {@link
     * #SEPARATOR}.
     */
    public static ServiceName parse(Namespace namespace, String word) {
        int separator = word.indexOf(SEPARATOR);
        return new ServiceName(
                namespace,
                word.substring(0, separator),
                word.substring(separator + SEPARATOR.length()));
    }

    /** Returns {@code group@@name}, the form that the client protocols use. */
    public String grouped() {
        return group + SEPARATOR + name;
    }

    /**
     * Compares by namespace, group and name. This avoids a {@code Comparator} chain for speed,
     * because every lookup in the state machine calls it.
     */
    @Override
    public int compareTo(ServiceName other) {
        int order = namespace.compareTo(other.namespace);
        if (order == 0) {
            order = group.compareTo(other.group);
        }
        return order == 0 ? name.compareTo(other.name) : order;
    }

    @Override
    public String toString() {
        return namespace + "/" + grouped();
    }
}
