package dev.pharos.server.service.asset;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.review.ConfigChange.Version;
import dev.pharos.server.service.layout.AssetName;
import dev.pharos.server.service.layout.Layout;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Describes which configurations of a skill or a prompt need each other. */
public record AssetLayout(AssetFormat format) implements Layout {
    @Override
    public Optional<List<Reference>> references(
            ConfigKey key, Version version, Function<ConfigKey, Optional<Version>> others) {
        AssetName name = AssetName.owning(key, version.metadata()).orElse(null);
        if (name == null) {
            return Optional.of(List.of());
        }
        if (hasLostFrontMatter(key, version)) {
            return Optional.empty();
        }
        return listedPaths(name, key, version.content().text())
                .map(
                        versions ->
                                versions.entrySet().stream()
                                        .flatMap(
                                                one ->
                                                        files(
                                                                name,
                                                                one.getKey(),
                                                                one.getValue(),
                                                                others))
                                        .toList());
    }

    /**
     * Returns the paths of each version that a configuration lists, or empty if the text does not
     * parse.
     */
    private Optional<Map<String, List<String>>> listedPaths(
            AssetName name, ConfigKey key, String text) {
        if (key.equals(name.state())) {
            return format.read(text, Asset.class).map(AssetLayout::paths);
        }
        if (name.kind() == AssetName.Kind.PROMPT) {
            return format.read(text, Prompt.class)
                    .filter(prompt -> !prompt.template().isEmpty())
                    .map(
                            prompt ->
                                    key.equals(name.published())
                                            ? Map.of(prompt.version(), List.of(Prompt.FILE))
                                            : Map.of());
        }
        return key.equals(name.published())
                ? format.read(text, AssetStore.Index.class)
                        .filter(_ -> text.contains("\"versions\""))
                        .map(AssetStore.Index::versions)
                : Optional.of(Map.of());
    }

    /**
     * Returns whether a SKILL.md that Pharos has written has lost its front matter. Ignores zero
     * bytes, so that UTF-16 works too.
     */
    private static boolean hasLostFrontMatter(ConfigKey key, Version version) {
        return key.dataId().equals(SkillFiles.MAIN)
                && AssetStore.isComplete(version.metadata())
                && !new String(
                                new AssetFile(SkillFiles.MAIN, version.content().text()).bytes(),
                                UTF_8)
                        .replace("\0", "")
                        .contains("---");
    }

    private static Map<String, List<String>> paths(Asset asset) {
        Map<String, List<String>> paths = new TreeMap<>();
        asset.versions().forEach(one -> paths.put(one.version(), one.files()));
        return paths;
    }

    private static Stream<Reference> files(
            AssetName name,
            String number,
            List<String> paths,
            Function<ConfigKey, Optional<Version>> others) {
        // A prompt without a state may have only NAME.json, so its version file is optional.
        boolean needsAll =
                name.kind() == AssetName.Kind.PROMPT
                        ? others.apply(name.state()).isPresent()
                        : others.apply(name.file(number, SkillFiles.MAIN))
                                .map(main -> AssetStore.isComplete(main.metadata()))
                                .orElse(true);
        return paths.stream().map(path -> new Reference(name.file(number, path), needsAll));
    }

    /** Makes the copy of a public skill private, unless it replaces a public skill. */
    @Override
    public String copied(ConfigKey destination, String text, Optional<Version> replaced) {
        if (!makesPublic(destination, text, replaced)) {
            return text;
        }
        return publicState(text)
                .map(state -> state.withDetails(one -> one.withScope(Asset.Scope.PRIVATE)))
                .map(format::text)
                .orElse(text);
    }

    @Override
    public boolean makesPublic(ConfigKey key, String text, Optional<Version> replaced) {
        return AssetName.isState(key)
                && publicState(text).isPresent()
                && replaced.filter(one -> one.content().isReadable())
                        .flatMap(one -> publicState(one.content().text()))
                        .isEmpty();
    }

    private Optional<Asset> publicState(String text) {
        return format.read(text, Asset.class)
                .filter(state -> state.details().scope() == Asset.Scope.PUBLIC);
    }

    @Override
    public boolean mayStore(ConfigKey key) {
        return AssetName.isPart(key);
    }

    @Override
    public boolean storesSettings(ConfigKey key) {
        return AssetName.isState(key);
    }

    @Override
    public Optional<Map<String, String>> settings(String text) {
        return format.read(text, Asset.class).map(AssetLayout::settings);
    }

    private static Map<String, String> settings(Asset asset) {
        Map<String, String> settings = new TreeMap<>();
        settings.put("scope", asset.details().scope().name());
        settings.put("enabled", String.valueOf(asset.details().enable()));
        settings.put("tags", asset.details().bizTags());
        // A description may be long, so the audit trail shows only its hash.
        settings.put(
                "description", "#" + Integer.toHexString(asset.details().description().hashCode()));
        asset.labels().forEach((label, number) -> settings.put("label:" + label, number));
        for (Asset.Version one : asset.versions()) {
            settings.put("version:" + one.version(), one.status().name().toLowerCase(Locale.ROOT));
        }
        return settings;
    }
}
