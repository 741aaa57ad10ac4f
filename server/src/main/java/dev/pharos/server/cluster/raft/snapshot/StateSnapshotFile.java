package dev.pharos.server.cluster.raft.snapshot;

import dev.pharos.server.cluster.codec.ChecksummedFile;
import dev.pharos.server.cluster.codec.StateSnapshotCodec;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** File with a snapshot of the durable state in memory. */
public final class StateSnapshotFile {
    /** Name of the file in a snapshot. */
    public static final String NAME = "state";

    private static final ChecksummedFile.Kind KIND =
            new ChecksummedFile.Kind("snapshot", 0x504841524f53494dL, 1); // "PHAROSIM"

    private final ChecksummedFile file;
    private final Subjects subjects;

    public StateSnapshotFile(Path file) {
        this(file, Subjects.STANDARD);
    }

    public StateSnapshotFile(Path file, Subjects subjects) {
        this.file = new ChecksummedFile(file, KIND);
        this.subjects = subjects;
    }

    /** Replaces the file. The caller syncs it. */
    public void write(StateSnapshot snapshot) throws IOException {
        file.write(parts -> StateSnapshotCodec.write(snapshot, subjects, parts));
    }

    /**
     * Reads the snapshot.
     *
     * @throws IOException with one line that names the file, the place and the fault
     */
    public StateSnapshot read() throws IOException {
        StateSnapshotCodec.SnapshotBuilder snapshotBuilder =
                new StateSnapshotCodec.SnapshotBuilder(subjects);
        read(snapshotBuilder::add);
        return snapshotBuilder.snapshot();
    }

    /** Reads the snapshot and passes on its parts one by one, without keeping them. */
    public void read(Consumer<ByteBuffer> each) throws IOException {
        file.read(each);
    }

    /** Writes a copy without users, permissions, the key of tokens and the audit. */
    void copyWithoutAccounts(Path to) throws IOException {
        new ChecksummedFile(to, KIND).write(parts -> writeWithout(subjects::isSecret, parts));
    }

    /**
     * Writes a copy without users and permissions. It keeps the key of tokens and the audit. The
     * caller syncs it.
     */
    public void copyWithoutUsers(Path to) throws IOException {
        new ChecksummedFile(to, KIND)
                .write(parts -> writeWithout(Subjects::isUserOrPermission, parts));
    }

    private void writeWithout(Predicate<ByteBuffer> isLeftOut, Consumer<byte[]> to) {
        try {
            read(
                    part -> {
                        if (!isLeftOut.test(part)) {
                            byte[] bytes = new byte[part.remaining()];
                            part.get(bytes);
                            to.accept(bytes);
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
