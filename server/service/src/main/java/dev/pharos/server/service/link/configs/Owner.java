package dev.pharos.server.service.link.configs;

import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.server.service.config.edit.InternalConfigs;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.service.link.side.ConfigSide;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A skill, a prompt, an MCP server or an agent. A link plans and writes its configurations
 * together.
 */
public record Owner(Namespace namespace, InternalConfig object) {

    /** Returns the owner of a configuration that at least one side has. Blocks. */
    static Optional<Owner> of(LocalConfigs local, ConfigSide other, ConfigKey key)
            throws IOException {
        if (GrayItems.includes(key) || !local.internal().mayBePart(key)) {
            return Optional.empty();
        }
        Optional<ConfigMetadata> metadata =
                local.internal().find(key).map(ConfigChange.Version::metadata);
        Optional<InternalConfig> found =
                InternalConfig.of(key, metadata.orElse(ConfigMetadata.NONE));
        if (found.isEmpty()) {
            found = other.read(key).flatMap(one -> InternalConfig.of(key, one.metadata()));
        }
        return found.map(object -> new Owner(key.namespace(), object));
    }

    /** Returns the configurations of this owner in this cluster. */
    List<Configuration> parts(InternalConfigs internal) {
        return internal.in(namespace).getOrDefault(object, List.of());
    }

    /** Returns the name of the owner of a configuration, or empty for an ordinary configuration. */
    public static Optional<String> nameOf(ConfigKey key, ConfigMetadata metadata) {
        return InternalConfig.of(key, metadata)
                .map(object -> new Owner(key.namespace(), object).name());
    }

    /** Returns the names of the owners that this cluster has in a namespace. */
    public static Set<String> namesIn(LocalConfigs local, Namespace namespace) {
        return local.internal().in(namespace).keySet().stream()
                .map(object -> new Owner(namespace, object).name())
                .collect(Collectors.toSet());
    }

    /**
     * Returns the name that the status shows, such as {@code public/skill:pdf}. It has no comma,
     * because commas separate the names in a request to overwrite.
     */
    String name() {
        return namespace.id()
                + "/"
                + object.qualifiedName().replace("%", "%25").replace(",", "%2C");
    }
}
