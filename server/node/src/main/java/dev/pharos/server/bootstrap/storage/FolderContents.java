package dev.pharos.server.bootstrap.storage;

import static dev.pharos.server.spi.StageFailures.await;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.config.Replacements;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.raft.RaftLog;
import dev.pharos.server.cluster.raft.history.HistoryFiles;
import dev.pharos.server.cluster.raft.storage.SegmentLogStorage;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.store.ContentStore;
import dev.pharos.server.state.ConfigStateMachine;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;

/**
 * Reads and replaces the contents of configurations in the data folder, so that they can be
 * encrypted or decrypted. These contents are in the Raft log, in snapshots and in the history
 * files.
 */
record FolderContents(
        ConfigStateMachine configs, RaftLog log, SegmentLogStorage segments, HistoryFiles history)
        implements ContentStore {
    private static final Duration CUT_PAUSE = Duration.ofMillis(50);
    private static final int CUT_LOOKS_MAX = 100;

    @Override
    public void forEach(BiConsumer<ConfigKey, ConfigContent> consumer) {
        await(log.barrier());
        ConfigState.Snapshot state = await(configs.snapshot());
        for (ConfigView view : state.views()) {
            if (view.key().isCipher()) {
                view.contents().forEach(content -> consumer.accept(view.key(), content));
            }
        }
        for (HistoryRow row : state.history()) {
            if (row.key().isCipher()) {
                content(row).ifPresent(content -> consumer.accept(row.key(), content));
            }
        }
    }

    private Optional<ConfigContent> content(HistoryRow row) {
        try {
            return history.load(row.number()).map(HistoryRow.Body::content);
        } catch (FaultException damaged) {
            return Optional.of(
                    ConfigContent.of("", row.type(), "").unreadable(damaged.fault().message()));
        }
    }

    @Override
    public void replace(Replacements replacements) {
        await(OutcomeStages.of(log.append(new ConfigCommand.ReplaceContents(replacements, 0))));
    }

    /**
     * Truncates the Raft log, to erase the old texts from disk after they were encrypted or
     * decrypted. This takes two snapshots, because JRaft truncates the log only up to the second
     * newest snapshot.
     */
    @Override
    public void eraseReplaced() {
        try {
            long last = segments.beginSegment();
            takeNewSnapshot();
            history.eraseRemoved();
            takeNewSnapshot();
            for (int looks = 0; segments.getFirstLogIndex() <= last; looks++) {
                if (looks == CUT_LOOKS_MAX) {
                    throw new IOException("the Raft log has not been truncated yet");
                }
                LockSupport.parkNanos(CUT_PAUSE.toNanos());
            }
        } catch (IOException e) {
            throw FaultException.unavailable(
                    new Phrase(
                                    "Pharos has encrypted or decrypted configurations, but could"
                                            + " not erase their previous form from the disk:"
                                            + " {reason}")
                            .with("reason", Phrase.messageOf(e)),
                    new Phrase("Pharos retries automatically"));
        }
    }

    /**
     * Forces a new Raft snapshot. It first appends a command that changes nothing, because the
     * JRaft library skips the snapshot if the Raft log has no new entries.
     */
    private void takeNewSnapshot() {
        replace(new Replacements(List.of()));
        await(log.takeSnapshot());
    }
}
