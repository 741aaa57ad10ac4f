package dev.pharos.server.cluster.raft.storage;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Header of a record in a segment: CRC32C of all that follows (4 bytes), length of the record (4),
 * index (8), place (4); big-endian. No header is all zeros, as indexes begin at 1.
 *
 * @param length length of the record without its header
 * @param place number of records of the same batch before this one. Of a batch that was not synced
 *     any part may reach the disk, also the end without the beginning. But a batch is written only
 *     when all before it are synced, so the place tells a torn tail from damage in the middle.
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

    /** Decodes a header at the buffer's position. It may be anything, as nothing is checked. */
    static RecordHeader peek(ByteBuffer bytes) {
        int at = bytes.position() + CHECKSUM_BYTES;
        return new RecordHeader(bytes.getInt(at), bytes.getLong(at + 4), bytes.getInt(at + 12));
    }

    /** Returns the record of this index if the buffer has exactly that one, undamaged. */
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

    /** Returns whether the checksum of the record at the buffer's position is right. */
    boolean isWhole(ByteBuffer bytes) {
        CRC32C checksum = new CRC32C();
        int covered = BYTES - CHECKSUM_BYTES + length;
        checksum.update(bytes.slice(bytes.position() + CHECKSUM_BYTES, covered));
        return bytes.getInt(bytes.position()) == (int) checksum.getValue();
    }

    /** Returns the size of header and record. Unit: bytes. */
    long size() {
        return BYTES + (long) length;
    }

    /** Returns the index of the first record of the same batch. */
    long batchIndex() {
        return index - place;
    }
}
