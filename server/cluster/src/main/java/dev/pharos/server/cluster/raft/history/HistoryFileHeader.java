package dev.pharos.server.cluster.raft.history;

import dev.pharos.server.cluster.codec.ChecksummedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The header of a history file. It consists of a magic number (8 bytes), the format version (4
 * bytes), the number of the first row (8 bytes), and a CRC32C of these fields (4 bytes). Numbers
 * are big-endian.
 */
final class HistoryFileHeader {
    static final int BYTES = 24;
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");
    private static final long MAGIC = 0x5048_4152_4f53_4842L; // "PHAROSHB" in ASCII
    private static final int VERSION = 1;
    private static final int VERSION_AT = 8;
    private static final int CHECKSUM_AT = 20;

    private HistoryFileHeader() {}

    static ByteBuffer of(long first) {
        return of(VERSION, first);
    }

    /**
     * Checks a header. A damaged header is only logged, because most rows may still be readable. An
     * unknown format version is an error.
     *
     * @throws IOException if the file was written by a newer release of Pharos
     */
    static void check(Path file, ByteBuffer found, long first) throws IOException {
        int version = found.getInt(VERSION_AT);
        if (!found.equals(of(version, first))) {
            LOG.warn("history file={} is damaged: some of its rows may not be readable", file);
        } else if (version != VERSION) {
            throw new IOException(
                    file
                            + " has version "
                            + version
                            + " (expected: "
                            + VERSION
                            + "; it was written by a newer release of Pharos)");
        }
    }

    static ByteBuffer of(int version, long first) {
        ByteBuffer header = ByteBuffer.allocate(BYTES);
        header.putLong(MAGIC).putInt(version).putLong(first);
        return header.putInt(ChecksummedFile.checksum(header.slice(0, CHECKSUM_AT))).flip();
    }
}
