package dev.pharos.core.model;

/**
 * Pattern for the names of services or configurations in one namespace.
 *
 * <p>{@code *} at the beginning and at the end of {@code group} and {@code name} stands for any
 * characters, and in between for itself. Source: the fuzzy watch of Nacos 3.0; clients drop names
 * that do not match by these rules.
 */
public record NamePattern(Namespace namespace, String group, String name) {
    private static final String ANY = "*";

    public boolean matches(ServiceName service) {
        return matches(service.namespace(), service.group(), service.name());
    }

    public boolean matches(ConfigKey config) {
        return matches(config.namespace(), config.group(), config.dataId());
    }

    private boolean matches(Namespace otherNamespace, String otherGroup, String otherName) {
        return namespace.equals(otherNamespace)
                && matches(group, otherGroup)
                && matches(name, otherName);
    }

    private static boolean matches(String pattern, String text) {
        boolean isOpenAtStart = pattern.startsWith(ANY);
        boolean isOpenAtEnd = pattern.endsWith(ANY);
        if (!isOpenAtStart && !isOpenAtEnd) {
            return pattern.equals(text);
        }
        if (pattern.equals(ANY)) {
            return true;
        }
        String fixed =
                pattern.substring(isOpenAtStart ? 1 : 0, pattern.length() - (isOpenAtEnd ? 1 : 0));
        if (isOpenAtStart && isOpenAtEnd) {
            return text.contains(fixed);
        }
        return isOpenAtStart ? text.endsWith(fixed) : text.startsWith(fixed);
    }
}
