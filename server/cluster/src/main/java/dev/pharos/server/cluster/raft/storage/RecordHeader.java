package dev.pharos.server.cluster.raft.storage;

import dev.pharos.server.cluster.codec.ChecksummedFile;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The header of a record in a segment file of the Raft log. It consists of a CRC32C (4 bytes), the
 * length (4 bytes), the index (8 bytes) and the record's position within its batch (4 bytes), all
 * big-endian. The CRC32C covers the other three fields and the record. A header is never all zeros,
 * because indexes begin at 1.
 *
 * <p>The position distinguishes an unfinished last write (a torn tail) from damage in the middle of
 * the log. Any part of an unsynced batch may reach the disk, even its end without its beginning.
 * But a batch is written only after all earlier batches are synced. So if a record of a later batch
 * follows an unreadable record, the log is damaged.
 *
 * @param length the length of the record without its header
 * @param place the position of the record within its batch, starting at 0
 */
public record RecordHeader(int length, long index, int place) {
    public static final int BYTES = 20;
    private static final int CHECKSUM_BYTES = 4;

    /** Encodes the header of a record, without the record itself. */
    static ByteBuffer encode(long index, int place, byte[] record) {
        ByteBuffer frame = ByteBuffer.allocate(BYTES);
        frame.putInt(0).putInt(record.length).putLong(index).putInt(place).flip();
        CRC32C checksum = new CRC32C();
        checksum.update(frame.slice(CHECKSUM_BYTES, BYTES - CHECKSUM_BYTES));
        checksum.update(record);
        return frame.putInt(0, (int) checksum.getValue());
    }

    /**
     * Decodes the header at the buffer's position without checking it, so the result may be
     * garbage.
     */
    static RecordHeader peek(ByteBuffer bytes) {
        int at = bytes.position() + CHECKSUM_BYTES;
        return new RecordHeader(bytes.getInt(at), bytes.getLong(at + 4), bytes.getInt(at + 12));
    }

    /**
     * Decodes a record. The result is empty unless the buffer contains exactly one undamaged record
     * with the given index.
     */
    static Optional<byte[]> decode(ByteBuffer bytes, long index) {
        if (bytes.remaining() < BYTES) {
            return Optional.empty();
        }
        RecordHeader header = peek(bytes);
        if (header.index != index || header.size() != bytes.remaining() || !header.isWhole(bytes)) {
            return Optional.empty();
        }
        byte[] record = new byte[header.length];
        bytes.get(bytes.position() + BYTES, record);
        return Optional.of(record);
    }

    /** Returns whether the record at the buffer's position has a correct checksum. */
    boolean isWhole(ByteBuffer bytes) {
        int covered = BYTES - CHECKSUM_BYTES + length;
        ByteBuffer content = bytes.slice(bytes.position() + CHECKSUM_BYTES, covered);
        return bytes.getInt(bytes.position()) == ChecksummedFile.checksum(content);
    }

    /** Returns the size of the record including its header, in bytes. */
    long size() {
        return BYTES + (long) length;
    }

    /** Returns the index of the first record that was written in the same batch as this record. */
    long batchIndex() {
        return index - place;
    }
}
