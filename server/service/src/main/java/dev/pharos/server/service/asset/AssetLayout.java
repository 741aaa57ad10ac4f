package dev.pharos.server.service.asset;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.review.ConfigChange.Version;
import dev.pharos.server.service.layout.AssetName;
import dev.pharos.server.service.layout.Layout;
import java.util.List;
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
                    .map(
                            prompt ->
                                    key.equals(name.published())
                                            ? Map.of(prompt.version(), List.of(Prompt.FILE))
                                            : Map.of());
        }
        return key.equals(name.published())
                ? format.read(text, AssetStore.Index.class).map(AssetStore.Index::versions)
                : Optional.of(Map.of());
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
        if (!AssetName.isPart(destination)
                || AssetName.isFile(destination)
                || replaced.filter(one -> one.content().isReadable())
                        .flatMap(one -> publicState(one.content().text()))
                        .isPresent()) {
            return text;
        }
        return publicState(text)
                .map(state -> state.withDetails(one -> one.withScope(Asset.Scope.PRIVATE)))
                .map(format::text)
                .orElse(text);
    }

    private Optional<Asset> publicState(String text) {
        return format.read(text, Asset.class)
                .filter(state -> state.details().scope() == Asset.Scope.PUBLIC);
    }

    @Override
    public boolean mayStore(ConfigKey key) {
        return AssetName.isPart(key);
    }
}
