package dev.pharos.server.service.config;

import dev.pharos.core.access.Action;
import dev.pharos.core.config.ConfigCommand.PurgeHistory;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.edit.ConfigLog;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.WholeHistory;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the earlier versions of configurations, and removes old versions.
 *
 * <p>Errors are reported as a {@code FaultException}. Reads fail until this node has caught up. The
 * class is thread-safe.
 */
public record ConfigHistoryService(
        NodeRuntime runtime, ConfigLog log, ConfigStateMachine stateMachine) {
    /**
     * Returns the newest rows of a configuration, newest first. It reads only the memory, so it
     * never blocks. A database can have more rows.
     */
    public List<HistoryRow> recentRows(Caller caller, ConfigKey key) {
        log.access().requireRead(caller, key);
        stateMachine.requireCaughtUp();
        return stateMachine.history(key);
    }

    /** The newest rows of a configuration, newest first, and the number of all its rows. */
    public record Newest(List<HistoryRow> rows, long total) {}

    /**
     * Returns the newest rows of a configuration. A database can have very many rows, so only
     * {@code count} rows are kept in memory. Blocks the caller.
     */
    public Newest newest(Caller caller, ConfigKey key, long count) {
        Deque<HistoryRow> rows = new ArrayDeque<>();
        AtomicLong total = new AtomicLong();
        scan(
                caller,
                key,
                row -> {
                    total.incrementAndGet();
                    rows.addFirst(rows.isEmpty() ? row : row.sharingValuesOf(rows.getFirst()));
                    if (rows.size() > count) {
                        rows.removeLast();
                    }
                });
        return new Newest(List.copyOf(rows), total.get());
    }

    /** Returns a page of the history of a configuration, newest first. Blocks the caller. */
    public Page<HistoryRow> page(Caller caller, ConfigKey key, Page.Request page) {
        Newest newest = newest(caller, key, page.end());
        return Page.ofFirst(newest.rows(), newest.total(), page);
    }

    /** Returns one of the matching rows. {@code choice} gets the older row first. */
    private Optional<HistoryRow> find(
            Caller caller,
            ConfigKey key,
            Predicate<HistoryRow> matches,
            BinaryOperator<HistoryRow> choice) {
        Map<ConfigKey, HistoryRow> found = new HashMap<>();
        scan(
                caller,
                key,
                row -> {
                    if (matches.test(row)) {
                        found.merge(key, row, choice);
                    }
                });
        return Optional.ofNullable(found.get(key));
    }

    /** Passes the rows of a configuration to the consumer, oldest first. */
    private void scan(Caller caller, ConfigKey key, Consumer<HistoryRow> consumer) {
        log.access().requireRead(caller, key);
        stateMachine.requireCaughtUp();
        WholeHistory.orMemoryInOutage(stateMachine).scan(key, consumer);
    }

    /**
     * Throws a {@code Denied} fault if the caller may read nothing in a namespace. Call it before a
     * scan of the namespace, which is expensive for a database.
     */
    public void requireSomeRead(Caller caller, Namespace namespace) {
        stateMachine.requireCaughtUp();
        Resource all = Resource.configs(namespace);
        if (!log.access().permits(caller, Action.READ, all)) {
            List<ConfigKey> keys =
                    Stream.concat(
                                    stateMachine.formal(namespace).byId().values().stream()
                                            .map(Configuration::key),
                                    stateMachine.historyRows().map(HistoryRow::key))
                            .filter(key -> key.namespace().equals(namespace))
                            .distinct()
                            .toList();
            var _ = log.access().readable(caller, all, keys, Resource::of);
        }
    }

    /**
     * Returns the newest row of each main version in a namespace. The caller must filter the rows
     * by permission. Blocks the caller.
     */
    public Collection<HistoryRow> newestRows(Caller caller, Namespace namespace) {
        requireSomeRead(caller, namespace);
        Map<ConfigKey, HistoryRow> newest = new HashMap<>();
        WholeHistory.orMemoryInOutage(stateMachine)
                .scan(
                        namespace,
                        row -> {
                            if (row.gray().isEmpty()) {
                                newest.put(row.key(), row);
                            }
                        });
        return newest.values();
    }

    /**
     * Returns a history row together with its content and metadata. Blocks the caller. Throws an
     * {@code Unavailable} fault if the content cannot be read.
     */
    public Optional<HistoryRow.RowWithBody> row(Caller caller, long number) {
        Optional<HistoryRow.RowWithBody> found = row(number);
        Phrase shown = new Phrase("history row {number}").with("number", number);
        found.ifPresent(row -> log.access().requireRead(caller, row.body().key(), shown));
        return found;
    }

    private Optional<HistoryRow.RowWithBody> row(long number) {
        return stateMachine.findConclusively(() -> stateMachine.historyRow(number));
    }

    /**
     * Returns a history row of the given configuration, together with its content and metadata.
     * Blocks the caller.
     *
     * <p>Throws a {@code Denied} fault if the row belongs to another configuration. The message
     * does not name the other configuration, because the caller may have no right to see it.
     */
    public Optional<HistoryRow.RowWithBody> row(Caller caller, ConfigKey key, long number) {
        log.access().requireRead(caller, key);
        Optional<HistoryRow.RowWithBody> past = row(number);
        if (past.isPresent() && !past.get().body().key().equals(key)) {
            throw foreign(new Phrase("history row {number}").with("number", number), key);
        }
        return past;
    }

    /**
     * The version that a change has produced.
     *
     * @param row the history row that holds this version, or empty for the current version
     */
    public record Successor(ConfigContent content, Optional<HistoryRow.RowWithBody> row) {}

    /**
     * Returns the version that the change of a history row has produced, or empty for a removal.
     * The row of an update holds the old version, so the new one is in the next row or is still
     * current. Blocks the caller.
     */
    public Optional<Successor> successor(Caller caller, HistoryRow.RowWithBody change) {
        HistoryRow row = change.row();
        // The view comes first, so that a concurrent change is found among the rows.
        Optional<ConfigView> view = stateMachine.view(row.key());
        Optional<String> gray = row.gray().map(GrayRelease.Rule::name);
        Optional<HistoryRow> next =
                find(
                        caller,
                        row.key(),
                        one ->
                                one.number() > row.number()
                                        && one.gray().map(GrayRelease.Rule::name).equals(gray),
                        (older, _) -> older);
        return switch (row.operation()) {
            case DELETE -> Optional.empty();
            case INSERT -> Optional.of(successor(change));
            case UPDATE ->
                    next.isEmpty()
                            ? view.flatMap(now -> now.content(gray))
                                    .map(content -> new Successor(content, Optional.empty()))
                            : next.filter(one -> one.operation() != HistoryRow.Operation.INSERT)
                                    .flatMap(one -> row(one.number()))
                                    .map(ConfigHistoryService::successor);
        };
    }

    private static Successor successor(HistoryRow.RowWithBody row) {
        return new Successor(row.body().content(), Optional.of(row));
    }

    /**
     * Returns the content that the configuration with this id had before its last update. Blocks
     * the caller. Fails in the same way as {@link #row(Caller, ConfigKey, long)}.
     */
    public Optional<HistoryRow.RowWithBody> previous(Caller caller, ConfigKey key, long id) {
        log.access().requireRead(caller, key);
        Optional<Configuration> config =
                stateMachine.findConclusively(() -> stateMachine.formal(id));
        if (config.isPresent() && !config.get().key().equals(key)) {
            throw foreign(new Phrase("configuration {id}").with("id", id), key);
        }
        return config.flatMap(
                _ ->
                        find(
                                        caller,
                                        key,
                                        row ->
                                                row.gray().isEmpty()
                                                        && row.operation()
                                                                == HistoryRow.Operation.UPDATE,
                                        (_, newer) -> newer)
                                .flatMap(row -> row(row.number())));
    }

    private static FaultException foreign(Phrase subject, ConfigKey requested) {
        return FaultException.denied(
                new Phrase("read"),
                new Phrase("{subject}: it does not belong to {requested}")
                        .with("subject", subject)
                        .with("requested", requested));
    }

    /**
     * Removes history rows that are older than a time. If a configuration has more than {@code
     * keepMax} rows, its oldest rows are removed too.
     */
    public CompletionStage<Void> purge(long beforeMillis, int keepMax) {
        return log.append(new PurgeHistory(beforeMillis, keepMax, runtime.millis()));
    }
}
