package dev.pharos.core.model;

/**
 * A pattern for the names of services or configurations in one namespace.
 *
 * <p>A {@code *} at the start or the end of {@code group} or {@code name} matches any characters. A
 * {@code *} in the middle is an ordinary character. If the pattern starts or ends with {@code *},
 * it also matches without its inner asterisks, because the fuzzy watch of Nacos 3.0 ignores them.
 * Do not extend these rules, because clients filter the received names again with the same rules.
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
        return hasPart(text, fixed, isOpenAtStart, isOpenAtEnd)
                || (fixed.contains(ANY)
                        && hasPart(text, fixed.replace(ANY, ""), isOpenAtStart, isOpenAtEnd));
    }

    private static boolean hasPart(
            String text, String fixed, boolean isOpenAtStart, boolean isOpenAtEnd) {
        if (isOpenAtStart && isOpenAtEnd) {
            return text.contains(fixed);
        }
        return isOpenAtStart ? text.endsWith(fixed) : text.startsWith(fixed);
    }
}
