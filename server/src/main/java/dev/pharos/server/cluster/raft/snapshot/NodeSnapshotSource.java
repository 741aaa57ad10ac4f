package dev.pharos.server.cluster.raft.snapshot;

import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.naming.NamingState;
import dev.pharos.core.review.ReviewState;
import dev.pharos.core.review.Safeguard;
import dev.pharos.server.cluster.codec.StateSnapshotCodec;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.raft.history.HistoryFiles;
import dev.pharos.server.spi.log.Snapshottable;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Durable state of this node as the files of a snapshot: the state in memory, and links to the
 * history files.
 */
public record NodeSnapshotSource(Snapshottable state, HistoryFiles history, Subjects subjects)
        implements SnapshotSource {
    private static final String FILE = StateSnapshotFile.NAME;

    /** Creates the source for the subjects of this release. */
    public NodeSnapshotSource(Snapshottable state, HistoryFiles history) {
        this(state, history, Subjects.STANDARD);
    }

    @Override
    public CompletionStage<FrozenState> take() {
        return state.snapshot().thenApply(snapshot -> files(snapshot, sealed()));
    }

    @Override
    public long size(Path folder) throws IOException {
        return Files.size(folder.resolve(FILE));
    }

    private HistoryFiles.Sealed sealed() {
        try {
            return history.seal();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private FrozenState files(StateSnapshot snapshot, HistoryFiles.Sealed past) {
        return folder -> {
            List<String> names = new ArrayList<>(past.linkInto(folder));
            new StateSnapshotFile(folder.resolve(FILE), subjects).write(snapshot);
            names.add(FILE);
            return names;
        };
    }

    /** Writes the files of a snapshot whose bodies are in this history, and returns their names. */
    public List<String> write(Path folder, StateSnapshot snapshot) throws IOException {
        return files(snapshot, history.seal()).write(folder);
    }

    /**
     * Numbers of what a state holds. The revision counts changes of configurations; instances are
     * the persistent ones.
     */
    public record Counts(
            long revision,
            long configs,
            long history,
            long namespaces,
            long services,
            long instances) {
        private Counts and(StateSnapshot part) {
            ConfigState.Snapshot of = part.configs();
            List<NamingState.Snapshot.DurableService> durableServices = part.services().services();
            return new Counts(
                    Math.max(revision, of.counters().revision()),
                    configs + of.views().size(),
                    history + of.history().size(),
                    namespaces + of.namespaces().size(),
                    services + durableServices.size(),
                    instances
                            + durableServices.stream().mapToLong(e -> e.persistent().size()).sum());
        }
    }

    /**
     * Counts what the files of a snapshot hold, part by part, without keeping it in memory.
     *
     * @throws IOException with one line that names the file, the place and the fault
     */
    public static Counts countContents(Path folder) throws IOException {
        AtomicReference<Counts> sum = new AtomicReference<>(new Counts(0, 0, 0, 0, 0, 0));
        each(folder, part -> sum.set(sum.get().and(part)));
        return sum.get();
    }

    /** Returns the history rows of a snapshot whose bodies are missing or damaged. */
    public static List<HistoryRow> unreadable(Path folder) throws IOException {
        List<HistoryRow> rows = new ArrayList<>();
        each(folder, part -> rows.addAll(part.configs().history()));
        return HistoryFiles.unreadable(folder, rows);
    }

    /** Returns the safeguards of the namespaces in a snapshot. */
    public static List<Safeguard> safeguards(Path folder) throws IOException {
        List<Safeguard> found = new ArrayList<>();
        each(folder, part -> found.addAll(part.of(ReviewState.SUBJECT).safeguards()));
        return found;
    }

    private static void each(Path folder, Consumer<StateSnapshot> part) throws IOException {
        new StateSnapshotFile(folder.resolve(FILE))
                .read(
                        bytes -> {
                            StateSnapshotCodec.SnapshotBuilder one =
                                    new StateSnapshotCodec.SnapshotBuilder();
                            one.add(bytes);
                            part.accept(one.snapshot());
                        });
    }

    @Override
    public void restore(Path folder) throws IOException {
        StateSnapshot snapshot = new StateSnapshotFile(folder.resolve(FILE), subjects).read();
        history.adopt(folder, snapshot.configs().history());
        state.restore(snapshot).toCompletableFuture().join();
    }
}
