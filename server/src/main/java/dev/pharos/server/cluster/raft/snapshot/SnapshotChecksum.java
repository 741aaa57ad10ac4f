package dev.pharos.server.cluster.raft.snapshot;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ChecksummedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * File with a checksum of the library's metadata file of a snapshot, which has none, but says up to
 * which entry the state has the log. It is for this node alone, and not sent with the snapshot.
 *
 * @param index index of the last entry in the snapshot
 * @param term term of that entry
 * @param checksum CRC32C of the library's file
 */
public record SnapshotChecksum(long index, long term, int checksum) {
    public static final String FILE = "seal";
    private static final ChecksummedFile.Kind KIND =
            new ChecksummedFile.Kind(
                    "checksum file of a snapshot", 0x504841524f53534cL, 1); // "PHAROSSL"
    private static final int BYTES = 2 * Long.BYTES + Integer.BYTES;

    /** Creates the checksum of the metadata file in this folder. */
    static SnapshotChecksum of(Path folder, SnapshotMeta meta) throws IOException {
        return new SnapshotChecksum(
                meta.getLastIncludedIndex(), meta.getLastIncludedTerm(), checksum(meta(folder)));
    }

    static int checksum(Path file) throws IOException {
        CRC32C crc = new CRC32C();
        crc.update(Files.readAllBytes(file));
        return (int) crc.getValue();
    }

    static Path meta(Path folder) {
        return folder.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE);
    }

    /**
     * Reads the checksum file in this folder.
     *
     * @throws IOException with one line that says what is wrong with it
     */
    public static SnapshotChecksum read(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        if (!Files.exists(file)) {
            throw new IOException(file + " is missing");
        }
        List<SnapshotChecksum> checksums = new ArrayList<>();
        new ChecksummedFile(file, KIND).read(part -> checksums.add(decode(part)));
        if (checksums.size() != 1) {
            throw new IOException(file + " is damaged: it has " + checksums.size() + " parts");
        }
        return checksums.getFirst();
    }

    private static SnapshotChecksum decode(ByteBuffer part) {
        ByteReader reader = new ByteReader(part);
        SnapshotChecksum snapshotChecksum =
                new SnapshotChecksum(reader.int64(), reader.int64(), reader.int32());
        reader.end();
        return snapshotChecksum;
    }

    /** Writes the checksum file. The caller syncs it. */
    public void write(Path folder) throws IOException {
        byte[] part =
                ByteBuffer.allocate(BYTES).putLong(index).putLong(term).putInt(checksum).array();
        new ChecksummedFile(folder.resolve(FILE), KIND).write(parts -> parts.accept(part));
    }
}
