package dev.pharos.server.service.layout;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.review.ConfigChange.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The stored form of skills and prompts, of MCP servers, or of agents. The methods may block. */
public interface Layout {
    /**
     * A configuration that another configuration lists, such as a file in the index of a skill.
     *
     * @param isRequired false if Nacos may list the configuration without storing it
     */
    record Reference(ConfigKey key, boolean isRequired) {}

    /**
     * Returns the references in a configuration, or empty if its content does not parse. A
     * configuration of another layout has no references.
     *
     * @param others finds the other configurations of the namespace
     */
    Optional<List<Reference>> references(
            ConfigKey key, Version version, Function<ConfigKey, Optional<Version>> others);

    /**
     * Returns the text that a copy must have at its destination.
     *
     * @param replaced the version that the copy replaces
     */
    default String copied(ConfigKey destination, String text, Optional<Version> replaced) {
        return text;
    }

    /** Returns whether replacing a version with this text would make a private object public. */
    default boolean makesPublic(ConfigKey key, String text, Optional<Version> replaced) {
        return false;
    }

    /** Returns whether this key stores the settings of an object. See {@link #settings}. */
    boolean storesSettings(ConfigKey key);

    /**
     * Returns the values that the audit trail names when they change, such as the scope and the
     * labels.
     */
    Optional<Map<String, String>> settings(String text);

    /** Returns whether a key can belong to this layout. The metadata decides whether it does. */
    boolean mayStore(ConfigKey key);

    /** Returns whether two keys of objects with the same name belong to different objects. */
    default boolean areNamesakes(ConfigKey one, ConfigKey other) {
        return false;
    }
}
