package dev.pharos.server.service.link;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The namespaces and configurations of one side of a link. Thread-safe. All methods block. */
public interface ConfigSide {
    /** The main version of a configuration. */
    record Version(ConfigContent content, ConfigMetadata metadata) {}

    /** Returns the created namespaces, without the public namespace. */
    List<NamespaceDefinition> namespaces() throws IOException;

    default boolean hasNamespace(Namespace namespace) throws IOException {
        return namespaces().stream().anyMatch(one -> one.namespace().equals(namespace));
    }

    void createNamespace(NamespaceDefinition namespace) throws IOException;

    /**
     * Returns the md5 of each configuration in a namespace. The result may be slightly out of date.
     */
    Map<ConfigKey, String> md5s(Namespace namespace) throws IOException;

    /** Returns the current version of a configuration. */
    Optional<Version> read(ConfigKey key) throws IOException;

    /**
     * Publishes a version. If the side supports compare-and-set, it refuses the version unless its
     * current content has the expected md5.
     *
     * @param expectedMd5 the md5 of the current content, or an empty string for a new configuration
     */
    void publish(ConfigKey key, Version version, String expectedMd5) throws IOException;

    /**
     * Removes a configuration. Only this cluster checks {@code expectedMd5}, because Nacos has no
     * compare-and-set for removals.
     */
    void remove(ConfigKey key, String expectedMd5) throws IOException;
}
