package dev.pharos.core.model;

/**
 * Target of an access, in the form that permissions of Nacos name.
 *
 * @param group {@code *} if the access is not limited to one
 * @param name {@code config/…} or {@code naming/…}; ends in {@code *} if the access is not limited
 *     to one
 */
public record Resource(Namespace namespace, String group, String name) {
    private static final String ANY = "*";

    public static Resource of(ConfigKey key) {
        return new Resource(key.namespace(), key.group(), "config/" + key.dataId());
    }

    public static Resource of(ServiceName service) {
        return new Resource(service.namespace(), service.group(), "naming/" + service.name());
    }

    /** Returns all configurations of a namespace. */
    public static Resource configs(Namespace namespace) {
        return new Resource(namespace, ANY, "config/*");
    }

    /** Returns all services of a namespace. */
    public static Resource services(Namespace namespace) {
        return new Resource(namespace, ANY, "naming/*");
    }

    /** Returns the form that permissions are compared with: {@code public:GROUP:config/a.yaml}. */
    @Override
    public String toString() {
        return namespace.id() + ':' + group + ':' + name;
    }
}
