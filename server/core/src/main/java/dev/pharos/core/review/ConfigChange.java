package dev.pharos.core.review;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.ContentMapping;
import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ConfigKey;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The change of one configuration in a change request.
 *
 * @param before the version that the change is based on, or empty for a new configuration
 * @param after the new version, or empty for a removal
 * @param problem the syntax error in the new content, if the author has submitted it despite the
 *     error
 */
public record ConfigChange(
        ConfigKey key,
        Optional<Version> before,
        Optional<Version> after,
        Optional<SyntaxProblem> problem) {

    /**
     * Hides the details of a syntax error in a secret configuration, because they may quote the
     * content.
     */
    public ConfigChange {
        problem = problem.map(one -> one.shownFor(key));
    }

    /** Content and metadata of a configuration. */
    public record Version(ConfigContent content, ConfigMetadata metadata) {
        /** Drops empty fields, because a database does not distinguish them from missing fields. */
        public Version {
            metadata = metadata.withoutEmpty();
        }

        public static Version of(Configuration config) {
            return new Version(config.content(), config.metadata());
        }

        long bytes() {
            return MemorySize.NODE + content.bytes() + metadata.bytes();
        }
    }

    ConfigChange map(ContentMapping mapping) {
        UnaryOperator<Version> mapped =
                one -> new Version(mapping.apply(key, one.content()), one.metadata());
        return key.isCipher()
                ? new ConfigChange(key, before.map(mapped), after.map(mapped), problem)
                : this;
    }

    /** Returns the contents before and after the change. */
    public List<ConfigContent> contents() {
        return Stream.concat(before.stream(), after.stream()).map(Version::content).toList();
    }

    /** Returns the change that undoes this change. */
    public ConfigChange reversed() {
        return new ConfigChange(key, after, before, Optional.empty());
    }

    /** Returns the memory that this change uses, in bytes. */
    public long bytes() {
        return MemorySize.NODE
                + MemorySize.of(key.toString())
                + before.map(Version::bytes).orElse(0L)
                + after.map(Version::bytes).orElse(0L)
                + problem.map(one -> MemorySize.NODE + MemorySize.of(one.reason())).orElse(0L);
    }
}
