package dev.pharos.server.service.layout;

import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ConfigChange.Version;
import dev.pharos.server.service.layout.Layout.Reference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Answers all questions that the code for ordinary configurations has about MCP servers, agents,
 * skills and prompts. That code therefore knows none of their names and tags.
 *
 * <p>The static methods need only a key or the metadata. The other methods may parse a content, and
 * are described in {@link Layout}.
 */
public record Layouts(List<Layout> all) {
    public static final Layouts NONE = new Layouts(List.of());

    /**
     * The configuration that lists the published files of an object.
     *
     * @param owner names the object
     */
    public record Index(ConfigKey key, Phrase owner) {}

    /**
     * Returns whether a key belongs to a bundle, which is a skill or a prompt. A bundle consists of
     * uploaded files, and of heads that list these files.
     */
    public static boolean isInBundle(ConfigKey key) {
        return AssetName.isPart(key);
    }

    /** Returns whether a key stores an uploaded file of a {@linkplain #isInBundle bundle}. */
    public static boolean isFile(ConfigKey key) {
        return AssetName.isFile(key);
    }

    /** Returns whether a key stores the index or the state of a {@linkplain #isInBundle bundle}. */
    public static boolean isHead(ConfigKey key) {
        return isInBundle(key) && !isFile(key);
    }

    /** Returns the version that a {@linkplain #isFile file} belongs to, if its key reveals it. */
    public static Optional<String> versionOfFile(ConfigKey key) {
        return AssetName.versionAt(key);
    }

    /** Returns false for a content that must be stored as it was uploaded. */
    public static boolean hasSyntaxCheck(ConfigKey key) {
        return !isInBundle(key);
    }

    /**
     * Returns whether {@code config pull} and {@code config sync} handle a configuration. They skip
     * the parts of skills and prompts, because syncing an old folder would undo newer versions.
     */
    public static boolean belongsInFolder(ConfigKey key) {
        return !isInBundle(key);
    }

    /**
     * Returns whether a configuration belongs to a skill or a prompt, which can be public or
     * private. Pass an old version of such a configuration through {@link #copied} before you
     * publish it again, so that it does not become public.
     */
    public static boolean hasScope(ConfigKey key) {
        return isInBundle(key);
    }

    /**
     * Returns why a configuration cannot have a gray release. The APIs of a bundle would ignore
     * that release.
     */
    public static Optional<Phrase> whyNoGrayRelease(ConfigKey key) {
        return isInBundle(key)
                ? Optional.of(
                        new Phrase("skills and prompts have no gray releases; label a version"))
                : Optional.empty();
    }

    /**
     * Returns the name of the skill or prompt that a configuration belongs to, or empty for any
     * other configuration. The APIs of skills and prompts cannot create change requests, so the
     * refusal in a protected namespace gives other advice for them.
     */
    public static Optional<Phrase> ownerWithoutRequests(ConfigKey key) {
        if (!isInBundle(key)) {
            return Optional.empty();
        }
        return AssetName.owning(key, ConfigMetadata.NONE)
                .map(AssetName::phrase)
                .or(() -> Optional.of(new Phrase("skills and prompts")));
    }

    /** Returns the index of the bundle that a configuration belongs to. */
    public static Optional<Index> indexOf(ConfigKey key, ConfigMetadata metadata) {
        return AssetName.owning(key, metadata)
                .map(name -> new Index(name.published(), name.phrase()));
    }

    /** Returns the bundle that a configuration belongs to, as {@code namespace/name}. */
    public static Optional<String> bundleName(ConfigKey key, ConfigMetadata metadata) {
        return AssetName.owning(key, metadata)
                .map(name -> name.namespace().id() + "/" + name.name());
    }

    /**
     * If a configuration belongs to a prompt, returns the key under which Pharos stores the labels
     * of that prompt. A link cannot copy these labels from Nacos, because Nacos does not store them
     * in a configuration.
     */
    public static Optional<ConfigKey> keyOfUncopiedLabels(ConfigKey key) {
        return AssetName.owning(key, ConfigMetadata.NONE)
                .filter(name -> name.kind() == AssetName.Kind.PROMPT)
                .map(AssetName::state);
    }

    /**
     * Returns the metadata to validate. A layout may write a tag that is longer than ordinary tags.
     */
    public static ConfigMetadata forValidation(ConfigMetadata metadata) {
        return McpNameTag.withoutServerName(metadata);
    }

    public boolean mayStore(ConfigKey key) {
        return of(key).isPresent();
    }

    public String copied(ConfigKey destination, String text, Optional<Version> replaced) {
        return of(destination)
                .map(layout -> layout.copied(destination, text, replaced))
                .orElse(text);
    }

    public boolean makesPublic(ConfigKey key, String text, Optional<Version> replaced) {
        return of(key).filter(layout -> layout.makesPublic(key, text, replaced)).isPresent();
    }

    public boolean areNamesakes(ConfigKey one, ConfigKey other) {
        return of(one).filter(layout -> layout.areNamesakes(one, other)).isPresent();
    }

    public boolean storesSettings(ConfigKey key) {
        return of(key).filter(layout -> layout.storesSettings(key)).isPresent();
    }

    public Optional<Map<String, String>> settings(ConfigKey key, String text) {
        return of(key).flatMap(layout -> parsed(() -> layout.settings(text)));
    }

    public Optional<List<Reference>> references(
            ConfigKey key, Version version, Function<ConfigKey, Optional<Version>> others) {
        // A content that this node cannot decrypt has its own finding.
        return of(key).filter(_ -> version.content().isReadable())
                .map(layout -> parsed(() -> layout.references(key, version, others)))
                .orElse(Optional.of(List.of()));
    }

    /** Returns the keys that a content refers to. */
    public List<ConfigKey> listedIn(ConfigKey key, Version version) {
        return references(key, version, _ -> Optional.empty()).orElse(List.of()).stream()
                .map(Reference::key)
                .toList();
    }

    private Optional<Layout> of(ConfigKey key) {
        return all.stream().filter(layout -> layout.mayStore(key)).findFirst();
    }

    /**
     * Counts every failure as a content that does not parse. Anybody may store any content, and an
     * exception in a periodic check would end the node.
     */
    private static <T> Optional<T> parsed(Supplier<Optional<T>> parse) {
        try {
            return parse.get();
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }
}
