package dev.pharos.server.service.asset;

import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.asset.Asset.Status;
import dev.pharos.server.service.asset.Asset.Version;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.config.edit.InternalConfigs;
import dev.pharos.server.service.layout.AssetName;
import dev.pharos.server.service.layout.AssetName.Kind;
import dev.pharos.server.service.versioned.VersionStore;
import dev.pharos.server.service.versioned.VersionStore.Document;
import dev.pharos.server.spi.Caller;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores skills and prompts as configurations. See docs/decisions/0037.
 *
 * <p>Nacos' configurations say what clients get. One more configuration, the state, holds
 * everything else. Where both differ, Nacos' configurations win, because Nacos or a link may have
 * changed them.
 *
 * <p>Errors are reported as in {@link VersionStore}. The class is thread-safe, and may block.
 */
record AssetStore(VersionStore store, AssetFormat format) {
    /**
     * Marks the files that Pharos has written. Their version has no file without a configuration.
     */
    static final String COMPLETE_TAG = "pharos.all-files-stored";

    /**
     * The index of a skill, in Nacos' format.
     *
     * @param versions the paths of the files of each online version
     */
    record Index(Map<String, String> labels, Map<String, List<String>> versions) {
        Index {
            labels = new TreeMap<>(Map.copyOf(labels));
            versions = new TreeMap<>(Map.copyOf(versions));
            versions.replaceAll((_, paths) -> List.copyOf(paths));
        }
    }

    /** An asset with the documents that it was read from, for a compare-and-set. */
    record Loaded(
            AssetName name,
            Asset asset,
            Document state,
            Document published,
            List<Configuration> owned) {}

    /** Returns the readable configurations of each skill and prompt in a namespace. */
    Map<AssetName, List<Configuration>> scan(Caller caller, Namespace namespace) {
        return grouped(
                store.configs().all(caller, namespace),
                config -> AssetName.owning(config.key(), config.metadata()));
    }

    /** Groups configurations by a key, and skips each configuration that has no key. */
    private static <K> Map<K, List<Configuration>> grouped(
            List<Configuration> configs, Function<Configuration, Optional<K>> keyOf) {
        Map<K, List<Configuration>> groups = new HashMap<>();
        for (Configuration config : configs) {
            keyOf.apply(config)
                    .ifPresent(
                            key -> groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(config));
        }
        return groups;
    }

    /**
     * Reads an asset. A missing asset has no versions.
     *
     * @param owned the configurations of the asset. Files that belong to no known version count as
     *     an offline version, because only Nacos' tables say whether they are a draft.
     */
    Loaded load(Caller caller, AssetName name, List<Configuration> owned) {
        Document state = store.read(caller, name.state());
        Document published = store.read(caller, name.published());
        Asset stored = parse(state, Asset.class).orElse(Asset.NEW);
        Map<String, Version> versions = versionsOf(owned);
        stored.versions().forEach(one -> versions.put(one.version(), one));

        Optional<Index> index =
                name.kind() == Kind.SKILL
                        ? parse(published, Index.class)
                        : parse(published, Prompt.class).map(latest -> indexWith(stored, latest));
        Map<String, String> labels =
                new HashMap<>(index.map(Index::labels).orElse(stored.labels()));
        if (index.isPresent()) {
            applyStatuses(index.get(), versions);
        } else if (name.kind() == Kind.PROMPT) {
            labels.remove(Asset.LATEST);
        }
        boolean isEnabled =
                index.isPresent()
                        || name.kind() == Kind.PROMPT
                        || (stored.details().enable() && stored.numbers(Status.ONLINE).isEmpty());
        Asset asset =
                new Asset(
                        stored.details().withEnable(isEnabled),
                        labels,
                        List.copyOf(versions.values()));
        return new Loaded(name, asset, state, published, owned);
    }

    /** Makes exactly the versions online that the index lists. */
    private static void applyStatuses(Index index, Map<String, Version> versions) {
        versions.replaceAll(
                (_, one) ->
                        one.status() == Status.ONLINE
                                ? one.with(Status.OFFLINE, one.files())
                                : one);
        for (var listed : index.versions().entrySet()) {
            var unknown = new Version(listed.getKey(), Status.ONLINE, "", "", 0, listed.getValue());
            versions.merge(
                    listed.getKey(),
                    unknown,
                    (known, _) -> known.with(Status.ONLINE, unknown.files()));
        }
    }

    private static Map<String, Version> versionsOf(List<Configuration> owned) {
        Map<String, Version> versions = new HashMap<>();
        grouped(owned, config -> AssetName.versionAt(config.key()))
                .forEach((number, files) -> versions.put(number, offline(number, files)));
        return versions;
    }

    private static Version offline(String number, List<Configuration> files) {
        Configuration.AuditStamp stamp = files.getFirst().modified();
        List<String> paths = files.stream().map(one -> AssetName.pathAt(one.key())).toList();
        return new Version(
                number, Status.OFFLINE, stamp.author().user(), "", stamp.atMillis(), paths);
    }

    private static Index index(Asset asset) {
        return new Index(
                asset.labels(),
                asset.versions().stream()
                        .filter(one -> one.status() == Status.ONLINE)
                        .collect(Collectors.toMap(Version::version, Version::files)));
    }

    private static Index indexWith(Asset prompt, Prompt latest) {
        Index index = index(prompt);
        index.labels().put(Asset.LATEST, latest.version());
        index.versions().put(latest.version(), List.of(Prompt.FILE));
        return index;
    }

    /**
     * Returns the edits that change an asset. New files come first and removed files last, so that
     * the index never lists a missing file. An asset without versions is removed.
     *
     * @param drafted the files of the new draft, by their keys
     */
    List<ConfigEdit> edits(
            Caller caller, Loaded before, Asset after, Map<ConfigKey, AssetFile> drafted) {
        AssetName name = before.name();
        List<ConfigEdit> edits = new ArrayList<>();
        for (Map.Entry<ConfigKey, AssetFile> file : drafted.entrySet()) {
            Document former = store.read(caller, file.getKey());
            edits.add(
                    former.put(
                            file.getValue().stored(), "text", name.name(), List.of(COMPLETE_TAG)));
        }

        Optional<String> published = published(caller, name, after, drafted);
        if (!published.equals(before.published().text())) {
            if (name.kind() == Kind.PROMPT) {
                before.asset()
                        .latest()
                        .flatMap(former -> prompts().savedEdit(caller, name, former))
                        .ifPresent(edits::add);
            }
            edits.add(replace(before.published(), name, published));
        }
        Optional<String> state =
                Optional.of(after).filter(one -> !one.versions().isEmpty()).map(format::text);
        edits.add(replace(before.state(), name, state));

        obsoleteFiles(before, after).stream()
                .map(key -> store.read(caller, key))
                .filter(file -> file.config().isPresent())
                .forEach(file -> edits.add(file.remove()));
        return edits;
    }

    /**
     * Returns the edits that remove an asset, with the index first. It also works for a damaged
     * asset.
     */
    List<ConfigEdit> removal(Caller caller, AssetName name, List<Configuration> owned) {
        List<ConfigKey> indexes = List.of(name.published(), name.state());
        // Also removes the files that the indexes list. The argument "owned" omits unreadable
        // files, and groups that Nacos has hashed.
        InternalConfigs internal = store.configs().internal();
        Stream<ConfigKey> listed =
                indexes.stream()
                        .flatMap(
                                key ->
                                        internal
                                                .find(key)
                                                .map(index -> internal.listedIn(key, index))
                                                .orElse(List.of())
                                                .stream());
        return Stream.concat(
                        Stream.concat(indexes.stream(), listed),
                        owned.stream().map(Configuration::key))
                .distinct()
                .map(key -> replace(store.read(caller, key), name, Optional.empty()))
                .toList();
    }

    /**
     * Returns the files to remove. The result includes the unlisted files of a removed version or
     * asset. An import can leave such files.
     */
    private static Set<ConfigKey> obsoleteFiles(Loaded before, Asset after) {
        AssetName name = before.name();
        Set<ConfigKey> obsolete = new TreeSet<>(keys(name, before.asset()).toList());
        // Each version has its own group.
        Set<String> removedGroups = new TreeSet<>(obsolete.stream().map(ConfigKey::group).toList());
        keys(name, after).map(ConfigKey::group).forEach(removedGroups::remove);
        before.owned().stream()
                .map(Configuration::key)
                .filter(key -> after.versions().isEmpty() || removedGroups.contains(key.group()))
                .forEach(obsolete::add);
        obsolete.removeAll(List.of(name.state(), name.published()));
        keys(name, after).forEach(obsolete::remove);
        return obsolete;
    }

    private Optional<String> published(
            Caller caller, AssetName name, Asset asset, Map<ConfigKey, AssetFile> drafted) {
        if (name.kind() == Kind.SKILL) {
            return Optional.of(index(asset))
                    .filter(index -> asset.details().enable() && !index.versions().isEmpty())
                    .map(format::text);
        }
        return asset.latest()
                .map(
                        number ->
                                Optional.ofNullable(drafted.get(name.file(number, Prompt.FILE)))
                                        .map(AssetFile::stored)
                                        .orElseGet(() -> prompts().text(caller, name, number)));
    }

    private static ConfigEdit replace(Document document, AssetName name, Optional<String> json) {
        if (json.isPresent()) {
            return document.put(json.get(), name.name(), List.of());
        }
        return document.config().isPresent() ? document.remove() : document.keep();
    }

    private static Stream<ConfigKey> keys(AssetName name, Asset asset) {
        return asset.versions().stream()
                .flatMap(one -> one.files().stream().map(path -> name.file(one.version(), path)));
    }

    /**
     * Returns the configurations of a version's files, by path. Nacos may list a file that it never
     * stored, so that file is skipped. If Pharos wrote the version, a missing file is an error.
     */
    Map<String, Configuration> files(
            Caller caller, AssetName name, String version, List<String> paths) {
        Configuration main = require(store.read(caller, name.file(version, SkillFiles.MAIN)));
        boolean isComplete = isComplete(main.metadata());
        Map<String, Configuration> files = new TreeMap<>();
        for (String path : paths) {
            Document file = store.read(caller, name.file(version, path));
            if (isComplete || file.config().isPresent()) {
                files.put(path, require(file));
            }
        }
        return files;
    }

    /** Returns whether the metadata of a SKILL.md says that each listed file was stored. */
    static boolean isComplete(ConfigMetadata main) {
        return main.tags().orElse(List.of()).contains(COMPLETE_TAG);
    }

    PromptVersions prompts() {
        return new PromptVersions(this);
    }

    <T> Optional<T> read(Caller caller, ConfigKey key, Class<T> type) {
        return parse(store.read(caller, key), type);
    }

    <T> Optional<T> parse(Document document, Class<T> type) {
        return document.text()
                .map(text -> format.read(text, type).orElseThrow(() -> damaged(document.key())));
    }

    static Configuration require(Document document) {
        return document.config().orElseThrow(() -> damaged(document.key()));
    }

    /** Returns an {@code Unavailable} fault, because clients take "not found" for a deletion. */
    static FaultException damaged(ConfigKey key) {
        return FaultException.unavailable(
                new Phrase(
                                "configuration {key}, which stores a part of a skill"
                                        + " or prompt, is missing or damaged")
                        .with("key", key),
                new Phrase("roll it back in its history, or delete the skill or prompt"));
    }
}
