package dev.pharos.server.service.config;

import dev.pharos.core.config.ConfigCommand.PurgeHistory;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.state.ConfigStateMachine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Reads the earlier versions of configurations, and removes old versions.
 *
 * <p>Errors are reported as a {@code FaultException}. Reads fail until this node has caught up. The
 * class is thread-safe.
 */
public record ConfigHistoryService(
        NodeRuntime runtime, ConfigWriter writer, ConfigStateMachine stateMachine) {
    /** Returns the history of a configuration, newest first. */
    public List<HistoryRow> rows(Caller caller, ConfigKey key) {
        writer.access().requireRead(caller, key);
        return rows(key);
    }

    private List<HistoryRow> rows(ConfigKey key) {
        stateMachine.requireCaughtUp();
        return stateMachine.history(key);
    }

    /**
     * Returns a history row together with its content and metadata. Blocks the caller. Throws an
     * {@code Unavailable} fault if the content cannot be read.
     */
    public Optional<HistoryRow.RowWithBody> row(Caller caller, long number) {
        Optional<HistoryRow.RowWithBody> found = row(number);
        found.ifPresent(
                row ->
                        writer.access()
                                .requireRead(
                                        caller,
                                        row.body().key(),
                                        new Phrase("history row {number}", "历史记录 {number}")
                                                .with(number)));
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
        writer.access().requireRead(caller, key);
        Optional<HistoryRow.RowWithBody> past = row(number);
        if (past.isPresent() && !past.get().body().key().equals(key)) {
            throw foreign(new Phrase("history row {number}", "历史记录 {number}").with(number), key);
        }
        return past;
    }

    /**
     * Returns the content that the configuration with this id had before its last update. Blocks
     * the caller. Fails in the same way as {@link #row(Caller, ConfigKey, long)}.
     */
    public Optional<HistoryRow.RowWithBody> previous(Caller caller, ConfigKey key, long id) {
        writer.access().requireRead(caller, key);
        Optional<Configuration> config =
                stateMachine.findConclusively(() -> stateMachine.formal(id));
        if (config.isPresent() && !config.get().key().equals(key)) {
            throw foreign(new Phrase("configuration {id}", "配置 {id}").with(id), key);
        }
        return config.flatMap(
                _ ->
                        rows(key).stream()
                                .filter(row -> row.gray().isEmpty())
                                .filter(row -> row.operation() == HistoryRow.Operation.UPDATE)
                                .findFirst()
                                .flatMap(row -> row(row.number())));
    }

    private static FaultException foreign(Phrase subject, ConfigKey requested) {
        return FaultException.denied(
                new Phrase("read", "读取"),
                new Phrase(
                                "{subject}: it does not belong to {requested}",
                                "{subject}：它不属于 {requested}")
                        .with(subject, requested));
    }

    /**
     * Removes history rows that are older than {@code kept}. If a configuration has more than
     * {@code keepMax} rows, its oldest rows are removed too.
     */
    public CompletionStage<Void> purge(Duration kept, int keepMax) {
        long now = runtime.millis();
        return writer.append(new PurgeHistory(now - kept.toMillis(), keepMax, now));
    }
}
