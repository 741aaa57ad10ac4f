package dev.pharos.server.cluster.raft.snapshot;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.ChecksummedFile;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A file with the checksum of a snapshot's metadata file. JRaft stores the snapshot's last log
 * index in the metadata file, but does not protect that file with a checksum. The checksum file
 * stays on this node, and is not sent with the snapshot.
 *
 * @param index the index of the last entry in the snapshot
 * @param term the term of that entry
 * @param checksum the CRC32C of the metadata file
 */
public record SnapshotChecksum(long index, long term, int checksum) {
    public static final String FILE = "seal";
    private static final ChecksummedFile.Kind KIND =
            new ChecksummedFile.Kind(
                    new Phrase("snapshot checksum file"), 0x504841524f53534cL, 1); // "PHAROSSL"
    private static final Format<SnapshotChecksum> FORMAT = SnapshotChecksum::fields;

    /** Creates the checksum of the metadata file in this folder. */
    static SnapshotChecksum of(Path folder, SnapshotMeta meta) throws IOException {
        return new SnapshotChecksum(
                meta.getLastIncludedIndex(), meta.getLastIncludedTerm(), checksum(meta(folder)));
    }

    static int checksum(Path file) throws IOException {
        return ChecksummedFile.checksum(Files.readAllBytes(file));
    }

    static Path meta(Path folder) {
        return folder.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE);
    }

    /**
     * Reads the checksum file in this folder.
     *
     * @throws IOException if the file is missing or damaged, with a one-line reason
     */
    public static SnapshotChecksum read(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        if (!Files.exists(file)) {
            throw new PhrasedException(new Phrase("{file} is missing").with("file", file));
        }
        List<SnapshotChecksum> checksums = new ArrayList<>();
        new ChecksummedFile(file, KIND).read(part -> checksums.add(FORMAT.decode(part)));
        if (checksums.size() != 1) {
            throw new PhrasedException(
                    new Phrase("{file} is damaged: it has {count} parts")
                            .with("file", file)
                            .with("count", checksums.size()));
        }
        return checksums.getFirst();
    }

    /** Writes the checksum file. The caller must sync it to disk. */
    public void write(Path folder) throws IOException {
        new ChecksummedFile(folder.resolve(FILE), KIND)
                .write(parts -> parts.accept(FORMAT.encode(this)));
    }

    private static SnapshotChecksum fields(Fields<SnapshotChecksum> io) {
        return new SnapshotChecksum(
                io.int64(SnapshotChecksum::index),
                io.int64(SnapshotChecksum::term),
                io.int32(one -> one.checksum));
    }
}
