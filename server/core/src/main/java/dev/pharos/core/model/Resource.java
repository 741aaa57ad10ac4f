package dev.pharos.core.model;

/**
 * The target of a read or write, in the form that Nacos permissions use.
 *
 * @param group the group, or {@code *} for all groups
 * @param name {@code config/} or {@code naming/}, followed by a name or by {@code *} for all names
 */
public record Resource(Namespace namespace, String group, String name) {
    private static final String ANY = "*";

    /** Covers all resources. It restricts names that belong to no namespace, such as user names. */
    public static final Resource EVERYTHING = new Resource(new Namespace(ANY), ANY, ANY);

    public static Resource of(ConfigKey key) {
        return new Resource(key.namespace(), key.group(), "config/" + key.dataId());
    }

    public static Resource of(ServiceName service) {
        return new Resource(service.namespace(), service.group(), "naming/" + service.name());
    }

    /** Returns the resource that covers all configurations of a namespace. */
    public static Resource configs(Namespace namespace) {
        return new Resource(namespace, ANY, "config/*");
    }

    /** Returns the resource that covers all services of a namespace. */
    public static Resource services(Namespace namespace) {
        return new Resource(namespace, ANY, "naming/*");
    }

    /**
     * Returns the text that permissions are matched against, such as {@code
     * public:GROUP:config/a.yaml}.
     */
    @Override
    public String toString() {
        return namespace.id() + ':' + group + ':' + name;
    }
}
