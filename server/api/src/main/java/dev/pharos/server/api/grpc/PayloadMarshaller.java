package dev.pharos.server.api.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import dev.pharos.server.spi.client.SharedTail;
import io.grpc.MethodDescriptor;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * Converts payloads to protobuf bytes and back. It uses no generated code, so that the JSON is
 * copied only once in each direction.
 *
 * <p>Nacos 2.x and 3.x use these messages and field numbers: {@code Payload{metadata=2, body=3}},
 * {@code Metadata{type=3, headers=7, clientIp=8}} and {@code Any{type_url=1, value=2}}.
 */
final class PayloadMarshaller implements MethodDescriptor.Marshaller<Payload> {
    /** Clients send about ten headers. Each header takes twenty times its length in memory. */
    static final int HEADERS_MAX = 1000;

    private static final int METADATA = tag(2);
    private static final int BODY = tag(3);
    private static final int TYPE = tag(3);
    private static final int HEADERS = tag(7);
    private static final int CLIENT_IP = tag(8);
    private static final int KEY = tag(1);
    private static final int VALUE = tag(2);
    private static final byte[] NOTHING = new byte[0];

    /** Parses a payload. Returns {@link Payload#BROKEN} for malformed input. */
    static Payload parse(ByteBuffer bytes) {
        try {
            return read(CodedInputStream.newInstance(bytes));
        } catch (IOException _) {
            return Payload.BROKEN;
        }
    }

    @Override
    public Payload parse(InputStream stream) {
        try {
            return parse(ByteBuffer.wrap(stream.readAllBytes()));
        } catch (IOException _) {
            return Payload.BROKEN;
        }
    }

    @Override
    public InputStream stream(Payload payload) {
        return new ByteArrayInputStream(
                ByteBufUtil.getBytes(Unpooled.wrappedBuffer(opening(payload), payload.json())));
    }

    /**
     * A payload with the prefix of a gRPC message.
     *
     * @param kept the long array that stays in memory until the message is sent. All receivers of a
     *     shared tail have the same array. It is empty if all bytes were copied.
     */
    @SuppressWarnings("ArrayRecordComponent") // Frames are never compared.
    record Frame(ByteBuf bytes, byte[] kept) {}

    /** Frames a payload without compression. A large JSON is not copied. */
    static Frame framed(Payload payload, ByteBufAllocator allocator) {
        byte[] opening = opening(payload);
        int length = opening.length + payload.jsonLength();
        byte[] own = payload.ownBytes();
        byte[] tail = payload.tailBytes();
        ByteBuf start =
                allocator
                        .buffer(
                                MessageReader.PREFIX_BYTES
                                        + (payload.isLarge() ? opening.length : length))
                        .writeByte(0)
                        .writeInt(length)
                        .writeBytes(opening);
        return payload.isLarge()
                ? new Frame(
                        Unpooled.wrappedBuffer(start, Unpooled.wrappedBuffer(own, tail)),
                        tail.length > own.length ? tail : own)
                : new Frame(start.writeBytes(own).writeBytes(tail), NOTHING);
    }

    /** Frames a payload that ends with this tail, and compresses it. */
    static Frame compressed(Payload payload, SharedTail tail, ByteBufAllocator allocator) {
        SharedTail.Gzip gzip =
                tail.gzip(
                        ByteBufUtil.getBytes(
                                Unpooled.wrappedBuffer(opening(payload), payload.ownBytes())));
        ByteBuf start =
                allocator
                        .buffer(MessageReader.PREFIX_BYTES + gzip.start().length)
                        .writeByte(1)
                        .writeInt(gzip.length())
                        .writeBytes(gzip.start());
        return new Frame(
                Unpooled.wrappedBuffer(start, Unpooled.wrappedBuffer(gzip.shared(), gzip.end())),
                gzip.shared());
    }

    private static Payload read(CodedInputStream in) throws IOException {
        Draft draft = new Draft();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == METADATA) {
                int outer = in.pushLimit(in.readRawVarint32());
                draft.readMetadata(in);
                in.popLimit(outer);
            } else if (tag == BODY) {
                int outer = in.pushLimit(in.readRawVarint32());
                draft.readBody(in);
                in.popLimit(outer);
            } else {
                skip(in, tag);
            }
        }
        return new Payload(draft.type, draft.headers, draft.clientIp, draft.json);
    }

    private static void skip(CodedInputStream in, int tag) throws IOException {
        if (!in.skipField(tag)) {
            throw new IOException("the message has an end-group tag without a start-group tag");
        }
    }

    private static int tag(int field) {
        return field << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }

    /**
     * The fields that have been read so far. If a field occurs several times, the last value wins,
     * as protobuf requires.
     */
    private static final class Draft {
        private String type = "";
        private Map<String, String> headers = Map.of();
        private String clientIp = "";
        private byte[] json = NOTHING;

        void readMetadata(CodedInputStream in) throws IOException {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (tag == TYPE) {
                    type = in.readStringRequireUtf8();
                } else if (tag == CLIENT_IP) {
                    clientIp = in.readStringRequireUtf8();
                } else if (tag == HEADERS) {
                    int outer = in.pushLimit(in.readRawVarint32());
                    readHeader(in);
                    in.popLimit(outer);
                } else {
                    skip(in, tag);
                }
            }
        }

        private void readHeader(CodedInputStream in) throws IOException {
            String key = "";
            String value = "";
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (tag == KEY) {
                    key = in.readStringRequireUtf8();
                } else if (tag == VALUE) {
                    value = in.readStringRequireUtf8();
                } else {
                    skip(in, tag);
                }
            }
            if (headers.isEmpty()) {
                headers = new HashMap<>();
            }
            headers.put(key, value);
            if (headers.size() > HEADERS_MAX) {
                throw new IOException("the message has too many headers");
            }
        }

        void readBody(CodedInputStream in) throws IOException {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (tag == VALUE) {
                    json = in.readByteArray();
                } else {
                    skip(in, tag);
                }
            }
        }
    }

    /** Returns the protobuf bytes that come before the JSON. */
    private static byte[] opening(Payload payload) {
        int metadata = metadataSize(payload);
        int json = payload.jsonLength();
        int any = 1 + CodedOutputStream.computeUInt32SizeNoTag(json) + json;
        int size =
                1
                        + CodedOutputStream.computeUInt32SizeNoTag(metadata)
                        + metadata
                        + 1
                        + CodedOutputStream.computeUInt32SizeNoTag(any)
                        + any
                        - json;
        byte[] bytes = new byte[size];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            out.writeUInt32NoTag(METADATA);
            out.writeUInt32NoTag(metadata);
            writeMetadata(payload, out);
            out.writeUInt32NoTag(BODY);
            out.writeUInt32NoTag(any);
            out.writeUInt32NoTag(VALUE);
            out.writeUInt32NoTag(json);
            out.checkNoSpaceLeft();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the computed size of " + payload + " differs from its encoded size", e);
        }
        return bytes;
    }

    private static int metadataSize(Payload payload) {
        int size = CodedOutputStream.computeStringSize(3, payload.type());
        for (Map.Entry<String, String> header : payload.headers().entrySet()) {
            int entry = headerSize(header);
            size += 1 + CodedOutputStream.computeUInt32SizeNoTag(entry) + entry;
        }
        if (!payload.clientIp().isEmpty()) {
            size += CodedOutputStream.computeStringSize(8, payload.clientIp());
        }
        return size;
    }

    private static void writeMetadata(Payload payload, CodedOutputStream out) throws IOException {
        out.writeString(3, payload.type());
        for (Map.Entry<String, String> header : payload.headers().entrySet()) {
            out.writeUInt32NoTag(HEADERS);
            out.writeUInt32NoTag(headerSize(header));
            out.writeString(1, header.getKey());
            out.writeString(2, header.getValue());
        }
        if (!payload.clientIp().isEmpty()) {
            out.writeString(8, payload.clientIp());
        }
    }

    private static int headerSize(Map.Entry<String, String> header) {
        return CodedOutputStream.computeStringSize(1, header.getKey())
                + CodedOutputStream.computeStringSize(2, header.getValue());
    }
}
