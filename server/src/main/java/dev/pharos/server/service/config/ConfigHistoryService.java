package dev.pharos.server.service.config;

import dev.pharos.core.config.ConfigCommand.PurgeHistory;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.state.ConfigStateMachine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Reads the former versions of configurations, and removes old versions.
 *
 * <p>Fails: with {@code FaultException}, also until this node has caught up. Thread: any.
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
     * Returns a history row with its body. Blocks.
     *
     * <p>Fails: throws {@code Unavailable} if the content cannot be read.
     */
    public Optional<HistoryRow.RowWithBody> row(Caller caller, long number) {
        Optional<HistoryRow.RowWithBody> found = row(number);
        found.ifPresent(
                row ->
                        writer.access()
                                .requireRead(caller, row.body().key(), "history row " + number));
        return found;
    }

    private Optional<HistoryRow.RowWithBody> row(long number) {
        return stateMachine.findConclusively(() -> stateMachine.historyRow(number));
    }

    /**
     * Returns a history row with its body. Blocks.
     *
     * <p>Fails: {@code FailedPrecondition}, thrown, for a row of another configuration; the message
     * does not name that one, since the caller may have no right to know it.
     */
    public Optional<HistoryRow.RowWithBody> row(Caller caller, ConfigKey key, long number) {
        writer.access().requireRead(caller, key);
        Optional<HistoryRow.RowWithBody> past = row(number);
        if (past.isPresent() && !past.get().body().key().equals(key)) {
            throw foreign("history row " + number, key);
        }
        return past;
    }

    /**
     * Returns the content before the last change of the configuration with this id. Blocks. Fails:
     * like {@link #row(Caller, ConfigKey, long)}.
     */
    public Optional<HistoryRow.RowWithBody> previous(Caller caller, ConfigKey key, long id) {
        writer.access().requireRead(caller, key);
        Optional<Configuration> config =
                stateMachine.findConclusively(() -> stateMachine.formal(id));
        if (config.isPresent() && !config.get().key().equals(key)) {
            throw foreign("configuration " + id, key);
        }
        return config.flatMap(
                _ ->
                        rows(key).stream()
                                .filter(row -> row.gray().isEmpty())
                                .filter(row -> row.operation() == HistoryRow.Operation.UPDATE)
                                .findFirst()
                                .flatMap(row -> row(row.number())));
    }

    private static FaultException foreign(String subject, ConfigKey requested) {
        return FaultException.denied("read", subject + ": it is not of " + requested);
    }

    /**
     * Removes history rows that are older than {@code kept}, and all but the newest {@code keepMax}
     * of each configuration.
     */
    public CompletionStage<Void> purge(Duration kept, int keepMax) {
        long now = runtime.millis();
        return writer.append(new PurgeHistory(now - kept.toMillis(), keepMax, now));
    }
}
