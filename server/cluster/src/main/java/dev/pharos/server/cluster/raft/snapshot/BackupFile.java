package dev.pharos.server.cluster.raft.snapshot;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.files.Sha256;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.log.BackupSource.Backup;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UTFDataFormatException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A backup of a node as a single file, made from the files of a snapshot.
 *
 * <p>The backup begins with a magic number, a version, the time, and the index of the last log
 * entry. Each snapshot file follows with its kind, name, length and content. The backup ends with
 * an end mark and the SHA-256 of all preceding bytes. The snapshot files also have their own
 * versions and checksums.
 *
 * @param names the names of the snapshot files in the folder
 * @param snapshot the resource that is closed together with the backup
 */
public record BackupFile(
        Path folder, List<String> names, long index, long atMillis, Closeable snapshot)
        implements Backup {
    private static final long MAGIC = 0x504841524f53424bL; // "PHAROSBK"
    private static final int VERSION = 1;
    private static final int END = 0;
    private static final int FILE = 1;
    private static final int BUFFER_BYTES = 1 << 16;

    /** The allowed names of files in a backup. No such name can point outside the target folder. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]{0,199}");

    /**
     * A summary of a backup.
     *
     * @param atMillis the time at which the backup was taken
     * @param index the index of the last log entry that the backup includes
     * @param files the names of the snapshot's files
     * @param digest the SHA-256 of the backup without its last 32 bytes, in lower-case hex
     */
    public record Contents(long atMillis, long index, List<String> files, String digest) {}

    /**
     * Creates a backup of the snapshot that the reader has opened. Its files are not changed or
     * deleted until the backup is closed.
     */
    public static BackupFile of(SnapshotReader reader, long atMillis) throws IOException {
        SnapshotMeta meta = reader.load();
        if (meta == null) {
            reader.close();
            throw new PhrasedException(
                    new Phrase("the snapshot in {folder} cannot be read")
                            .with("folder", reader.getPath()));
        }
        List<String> names = reader.listFiles().stream().sorted().toList();
        return new BackupFile(
                Path.of(reader.getPath()), names, meta.getLastIncludedIndex(), atMillis, reader);
    }

    /**
     * Writes the backup without the passwords of links, because they would open another server to
     * anyone who gets the file.
     */
    @Override
    public void writeTo(OutputStream to) throws IOException {
        Path state = folder.resolve(StateSnapshotFile.NAME);
        if (new StateSnapshotFile(state).hasLinkPasswords()) {
            writeWithoutLinkPasswords(to);
        } else {
            write(state, to);
        }
    }

    private void writeWithoutLinkPasswords(OutputStream to) throws IOException {
        Path copy = Files.createTempFile("pharos-backup", "");
        try {
            new StateSnapshotFile(folder.resolve(StateSnapshotFile.NAME))
                    .copyWithout(Subjects::isLinkPassword, copy);
            write(copy, to);
        } finally {
            Files.delete(copy);
        }
    }

    private void write(Path state, OutputStream to) throws IOException {
        DigestOutputStream digested = new DigestOutputStream(to, Sha256.newDigest());
        DataOutputStream out = new DataOutputStream(digested);
        out.writeLong(MAGIC);
        out.writeInt(VERSION);
        out.writeLong(atMillis);
        out.writeLong(index);
        for (String name : names) {
            Path file = name.equals(StateSnapshotFile.NAME) ? state : folder.resolve(name);
            out.writeByte(FILE);
            out.writeUTF(name);
            out.writeLong(Files.size(file));
            Files.copy(file, out);
        }
        out.writeByte(END);
        out.flush();
        to.write(digested.getMessageDigest().digest());
        to.flush();
    }

    @Override
    public void close() throws IOException {
        snapshot.close();
    }

    /**
     * Extracts the files of a backup into an existing folder, and checks the digest.
     *
     * @throws IOException if the backup is invalid, with a one-line reason
     */
    public static Contents unpack(Path backup, Path folder) throws IOException {
        try (InputStream bytes = Files.newInputStream(backup)) {
            return new Reader(backup, bytes).into(folder);
        }
    }

    /** Reads a backup once, from beginning to end. */
    private static final class Reader {
        private static final Phrase ENDS_EARLY = new Phrase("it ends too early");

        private final Path backup;
        private final DigestInputStream digested;
        private final DataInputStream in;

        Reader(Path backup, InputStream bytes) {
            this.backup = backup;
            this.digested =
                    new DigestInputStream(
                            new BufferedInputStream(bytes, BUFFER_BYTES), Sha256.newDigest());
            this.in = new DataInputStream(digested);
        }

        Contents into(Path folder) throws IOException {
            try {
                expect(
                        in.readLong() == MAGIC,
                        new Phrase("{backup} is not a backup of Pharos").with("backup", backup));
                int version = in.readInt();
                expect(
                        version == VERSION,
                        new Phrase(
                                        "{backup} has version {version} (expected: {known}; it was"
                                                + " written by a newer release of Pharos)")
                                .with("backup", backup)
                                .with("version", version)
                                .with("known", VERSION));
                long atMillis = in.readLong();
                long index = in.readLong();
                List<String> files = files(folder);
                return new Contents(atMillis, index, files, digest());
            } catch (EOFException e) {
                throw new PhrasedException(damaged(ENDS_EARLY), e);
            } catch (UTFDataFormatException e) {
                throw new PhrasedException(
                        damaged(new Phrase("a file name in it is not valid text")), e);
            }
        }

        private List<String> files(Path folder) throws IOException {
            List<String> files = new ArrayList<>();
            for (int kind = in.readByte(); kind != END; kind = in.readByte()) {
                expect(
                        kind == FILE,
                        new Phrase("{backup} has a part of unknown kind {kind}, or is damaged")
                                .with("backup", backup)
                                .with("kind", kind));
                String name = in.readUTF();
                expect(
                        NAME.matcher(name).matches(),
                        damaged(
                                new Phrase("it contains the invalid file name {name}")
                                        .with("name", name)));
                copy(in.readLong(), folder.resolve(name));
                files.add(name);
            }
            return List.copyOf(files);
        }

        private void copy(long length, Path file) throws IOException {
            byte[] piece = new byte[BUFFER_BYTES];
            Phrase cutOff =
                    damaged(
                            new Phrase("the backup ends in the middle of the file {name}")
                                    .with("name", file.getFileName()));
            try (OutputStream out = Files.newOutputStream(file)) {
                for (long left = length; left > 0; ) {
                    int count = in.read(piece, 0, (int) Math.min(left, piece.length));
                    expect(count > 0, cutOff);
                    out.write(piece, 0, count);
                    left -= count;
                }
            }
        }

        private String digest() throws IOException {
            byte[] found = digested.getMessageDigest().digest();
            byte[] promised = in.readNBytes(found.length);
            expect(promised.length == found.length, damaged(ENDS_EARLY));
            expect(
                    Arrays.equals(found, promised),
                    damaged(new Phrase("its SHA-256 does not match")));
            expect(in.read() < 0, damaged(new Phrase("it has extra data after its end")));
            return HexFormat.of().formatHex(found);
        }

        private Phrase damaged(Phrase reason) {
            return new Phrase("{backup} is damaged: {reason}")
                    .with("backup", backup)
                    .with("reason", reason);
        }

        private static void expect(boolean holds, Phrase otherwise) throws IOException {
            if (!holds) {
                throw new PhrasedException(otherwise);
            }
        }
    }
}
