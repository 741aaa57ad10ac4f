package dev.pharos.server.bootstrap.storage;

import dev.pharos.core.config.HistoryGap;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.backup.PendingRestore;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import dev.pharos.server.state.StateMachines;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionException;

/**
 * A data folder at its first start after a restore. Before the node serves anybody, the history
 * gets a gap for the changes that the backup lacks.
 */
record RestoredStorage(DurableStorage disk, PendingRestore pending) implements DurableStorage {
    @Override
    public ConfigHistoryStore historyStore() {
        return disk.historyStore();
    }

    @Override
    public Subjects subjects() {
        return disk.subjects();
    }

    @Override
    public DurableLog start(NodeRuntime runtime, StateMachines state, LogMeter meter)
            throws IOException {
        DurableLog log = disk.start(runtime, state, meter);
        try {
            List<HistoryRow> known =
                    state.configs().snapshot().toCompletableFuture().join().history();
            HistoryGap gap = HistoryGap.after(known.stream(), runtime.millis());
            log.commands().append(gap.command(), Deadline.OPERATOR).toCompletableFuture().join();
            pending.complete();
        } catch (CompletionException | IOException e) {
            log.commands().close();
            throw new PhrasedException(
                    new Phrase(
                                    "the restore cannot be recorded in the history: {reason}. Start"
                                            + " the node again")
                            .with("reason", Phrase.messageOf(StageFailures.cause(e))),
                    e);
        }
        return log;
    }
}
