package dev.pharos.server.service.config.edit;

import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.review.ConfigChange.Version;
import java.util.Optional;

/** A change that a caller wants to make to one configuration. {@link ConfigEditor} writes it. */
public sealed interface ConfigEdit {

    ConfigKey key();

    /** Returns the condition of a compare-and-set, or empty for an unconditional edit. */
    Optional<Expected> expected();

    /**
     * An edit that can be written directly, without first reading the stored configuration. It
     * needs at most one command in the replicated log.
     */
    sealed interface Resolved extends ConfigEdit {}

    /**
     * Replaces the main version or a gray release, like a publish request in Nacos. If the
     * application or the tags are absent, they keep their values. All other absent metadata is
     * cleared.
     *
     * @param type the content type. A blank or unknown type means text, but a gray release without
     *     a type gets the type of the main version.
     * @param encryptedKey the encrypted data key, or an empty string for plain text
     * @param gray the rule of the gray release, or empty for the main version
     */
    record Replace(
            ConfigKey key,
            String text,
            String type,
            String encryptedKey,
            ConfigMetadata metadata,
            Optional<GrayRelease.Rule> gray,
            Optional<Expected> expected)
            implements Resolved {
        /** Creates an edit of the main (non-gray) version. */
        public Replace(
                ConfigKey key,
                ConfigContent content,
                ConfigMetadata metadata,
                Optional<Expected> expected) {
            this(
                    key,
                    content.text(),
                    content.type(),
                    content.encryptedKey(),
                    metadata,
                    Optional.empty(),
                    expected);
        }

        /** Returns an edit that starts or replaces a gray release. */
        public static Replace gray(
                ConfigKey key,
                ConfigContent content,
                GrayRelease.Rule rule,
                Optional<Expected> expected) {
            return new Replace(
                    key,
                    content.text(),
                    content.type(),
                    content.encryptedKey(),
                    ConfigMetadata.NONE,
                    Optional.of(rule),
                    expected);
        }

        public ConfigContent content() {
            return ConfigContent.of(text, type, encryptedKey);
        }

        /** Returns the version that results from applying this edit to {@code base}. */
        public Version over(Optional<Version> base) {
            return new Version(
                    content(),
                    metadata.mergedOver(base.map(Version::metadata).orElse(ConfigMetadata.NONE)));
        }
    }

    /**
     * Changes some fields of the main (non-gray) version, or creates that version. An absent field
     * keeps its value, and an empty value clears the field.
     *
     * @param type the content type. If it is absent, a new configuration gets its type from its
     *     file extension.
     * @param encryptedKey the encrypted data key. If it is absent and the text is already stored,
     *     the stored key is kept.
     */
    record Patch(
            ConfigKey key,
            Optional<String> text,
            Optional<String> type,
            Optional<String> encryptedKey,
            ConfigMetadata metadata,
            Optional<Expected> expected)
            implements ConfigEdit, ProposedEdit {}

    /**
     * Removes the main version and, by default, ends all gray releases.
     *
     * @param keepsGrays whether to keep the gray releases, as a removal in Nacos does
     */
    record Remove(ConfigKey key, Optional<Expected> expected, boolean keepsGrays)
            implements Resolved, ProposedEdit {
        public Remove(ConfigKey key, Optional<Expected> expected) {
            this(key, expected, false);
        }
    }

    /** Ends the gray release with this name. */
    record StopGray(ConfigKey key, String name, Optional<Expected> expected) implements Resolved {
        public StopGray(ConfigKey key, String name) {
            this(key, name, Optional.empty());
        }
    }

    /**
     * An edit that changes nothing and only checks its condition. If the condition is not met, the
     * other edits in the same write fail too.
     */
    record Keep(ConfigKey key, Optional<Expected> expected) implements Resolved, ProposedEdit {}
}
