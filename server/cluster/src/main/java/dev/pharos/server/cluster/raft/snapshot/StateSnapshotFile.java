package dev.pharos.server.cluster.raft.snapshot;

import dev.pharos.core.access.AccessState;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.ChecksummedFile;
import dev.pharos.server.cluster.codec.StateSnapshotCodec;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The snapshot file that contains the in-memory part of the durable state. */
public record StateSnapshotFile(Path file, Subjects subjects) {
    /** The name of the file in a snapshot's folder. */
    public static final String NAME = "state";

    static final ChecksummedFile.Kind KIND =
            new ChecksummedFile.Kind(new Phrase("snapshot"), 0x504841524f53494dL, 1); // "PHAROSIM"

    public StateSnapshotFile(Path file) {
        this(file, Subjects.STANDARD);
    }

    /** Overwrites the file. The caller must sync it to disk. */
    public void write(StateSnapshot snapshot) throws IOException {
        new ChecksummedFile(file, KIND)
                .write(parts -> StateSnapshotCodec.write(snapshot, subjects, parts));
    }

    /**
     * Reads the snapshot.
     *
     * @throws IOException if the file is invalid. Its one-line message names the file, the position
     *     and the problem.
     */
    public StateSnapshot read() throws IOException {
        return StateSnapshotCodec.read(new ChecksummedFile(file, KIND), subjects);
    }

    /**
     * Reads the snapshot and passes each part to {@code each}, without keeping the parts in memory.
     */
    public void read(Consumer<ByteBuffer> each) throws IOException {
        new ChecksummedFile(file, KIND).read(each);
    }

    boolean hasLinkPasswords() throws IOException {
        AtomicBoolean found = new AtomicBoolean();
        read(part -> found.compareAndSet(false, Subjects.isLinkPassword(part)));
        return found.get();
    }

    /** Writes a copy without the parts that match. The caller must sync the copy to disk. */
    public void copyWithout(Predicate<ByteBuffer> isLeftOut, Path to) throws IOException {
        new ChecksummedFile(to, KIND).write(parts -> read(part -> copy(part, isLeftOut, parts)));
    }

    /** Works like {@link #copyWithout}, and also changes the accounts and the audit trail. */
    public void copyChanged(
            Predicate<ByteBuffer> isLeftOut, UnaryOperator<AccessView> change, Path to)
            throws IOException {
        var accounts = new StateSnapshotCodec.SnapshotBuilder(subjects);
        read(
                part -> {
                    if (isRewritten(part) && !isLeftOut.test(part)) {
                        accounts.add(part);
                    }
                });
        StateSnapshot old = accounts.snapshot();
        AccessView access = change.apply(old.access());
        // The level keeps out nodes that cannot read the logouts.
        int level = access.logouts().isEmpty() ? 0 : FeatureLevel.LOGOUTS.number();
        var changed =
                new StateSnapshot(
                        old.configs(),
                        old.services(),
                        Map.of(AccessState.SUBJECT, access),
                        Math.max(old.level(), level));
        new ChecksummedFile(to, KIND)
                .write(
                        parts -> {
                            read(
                                    part ->
                                            copy(
                                                    part,
                                                    isLeftOut.or(StateSnapshotFile::isRewritten),
                                                    parts));
                            StateSnapshotCodec.write(
                                    changed,
                                    subjects,
                                    part ->
                                            copy(
                                                    ByteBuffer.wrap(part),
                                                    one -> !isRewritten(one),
                                                    parts));
                        });
    }

    private static boolean isRewritten(ByteBuffer part) {
        return Subjects.isAccess(part) || Subjects.isLevel(part);
    }

    private static void copy(
            ByteBuffer part, Predicate<ByteBuffer> isLeftOut, Consumer<byte[]> to) {
        if (!isLeftOut.test(part)) {
            byte[] bytes = new byte[part.remaining()];
            part.get(bytes);
            to.accept(bytes);
        }
    }
}
