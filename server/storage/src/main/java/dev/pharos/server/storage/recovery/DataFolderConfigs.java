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
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.storage.ConflictException;
import dev.pharos.server.storage.ConflictException.Conflict;
import dev.pharos.server.storage.ConflictPolicy;
import dev.pharos.server.storage.DatabaseStore;
import dev.pharos.server.storage.dialect.Dialect;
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
 * Plans the import of configurations from a node's data folder into MySQL, when the node is
 * switched to MySQL.
 *
 * <p>The nodes of a cluster are switched one at a time. The first node copies all its
 * configurations into the database. Meanwhile, the nodes that still run without MySQL keep
 * accepting changes. Each of these nodes imports the missing changes when it is switched.
 *
 * <p>If a configuration differs between the folder and the database, the history decides which
 * version is older. For example, the version in the folder is older if it appears in the history of
 * the database. Timestamps are not compared.
 *
 * @param former the state in the data folder
 * @param present the state in the database
 * @param isFirst whether this is the first node to import its folder
 * @param copiedHistory the number of the last history row that was imported into the database. The
 *     comparison ignores the database's history up to this row.
 */
record DataFolderConfigs(
        ConfigState.Snapshot former,
        ConfigState.Snapshot present,
        boolean isFirst,
        long copiedHistory) {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");

    private static final int ATTEMPTS_MAX = 40;
    private static final long PAUSE_NANOS = 500_000_000;

    /**
     * The configurations of one side of the import: the data folder or the database. {@code past}
     * has the md5 values of their former versions.
     */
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
     * Returns the commands that write the missing data into the database.
     *
     * @param policy the action to take if a configuration differs and neither version is known to
     *     be older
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
            Optional<Conflict> conflict = add(commands, key, folder, database);
            conflict.ifPresent(conflicts::add);
            if (conflict.isPresent() && policy == ConflictPolicy.FOLDER) {
                Expected expected = new Expected(conflict.get().database(), true);
                folder.formal(key).ifPresent(here -> commands.add(publish(here, expected)));
            }
        }
        if (!conflicts.isEmpty() && policy == ConflictPolicy.STOP) {
            throw new ConflictException(
                    "both the data folder and the database contain configurations ("
                            + folder.views().size()
                            + " in the folder, "
                            + database.views().size()
                            + " in the database), and "
                            + conflicts.size()
                            + " of them differ, for example "
                            + conflicts.getFirst().key()
                            + ". To list the differences, run pharos migrate merge with the same"
                            + " options that you use to start the node. To merge, add --keep"
                            + " database or --keep folder",
                    conflicts);
        }
        if (commands.size() > others) {
            LOG.warn(
                    "copying {} configuration changes from the data folder into the database",
                    commands.size() - others);
        }
        return commands;
    }

    /**
     * Adds the commands that import one configuration. Returns a conflict if it is unknown whether
     * the version in the folder or the version in the database is newer.
     */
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
            LOG.warn(
                    "{} differs between the data folder and the database; the version in the"
                            + " database is used",
                    key);
        }
        List<GrayRelease> known =
                Optional.ofNullable(database.views().get(key))
                        .map(ConfigView::grays)
                        .orElse(List.of());
        if (isFirst && folder.views().containsKey(key) && known.isEmpty()) {
            for (GrayRelease gray : folder.views().get(key).grays()) {
                commands.add(publish(key, gray, Optional.of(Expected.NOTHING)));
            }
        }
        return conflict;
    }

    /**
     * Returns the commands that create the namespaces and capacities that are missing in the
     * database.
     */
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
        for (Map.Entry<Capacity.Scope, Capacity> one : former.capacities().entrySet()) {
            if (!present.capacities().containsKey(one.getKey())) {
                commands.add(limit(one.getKey(), one.getValue()));
            }
        }
        return commands;
    }

    static ConfigCommand limit(Capacity.Scope scope, Capacity capacity) {
        Capacity.Update update =
                new Capacity.Update(
                        Optional.of(capacity.quota()),
                        Optional.of(capacity.contentMax()),
                        Optional.of(capacity.aggregatesMax()),
                        Optional.of(capacity.aggregateMax()));
        return new ConfigCommand.LimitCapacity(scope, update, 0);
    }

    private static ConfigCommand publish(Configuration formal, Expected expected) {
        return new ConfigCommand.Publish(
                formal.key(),
                formal.content(),
                formal.metadata(),
                Optional.empty(),
                // Makes the publish conditional, because another node may be importing the same
                // configuration right now.
                Optional.of(expected),
                formal.modified().author(),
                formal.modified().atMillis());
    }

    static ConfigCommand publish(ConfigKey key, GrayRelease gray, Optional<Expected> expected) {
        ConfigMetadata metadata =
                ConfigMetadata.of(Optional.of(gray.app()), Optional.empty(), Optional.empty());
        return new ConfigCommand.Publish(
                key,
                gray.content(),
                metadata,
                Optional.of(gray.rule()),
                expected,
                gray.modified().author(),
                gray.modified().atMillis());
    }

    /**
     * Writes a group of commands and retries the commands that fail. Retries are needed because a
     * write to a busy database may time out.
     */
    static void appendGroup(DatabaseStore log, List<ConfigCommand> commands) throws IOException {
        List<ConfigCommand> left = commands;
        for (int attempt = 1; !left.isEmpty(); attempt++) {
            List<CompletableFuture<ConfigOutcome>> replies =
                    left.stream().map(one -> log.append(one).toCompletableFuture()).toList();
            List<ConfigCommand> failed = new ArrayList<>();
            for (int i = 0; i < replies.size(); i++) {
                try {
                    if (replies.get(i).join() instanceof ConfigOutcome.Refused refused) {
                        requireHarmless(left.get(i), refused.fault());
                        LOG.info(
                                "a change from the data folder was not copied into the database:"
                                        + " {}",
                                refused.fault().message());
                    }
                } catch (CompletionException e) {
                    if (attempt == ATTEMPTS_MAX) {
                        throw new PhrasedException(
                                new Phrase(
                                                "the configurations of the data folder cannot be"
                                                        + " copied into the database: {reason}")
                                        .with("reason", Phrase.messageOf(StageFailures.cause(e))),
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

    /**
     * Fails if the database cannot store a configuration, because the node would then start without
     * it. A conflict is harmless: another node has imported or changed the configuration.
     */
    private static void requireHarmless(ConfigCommand command, Fault refusal) throws IOException {
        if (command instanceof ConfigCommand.Publish publish
                && refusal instanceof Fault.FailedPrecondition) {
            throw notStorable(publish.key(), refusal.phrase());
        }
    }

    /**
     * Fails if a content is known to be unstorable. This check runs before the first write, so that
     * the database stays unchanged.
     */
    static void requireStorable(Dialect dialect, List<ConfigCommand> commands) throws IOException {
        for (ConfigCommand command : commands) {
            if (command instanceof ConfigCommand.Publish publish) {
                Optional<Phrase> refusal = dialect.refusal(publish.content().text());
                if (refusal.isPresent()) {
                    throw notStorable(publish.key(), refusal.get());
                }
            }
        }
    }

    private static IOException notStorable(ConfigKey key, Phrase reason) {
        return new PhrasedException(
                new Phrase(
                                "the configuration {key} cannot be copied from the data folder into"
                                        + " the database: {reason}. Start the node without the"
                                        + " database settings, change or delete this configuration,"
                                        + " and try again")
                        .with("key", key)
                        .with("reason", reason));
    }
}
