package dev.pharos.server.storage.recovery;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.Capacity;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.config.HistoryRow.VersionKey;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.store.Decryption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * Computes the commands that change the tables from the present state to the wanted state.
 *
 * @param isExact whether the tables must become an exact copy of the wanted state. If true, the
 *     commands also remove extra data, and overwrite later versions.
 */
record StateDifference(
        ConfigState.Snapshot present,
        ConfigState.Snapshot wanted,
        boolean isExact,
        Decryption decryption) {
    /**
     * The author that is recorded when a restore removes a configuration that is not in the backup.
     */
    private static final Author RESTORE = new Author("pharos restore", "");

    /** Returns the commands for configurations and gray releases. */
    List<ConfigCommand> ofConfigs() {
        Map<ConfigKey, ConfigView> left = new TreeMap<>();
        present.views().forEach(view -> left.put(view.key(), view));
        List<ConfigCommand> commands = new ArrayList<>();
        BiPredicate<ConfigKey, ConfigContent> stays = laterVersions();
        BiFunction<VersionKey, ConfigContent, Optional<Author>> remover = removals();
        for (ConfigView view : wanted.views()) {
            ConfigView there = left.remove(view.key());
            add(commands, there == null ? empty(view.key()) : there, view, stays, remover);
        }
        left.values().forEach(there -> add(commands, there, empty(there.key()), stays, remover));
        return commands;
    }

    private static ConfigView empty(ConfigKey key) {
        return new ConfigView(key, Optional.empty(), List.of(), 0);
    }

    private void add(
            List<ConfigCommand> commands,
            ConfigView there,
            ConfigView view,
            BiPredicate<ConfigKey, ConfigContent> stays,
            BiFunction<VersionKey, ConfigContent, Optional<Author>> remover) {
        if (view.formal().isPresent()) {
            Configuration formal = view.formal().get();
            if (there.formal()
                    .filter(one -> isSame(one, formal) || stays.test(view.key(), one.content()))
                    .isEmpty()) {
                commands.add(
                        new ConfigCommand.Publish(
                                view.key(),
                                formal.content(),
                                explicit(formal.metadata()),
                                Optional.empty(),
                                Optional.empty(),
                                formal.modified().author(),
                                0));
            }
        } else {
            there.formal()
                    .flatMap(one -> remover.apply(new VersionKey(view.key(), ""), one.content()))
                    .ifPresent(by -> commands.add(new ConfigCommand.Remove(view.key(), by, 0)));
        }
        for (GrayRelease gray : view.grays()) {
            if (there.gray(gray.rule().name())
                    .filter(one -> isSame(one, gray) || stays.test(view.key(), one.content()))
                    .isEmpty()) {
                commands.add(DataFolderConfigs.publish(view.key(), gray, Optional.empty()));
            }
        }
        for (GrayRelease gray : there.grays()) {
            String name = gray.rule().name();
            if (view.gray(name).isEmpty()) {
                remover.apply(new VersionKey(view.key(), name), gray.content())
                        .ifPresent(
                                by ->
                                        commands.add(
                                                new ConfigCommand.RemoveGray(
                                                        view.key(), name, by, 0)));
            }
        }
    }

    /**
     * Selects the versions in the tables that were written after the wanted state. That is proven
     * only if the tables have the last change of that state, and its history lacks the version.
     */
    private BiPredicate<ConfigKey, ConfigContent> laterVersions() {
        if (isExact || !hasLastChange()) {
            return (_, _) -> false;
        }
        return knownContents().negate();
    }

    /**
     * Returns the author of the removal, for a version that only the tables have. Unless the copy
     * is exact, the version is removed only if the tables have lost its removal, and the wanted
     * history knows its content.
     */
    private BiFunction<VersionKey, ConfigContent, Optional<Author>> removals() {
        if (isExact) {
            return (_, _) -> Optional.of(RESTORE);
        }
        Map<VersionKey, Author> lost = new HashMap<>();
        // Without a common row, nothing shows that the tables are an earlier state.
        long lastCommon =
                commonRows().stream().mapToLong(HistoryRow::number).max().orElse(Long.MAX_VALUE);
        for (HistoryRow row : wanted.history()) {
            if (row.number() > lastCommon && row.operation() == HistoryRow.Operation.DELETE) {
                lost.put(row.versionKey(), row.changed().author());
            }
        }
        BiPredicate<ConfigKey, ConfigContent> known = knownContents();
        return (version, content) ->
                Optional.ofNullable(lost.get(version))
                        .filter(_ -> known.test(version.key(), content));
    }

    /**
     * Lists the items that exist only in the tables, and whose removal may have been lost.
     * Namespaces have no history.
     *
     * @param recordsGrays whether the history has rows for gray releases
     */
    List<Phrase> unexplained(boolean recordsGrays) {
        Set<Namespace> namespaces =
                wanted.namespaces().stream()
                        .map(NamespaceDefinition::namespace)
                        .collect(Collectors.toSet());
        List<Phrase> names = new ArrayList<>();
        for (NamespaceDefinition one : present.namespaces()) {
            if (!namespaces.contains(one.namespace())) {
                names.add(new Phrase("the namespace {id}").with("id", one.namespace().id()));
            }
        }
        Map<ConfigKey, ConfigView> views = new HashMap<>();
        wanted.views().forEach(view -> views.put(view.key(), view));
        boolean sharesHistory = !commonRows().isEmpty();
        for (ConfigView there : present.views()) {
            ConfigView view = views.getOrDefault(there.key(), empty(there.key()));
            if (!sharesHistory && there.formal().isPresent() && view.formal().isEmpty()) {
                names.add(new Phrase("the configuration {name}").with("name", there.key()));
            }
            for (GrayRelease gray : there.grays()) {
                if (!(sharesHistory && recordsGrays) && view.gray(gray.rule().name()).isEmpty()) {
                    names.add(
                            new Phrase("the gray release {gray} of {name}")
                                    .with("gray", gray.rule().name())
                                    .with("name", there.key()));
                }
            }
        }
        return names;
    }

    /** Selects the contents that the wanted history has, in plain text or under any key. */
    private BiPredicate<ConfigKey, ConfigContent> knownContents() {
        Set<Map.Entry<ConfigKey, String>> known = new HashSet<>();
        wanted.history().forEach(row -> known.add(Map.entry(row.key(), row.md5())));
        return (key, content) ->
                decryption.storedMd5s(key, content).stream()
                        .anyMatch(md5 -> known.contains(Map.entry(key, md5)));
    }

    /** Returns whether the tables have the newest history row of the wanted state. */
    boolean hasLastChange() {
        return RowIdentity.hasNewest(commonRows(), wanted);
    }

    /** Returns the history rows that both the tables and the wanted state have. */
    List<HistoryRow> commonRows() {
        return RowIdentity.common(present, wanted);
    }

    private static boolean isSame(Configuration one, Configuration other) {
        return one.content().equals(other.content())
                && explicit(one.metadata()).equals(explicit(other.metadata()));
    }

    private static boolean isSame(GrayRelease one, GrayRelease other) {
        return one.rule().equals(other.rule()) && one.content().md5().equals(other.content().md5());
    }

    /**
     * Normalizes the metadata of a configuration.
     *
     * <p>A missing application name or tag list becomes an empty value, so that publishing it
     * clears the stored value. In the remaining fields, an empty text becomes {@code
     * Optional.empty()}, because the tables do not distinguish the two.
     */
    private static ConfigMetadata explicit(ConfigMetadata metadata) {
        ConfigMetadata given = metadata.withoutEmpty();
        return given.withAppAndTags(
                metadata.app().or(() -> Optional.of("")),
                metadata.tags().or(() -> Optional.of(List.of())));
    }

    /** Returns the commands for namespaces and capacities. */
    List<ConfigCommand> ofNamespaces() {
        Map<Namespace, NamespaceDefinition> left = new TreeMap<>();
        present.namespaces().forEach(one -> left.put(one.namespace(), one));
        List<ConfigCommand> commands = new ArrayList<>();
        for (NamespaceDefinition one : wanted.namespaces()) {
            NamespaceDefinition there = left.remove(one.namespace());
            if (there == null) {
                commands.add(
                        new ConfigCommand.CreateNamespace(
                                one.namespace(), one.name(), one.desc(), 0));
            }
            boolean isSame =
                    there == null
                            ? !one.removed()
                            : one.name().equals(there.name())
                                    && one.desc().equals(there.desc())
                                    && one.removed() == there.removed();
            if (!isSame) {
                commands.add(
                        new ConfigCommand.UpdateNamespace(
                                one.namespace(), one.name(), one.desc(), one.removed(), 0));
            }
        }
        Map<Capacity.Scope, Capacity> capacities = new TreeMap<>(wanted.capacities());
        if (isExact) {
            for (Namespace namespace : left.keySet()) {
                commands.add(new ConfigCommand.RemoveNamespace(namespace, 0));
            }
            present.capacities()
                    .keySet()
                    .forEach(scope -> capacities.putIfAbsent(scope, Capacity.STANDARD));
        }
        for (Map.Entry<Capacity.Scope, Capacity> one : capacities.entrySet()) {
            if (!one.getValue().equals(present.capacities().get(one.getKey()))) {
                commands.add(DataFolderConfigs.limit(one.getKey(), one.getValue()));
            }
        }
        return commands;
    }
}
