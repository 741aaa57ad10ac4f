package dev.pharos.core.model;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An isolated set of services and configurations.
 *
 * <p>For configurations, Nacos versions spell the public namespace in different ways: as a missing
 * value, {@code ""}, {@code public} or {@code null}. Pharos uses one form internally, and each API
 * responds with the spelling that its caller used.
 */
public record Namespace(String id) implements Comparable<Namespace> {
    public static final Namespace PUBLIC = new Namespace("public");

    /** Returns the namespace of a configuration. Accepts every spelling of the public namespace. */
    public static Namespace of(@Nullable String spelling) {
        String id = spelling == null ? "" : spelling.strip();
        boolean isPublic =
                id.isEmpty() || id.equalsIgnoreCase("public") || id.equalsIgnoreCase("null");
        return isPublic ? PUBLIC : new Namespace(id);
    }

    /**
     * Returns the namespace of a service, or the public namespace if the argument is null or blank.
     * For services, the strings {@code "PUBLIC"} and {@code "null"} are ordinary namespace ids, as
     * in Nacos.
     */
    public static Namespace ofServices(@Nullable String spelling) {
        return spelling == null || spelling.isBlank() ? PUBLIC : ofId(spelling.strip());
    }

    /**
     * Returns the namespace with exactly this id. For the public namespace, the result is always
     * the {@link #PUBLIC} constant.
     */
    public static Namespace ofId(String id) {
        return PUBLIC.id.equals(id) ? PUBLIC : new Namespace(id);
    }

    /**
     * Validates the id. Returns empty if the id is valid, and otherwise a description of the
     * expected value for an error message.
     */
    public Optional<Phrase> expected(int lengthMax) {
        return AllowedCharacters.PRINTED.expected(id, lengthMax);
    }

    public boolean isPublic() {
        return equals(PUBLIC);
    }

    @Override
    public int compareTo(Namespace other) {
        return id.compareTo(other.id);
    }

    /** Returns the id with spaces escaped, because spaces separate the fields of a log line. */
    @Override
    public String toString() {
        return id.replace("%", "%25").replace(" ", "%20");
    }
}
