package dev.pharos.server.cluster.raft.snapshot;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.link.Link;
import dev.pharos.core.link.LinkState;
import dev.pharos.core.link.LinkView;
import dev.pharos.core.naming.state.NamingState;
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
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Saves and restores this node's durable state as a snapshot. The snapshot has one file for the
 * in-memory state, and hard links to the history files.
 */
public record NodeSnapshotSource(Snapshottable state, HistoryFiles history, Subjects subjects)
        implements SnapshotSource {
    private static final String FILE = StateSnapshotFile.NAME;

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

    /**
     * Writes the given state as a snapshot, and returns the file names. The contents of the state's
     * history rows must already be stored in {@link #history}.
     */
    public List<String> write(Path folder, StateSnapshot snapshot) throws IOException {
        return files(snapshot, history.seal()).write(folder);
    }

    /**
     * The numbers of items in a snapshot. {@code revision} counts the changes to configurations.
     * {@code instances} counts only persistent instances.
     */
    public record Counts(
            long revision,
            long configs,
            long history,
            long namespaces,
            long services,
            long instances) {
        private static final Counts NONE = new Counts(0, 0, 0, 0, 0, 0);

        /** Counts the items of a whole state. */
        public static Counts of(StateSnapshot state) {
            return NONE.and(state);
        }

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
     * Counts the items in a snapshot, without loading the whole snapshot into memory.
     *
     * @throws IOException if a file is invalid. Its one-line message names the file, the position
     *     and the problem.
     */
    public static Counts countContents(Path folder) throws IOException {
        AtomicReference<Counts> sum = new AtomicReference<>(Counts.NONE);
        each(folder, part -> sum.set(sum.get().and(part)));
        return sum.get();
    }

    /**
     * Checks the configuration history in a snapshot, and returns the rows whose contents are
     * missing or damaged.
     */
    public static List<HistoryRow> unreadable(Path folder) throws IOException {
        return HistoryFiles.unreadable(folder, find(folder, part -> part.configs().history()));
    }

    /** Reads from a snapshot which namespaces are protected or have a syntax check. */
    public static List<Safeguard> safeguards(Path folder) throws IOException {
        return find(folder, part -> part.of(ReviewState.SUBJECT).safeguards());
    }

    /** Returns the users, the permissions and the API tokens of the snapshot in a folder. */
    public static AccessView accounts(Path folder) throws IOException {
        AccessView all = AccessView.EMPTY;
        for (AccessView part : find(folder, one -> List.of(one.access()))) {
            for (var user : part.users().values()) {
                all = all.with(user);
            }
            for (var permission : part.permissions().values()) {
                all = all.with(permission);
            }
            for (var token : part.tokens().values()) {
                all = all.with(token);
            }
        }
        return all;
    }

    /** Returns the links of the snapshot in a folder that log in to their other side. */
    public static List<Link> linksWithLogin(Path folder) throws IOException {
        return find(folder, part -> part.of(LinkState.SUBJECT).entries().values()).stream()
                .map(LinkView.Entry::link)
                .filter(one -> !one.connection().user().isEmpty())
                .toList();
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

    private static <T> List<T> find(Path folder, Function<StateSnapshot, Collection<T>> items)
            throws IOException {
        List<T> found = new ArrayList<>();
        each(folder, part -> found.addAll(items.apply(part)));
        return found;
    }

    @Override
    public void restore(Path folder) throws IOException {
        StateSnapshot snapshot = new StateSnapshotFile(folder.resolve(FILE), subjects).read();
        history.adopt(folder, snapshot.configs().history());
        state.restore(snapshot).toCompletableFuture().join();
    }
}
