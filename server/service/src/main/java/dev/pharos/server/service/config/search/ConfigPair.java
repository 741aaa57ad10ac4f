package dev.pharos.server.service.config.search;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.service.config.ConfigAttributes;
import dev.pharos.server.service.config.ConfigName;
import dev.pharos.server.spi.JsonWord;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The configurations with the same name in two namespaces. Gray releases are not compared.
 *
 * @param state a missing configuration exists only in the source, and an extra configuration only
 *     in the target
 * @param differences empty if the source or the target is missing
 * @param hasGray whether one of the two has a gray release
 * @param sourceDigest the digest for fromDigest in a change request
 * @param targetDigest the digest for baseDigest in a change request
 * @param metadataOnly whether the configurations differ, but their contents are equal
 */
public record ConfigPair(
        @JsonUnwrapped ConfigName name,
        State state,
        List<Part> differences,
        boolean metadataOnly,
        boolean hasGray,
        Optional<String> sourceDigest,
        Optional<String> targetDigest,
        Optional<ComparedConfig> source,
        Optional<ComparedConfig> target) {
    /** How the target differs from the source. */
    public enum State implements JsonWord {
        MISSING,
        EXTRA,
        DIFFERENT,
        SAME
    }

    /** A part of a configuration that is compared. */
    public enum Part {
        @JsonProperty("content")
        CONTENT,
        @JsonProperty("type")
        TYPE,
        @JsonProperty("desc")
        DESC,
        @JsonProperty("appName")
        APP_NAME,
        @JsonProperty("configTags")
        CONFIG_TAGS
    }

    /**
     * One of the compared configurations, without its content.
     *
     * @param encrypted whether a client has encrypted the content
     * @param modifyTime milliseconds since 1970
     */
    public record ComparedConfig(
            String id,
            String md5,
            @JsonUnwrapped ConfigAttributes attributes,
            boolean encrypted,
            long modifyTime) {
        static ComparedConfig of(Configuration config) {
            return new ComparedConfig(
                    Long.toString(config.id()),
                    config.content().md5(),
                    ConfigAttributes.of(config.content(), config.metadata()),
                    !config.content().encryptedKey().isEmpty(),
                    config.modified().atMillis());
        }
    }

    static ConfigPair of(ConfigKey key, Optional<ConfigView> from, Optional<ConfigView> to) {
        Optional<Configuration> source = from.flatMap(ConfigView::formal);
        Optional<Configuration> target = to.flatMap(ConfigView::formal);
        List<Part> parts = List.of();
        State state =
                source.isPresent() ? State.MISSING : target.isPresent() ? State.EXTRA : State.SAME;
        if (source.isPresent() && target.isPresent()) {
            parts = differingParts(source.get(), target.get());
            state = parts.isEmpty() ? State.SAME : State.DIFFERENT;
        }
        return new ConfigPair(
                ConfigName.of(key),
                state,
                parts,
                !parts.isEmpty() && !parts.contains(Part.CONTENT),
                Stream.concat(from.stream(), to.stream()).anyMatch(one -> !one.grays().isEmpty()),
                Optional.of(ConfigView.digestOf(from)),
                Optional.of(ConfigView.digestOf(to)),
                source.map(ComparedConfig::of),
                target.map(ComparedConfig::of));
    }

    /**
     * Returns the value to compare. An empty value counts as absent, and the order of tags is
     * ignored.
     */
    private static Object value(Part part, Configuration config) {
        return switch (part) {
            case CONTENT -> List.of(config.content().md5(), config.content().encryptedKey());
            case TYPE -> config.content().type();
            case DESC -> config.metadata().desc().orElse("");
            case APP_NAME -> config.metadata().app().orElse("");
            case CONFIG_TAGS -> Set.copyOf(config.metadata().tags().orElse(List.of()));
        };
    }

    private static List<Part> differingParts(Configuration source, Configuration target) {
        return Stream.of(Part.values())
                .filter(part -> !value(part, source).equals(value(part, target)))
                .toList();
    }
}
