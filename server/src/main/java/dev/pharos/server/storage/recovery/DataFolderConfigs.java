package dev.pharos.server.storage.recovery;

import dev.pharos.core.config.Capacity;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.storage.ConflictException;
import dev.pharos.server.storage.ConflictException.Conflict;
import dev.pharos.server.storage.ConflictPolicy;
import dev.pharos.server.storage.DatabaseStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Configurations that a data folder has from before MySQL was chosen. The first node that starts
 * copies them into a database that has no others.
 *
 * <p>The nodes of a cluster are switched one after the other, and those that remain go on writing
 * to their log. So each node also brings what has changed there since. Of two versions, the one
 * that the other side has in its history is the older one; clocks decide nothing.
 *
 * @param former state in the data folder
 * @param present state in the database
 * @param isFirst whether no node has copied anything yet
 * @param copiedHistory last history row in the database that was copied from a data folder; those
 *     rows do not show which version is the older one
 */
record DataFolderConfigs(
        ConfigState.Snapshot former,
        ConfigState.Snapshot present,
        boolean isFirst,
        long copiedHistory) {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");
    private static final int AT_ONCE = 100;
    private static final int ATTEMPTS_MAX = 40;
    private static final long PAUSE_NANOS = 500_000_000;

    /** Content of a configuration, and those that it had before. */
    private record Versions(Map<ConfigKey, ConfigView> views, Map<ConfigKey, Set<String>> past) {
        static Versions of(ConfigState.Snapshot state, long ignoredRows) {
            Map<ConfigKey, ConfigView> views = new TreeMap<>();
            state.views().forEach(view -> views.put(view.key(), view));
            Map<ConfigKey, Set<String>> past = new HashMap<>();
            for (HistoryRow row : state.history()) {
                if (row.gray().isEmpty() && row.number() > ignoredRows) {
                    past.computeIfAbsent(row.key(), _ -> new HashSet<>()).add(row.md5());
                }
            }
            return new Versions(views, past);
        }

        Optional<Configuration> formal(ConfigKey key) {
            return Optional.ofNullable(views.get(key)).flatMap(ConfigView::formal);
        }

        boolean had(ConfigKey key, String md5) {
            return past.getOrDefault(key, Set.of()).contains(md5);
        }
    }

    /**
     * Returns the changes that bring what the database lacks.
     *
     * @param policy applies when both have other configurations
     */
    List<ConfigCommand> commands(ConflictPolicy policy) throws ConflictException {
        Versions folder = Versions.of(former, 0);
        Versions database = Versions.of(present, copiedHistory);
        List<ConfigCommand> commands = new ArrayList<>(ofNamespaces());
        int others = commands.size();
        Set<ConfigKey> keys = new TreeSet<>(folder.views().keySet());
        keys.addAll(database.views().keySet());
        List<Conflict> conflicts = new ArrayList<>();
        for (ConfigKey key : keys) {
            add(commands, key, folder, database)
                    .ifPresent(
                            conflict -> {
                                conflicts.add(conflict);
                                resolve(conflict, folder, policy).ifPresent(commands::add);
                            });
        }
        if (!conflicts.isEmpty() && policy == ConflictPolicy.STOP) {
            throw new ConflictException(
                    "both the data folder and the database have configurations, "
                            + folder.views().size()
                            + " and "
                            + database.views().size()
                            + ", which differ in "
                            + conflicts.size()
                            + ", for example "
                            + conflicts.getFirst().key()
                            + " (expected: pharos migrate merge, with the flags of this start,"
                            + " lists them, and merges them with --keep)",
                    conflicts);
        }
        if (commands.size() > others) {
            LOG.warn(
                    "copying {} changes of configurations from the data folder into the database",
                    commands.size() - others);
        }
        return commands;
    }

    /** Writes the changes. */
    static void append(DatabaseStore log, List<ConfigCommand> commands) throws IOException {
        for (int from = 0; from < commands.size(); from += AT_ONCE) {
            int to = Math.min(from + AT_ONCE, commands.size());
            appendGroup(log, commands.subList(from, to));
        }
    }

    /** Returns the change of a configuration that differs; empty if the database stays valid. */
    private static Optional<ConfigCommand> resolve(
            Conflict conflict, Versions folder, ConflictPolicy policy) {
        return policy == ConflictPolicy.FOLDER
                ? folder.formal(conflict.key())
                        .map(here -> publish(here, new Expected(conflict.database(), true)))
                : Optional.empty();
    }

    /** Adds the changes of a configuration, or returns the conflict. */
    private Optional<Conflict> add(
            List<ConfigCommand> commands, ConfigKey key, Versions folder, Versions database) {
        Optional<Conflict> conflict = Optional.empty();
        Optional<Configuration> here = folder.formal(key);
        Optional<Configuration> there = database.formal(key);
        String ours = here.map(one -> one.content().md5()).orElse(ConfigContent.NO_MD5);
        String theirs = there.map(one -> one.content().md5()).orElse(ConfigContent.NO_MD5);
        boolean isOlder = here.isPresent() ? database.had(key, ours) : there.isEmpty();
        boolean isNewer = there.isEmpty() || folder.had(key, theirs);
        if (!ours.equals(theirs) && !isOlder && isNewer) {
            commands.add(
                    here.isPresent()
                            ? publish(here.get(), new Expected(theirs, true))
                            : new ConfigCommand.Remove(
                                    key, there.orElseThrow().modified().author(), 0));
        } else if (!ours.equals(theirs) && !isOlder && isFirst) {
            conflict = Optional.of(new Conflict(key, ours, theirs));
        } else if (!ours.equals(theirs) && !isOlder && here.isPresent()) {
            LOG.warn("{} differs in the data folder; that of the database is valid", key);
        }
        List<GrayRelease> known =
                Optional.ofNullable(database.views().get(key))
                        .map(ConfigView::grays)
                        .orElse(List.of());
        if (isFirst && folder.views().containsKey(key) && known.isEmpty()) {
            folder.views()
                    .get(key)
                    .grays()
                    .forEach(
                            gray ->
                                    commands.add(
                                            publish(key, gray, Optional.of(Expected.NOTHING))));
        }
        return conflict;
    }

    /** Returns the commands that create namespaces and capacities which the database lacks. */
    private List<ConfigCommand> ofNamespaces() {
        List<ConfigCommand> commands = new ArrayList<>();
        for (NamespaceDefinition one : former.namespaces()) {
            if (isFirst
                    && present.namespaces().stream()
                            .noneMatch(other -> other.namespace().equals(one.namespace()))) {
                commands.add(
                        new ConfigCommand.CreateNamespace(
                                one.namespace(), one.name(), one.desc(), one.createdMillis()));
            }
        }
        former.capacities()
                .forEach(
                        (scope, capacity) -> {
                            if (!present.capacities().containsKey(scope)) {
                                commands.add(
                                        new ConfigCommand.LimitCapacity(
                                                scope, update(capacity), 0));
                            }
                        });
        return commands;
    }

    static Capacity.Update update(Capacity capacity) {
        return new Capacity.Update(
                Optional.of(capacity.quota()),
                Optional.of(capacity.contentMax()),
                Optional.of(capacity.aggregatesMax()),
                Optional.of(capacity.aggregateMax()));
    }

    private static ConfigCommand publish(Configuration formal, Expected expected) {
        return new ConfigCommand.Publish(
                formal.key(),
                formal.content(),
                formal.metadata(),
                Optional.empty(),
                Optional.of(expected), // another node may copy the same at this moment
                formal.modified().author(),
                formal.modified().atMillis());
    }

    static ConfigCommand publish(ConfigKey key, GrayRelease gray, Optional<Expected> expected) {
        ConfigMetadata metadata =
                new ConfigMetadata(
                        Optional.of(gray.app()),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        return new ConfigCommand.Publish(
                key,
                gray.content(),
                metadata,
                Optional.of(gray.rule()),
                expected,
                gray.modified().author(),
                gray.modified().atMillis());
    }

    /** Repeats commands that fail, because a busy database may not answer in time at first. */
    private static void appendGroup(DatabaseStore log, List<ConfigCommand> commands)
            throws IOException {
        List<ConfigCommand> left = commands;
        for (int attempt = 1; !left.isEmpty(); attempt++) {
            List<CompletableFuture<ConfigOutcome>> replies =
                    left.stream().map(one -> log.append(one).toCompletableFuture()).toList();
            List<ConfigCommand> failed = new ArrayList<>();
            for (int i = 0; i < replies.size(); i++) {
                try {
                    if (replies.get(i).join() instanceof ConfigOutcome.Refused refused) {
                        LOG.info("not copied: {}", refused.fault().message());
                    }
                } catch (CompletionException e) {
                    if (attempt == ATTEMPTS_MAX) {
                        throw new IOException(
                                "the configurations of the data folder cannot be copied into the"
                                        + " database: "
                                        + StageFailures.cause(e).getMessage(),
                                e);
                    }
                    failed.add(left.get(i));
                }
            }
            left = failed;
            if (!left.isEmpty()) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }
}
