package dev.pharos.core.model;

import dev.pharos.core.memory.SharedTexts;

/** Key of a service. */
public record ServiceName(Namespace namespace, String group, String name)
        implements Comparable<ServiceName> {
    public static final String DEFAULT_GROUP = "DEFAULT_GROUP";

    /**
     * Separates group and name where the wire carries both in one string. The first occurrence
     * counts, because only names may contain it.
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

    /** Returns group and name in one string, as on the wire: {@code group@@name}. */
    public String grouped() {
        return group + SEPARATOR + name;
    }

    /**
     * Compares by namespace, group and name. Written out for speed: every lookup of a state machine
     * goes through here.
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
