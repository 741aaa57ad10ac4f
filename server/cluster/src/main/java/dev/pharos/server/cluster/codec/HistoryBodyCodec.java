package dev.pharos.server.cluster.codec;

import dev.pharos.core.config.HistoryRow;
import java.nio.ByteBuffer;

/**
 * Binary format of the body of a row in the configuration history. The body is the earlier content
 * and description of a configuration. It is stored as a one-byte format version, followed by the
 * fields.
 */
public final class HistoryBodyCodec {
    private static final int VERSION = 1;

    private HistoryBodyCodec() {}

    public static byte[] encode(HistoryRow.Body body) {
        ByteWriter out = new ByteWriter();
        out.int8(VERSION);
        ConfigFields.key(out, body.key());
        ConfigFields.content(out, body.content());
        ConfigFields.metadata(out, body.metadata());
        return out.toBytes();
    }

    /**
     * Decodes a body.
     *
     * @throws CodecException if the body is invalid
     */
    public static HistoryRow.Body decode(ByteBuffer bytes) {
        ByteReader in = new ByteReader(bytes);
        int version = in.int8();
        if (version != VERSION) {
            throw in.broken(
                    "a history entry in the unsupported format "
                            + version
                            + " (expected: "
                            + VERSION
                            + ")");
        }
        HistoryRow.Body body =
                new HistoryRow.Body(
                        ConfigFields.key(in), ConfigFields.content(in), ConfigFields.metadata(in));
        in.end();
        return body;
    }
}
