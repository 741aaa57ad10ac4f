package dev.pharos.server.cluster.raft.history;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.server.cluster.codec.ChecksummedFile;
import dev.pharos.server.cluster.codec.HistoryBodyCodec;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A record with the body of one history row, which is an earlier version of a configuration. The
 * record consists of a CRC32C of the remaining fields (4 bytes), the length of the body (4 bytes),
 * the row number (8 bytes), and the body. Numbers are big-endian.
 */
record HistoryBodyRecord(HistoryRow row, ByteBuffer bytes) {
    static final int FRAME_BYTES = 16;
    private static final int CHECKSUM_BYTES = 4;

    static HistoryBodyRecord of(HistoryRow.RowWithBody withBody) {
        return new HistoryBodyRecord(
                withBody.row(), encode(withBody.row().number(), withBody.body()));
    }

    static ByteBuffer encode(long number, HistoryRow.Body of) {
        byte[] body = HistoryBodyCodec.encode(of);
        ByteBuffer bytes = ByteBuffer.allocate(FRAME_BYTES + body.length);
        bytes.putInt(0).putInt(body.length).putLong(number).put(body).flip();
        return bytes.putInt(0, checksum(bytes));
    }

    int size() {
        return bytes.limit();
    }

    /** Reads the length of the body from the first bytes of a record. */
    static int length(ByteBuffer frame) {
        return frame.getInt(CHECKSUM_BYTES);
    }

    /**
     * Decodes the body of a complete record.
     *
     * @throws IOException if the record is damaged, or belongs to another row
     */
    static HistoryRow.Body decode(ByteBuffer record, long number) throws IOException {
        if (record.getInt(0) != checksum(record) || record.getLong(2 * CHECKSUM_BYTES) != number) {
            throw new IOException("the record's checksum or row number does not match");
        }
        return HistoryBodyCodec.decode(record.slice(FRAME_BYTES, record.limit() - FRAME_BYTES));
    }

    private static int checksum(ByteBuffer record) {
        return ChecksummedFile.checksum(record.duplicate().position(CHECKSUM_BYTES));
    }
}
