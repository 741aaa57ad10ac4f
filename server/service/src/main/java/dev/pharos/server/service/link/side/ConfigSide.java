package dev.pharos.server.service.link.side;

import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The namespaces and configurations of one side of a link. Thread-safe. All methods block. */
public interface ConfigSide {
    /** The main version of a configuration. */
    record Version(ConfigContent content, ConfigMetadata metadata) {
        /** Returns the md5 of the content, or an empty string if there is no version. */
        public static String md5Of(Optional<Version> version) {
            return version.map(one -> one.content().md5()).orElse("");
        }

        /** Returns the condition that a side still has this version. */
        public Expected unchanged() {
            return new Expected(content.md5(), true).andMetadata(content.type(), metadata);
        }

        /**
         * Returns the type, the description, the tags and the other fields that are set. The keys
         * are the parameters of a publish request.
         */
        public Map<String, String> details() {
            Map<String, String> details = new TreeMap<>();
            details.put(
                    "type",
                    content.type().equals(ConfigContent.DEFAULT_TYPE) ? "" : content.type());
            details.put("appName", metadata.app().orElse(""));
            details.put(
                    "config_tags",
                    String.join(",", new TreeSet<>(metadata.tags().orElse(List.of()))));
            details.put("desc", metadata.desc().orElse(""));
            details.put("use", metadata.use().orElse(""));
            details.put("effect", metadata.effect().orElse(""));
            details.put("schema", metadata.schema().orElse(""));
            details.values().removeIf(String::isBlank);
            return details;
        }

        /**
         * Returns the parameters of a request that publishes this version. They include an empty
         * application and empty tags, because a server would otherwise keep the old values.
         */
        public Map<String, String> toParameters() {
            Map<String, String> form = details();
            form.putIfAbsent("appName", "");
            form.putIfAbsent("config_tags", "");
            form.put("type", content.type());
            form.put("content", content.text());
            if (!content.encryptedKey().isEmpty()) {
                form.put("encryptedDataKey", content.encryptedKey());
            }
            return form;
        }
    }

    /**
     * A gray release.
     *
     * @param author the user who made the last change, or an empty string if that is unknown
     * @param modifiedSecond the time of that change in seconds since 1970, or 0 if it is unknown
     */
    record Gray(GrayRelease.Rule rule, ConfigContent content, String author, long modifiedSecond) {
        /** Returns whether both releases give the same clients the same content. */
        public boolean isSame(Gray other) {
            return rule.name().equals(other.rule.name()) && md5().equals(other.md5());
        }

        /** Returns a hash of the addresses and the content. Links store it, so do not change it. */
        public String md5() {
            return ConfigContent.of(addresses() + content.md5(), "", "").md5();
        }

        /** Returns the selected addresses in sorted order. */
        public Set<String> addresses() {
            return rule instanceof GrayRelease.AddressRule(String ips)
                    ? new TreeSet<>(CommaList.parse(ips))
                    : Set.of();
        }
    }

    /**
     * A publication, or a removal if the version is empty.
     *
     * @param expectedMd5 see {@link ConfigSide#publish}
     */
    record Write(ConfigKey key, Optional<Version> version, String expectedMd5) {}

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

    /**
     * Returns the configurations whose version the last call of {@link #md5s} could not determine,
     * each with the reason.
     */
    default Map<ConfigKey, Phrase> unclear(Namespace namespace) {
        return Map.of();
    }

    /** Returns the current version of a configuration. */
    Optional<Version> read(ConfigKey key) throws IOException;

    /** Returns the time of the last change in seconds since 1970, or empty if it is unknown. */
    Optional<Long> modifiedSecond(ConfigKey key) throws IOException;

    /**
     * Returns true only if the side has a history, and no user has changed the configuration in it.
     */
    boolean lacksHistory(ConfigKey key) throws IOException;

    /**
     * Identifies the newest history entry about a gray release of a configuration. Returns an empty
     * string if there is no such entry, and no value if that is unknown.
     */
    Optional<String> lastGrayChange(ConfigKey key) throws IOException;

    /** Returns the gray releases of a configuration, as far as the side reveals them. */
    List<Gray> grays(ConfigKey key) throws IOException;

    /**
     * Starts or replaces the gray release that selects clients by address.
     *
     * @param expected the condition for the current release. Only a Pharos checks it.
     */
    void startGray(ConfigKey key, Gray gray, Expected expected) throws IOException;

    /**
     * Ends the gray release that selects clients by address. Only a Pharos checks the condition.
     */
    void stopGray(ConfigKey key, Expected expected) throws IOException;

    /** Returns whether {@link #grays} includes the releases that select clients by tag. */
    default boolean revealsTagGrays() throws IOException {
        return true;
    }

    /** Returns whether {@link #read} includes more than the content. */
    default boolean revealsDetails() {
        return true;
    }

    /**
     * Publishes a version. If the side supports compare-and-set, it refuses the version unless its
     * current content has the expected md5.
     *
     * @param expectedMd5 the md5 of the current content, or an empty string for a new configuration
     */
    void publish(ConfigKey key, Version version, String expectedMd5) throws IOException;

    /**
     * Like {@link #publish}, but a Pharos also checks that the type and the metadata are current.
     */
    void replace(ConfigKey key, Version version, Version current) throws IOException;

    /**
     * Removes a configuration. Only a Pharos checks {@code expectedMd5}, because Nacos has no
     * compare-and-set for removals.
     */
    void remove(ConfigKey key, String expectedMd5) throws IOException;

    /**
     * Makes writes in their order, and stops at the first failure. A side may make them atomically.
     */
    default void writeAll(List<Write> writes, Pace pace) throws IOException {
        for (Write write : writes) {
            pace.await();
            if (write.version().isPresent()) {
                publish(write.key(), write.version().get(), write.expectedMd5());
            } else {
                remove(write.key(), write.expectedMd5());
            }
        }
    }
}
