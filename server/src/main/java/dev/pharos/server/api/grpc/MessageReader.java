package dev.pharos.server.api.grpc;

import io.grpc.Status;
import io.grpc.StatusException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Splits the bytes of a gRPC call into messages. Each message has a prefix: one byte that says
 * whether it is compressed, and its length in four bytes.
 */
final class MessageReader {
    static final int PREFIX_BYTES = 5;

    private final int maxBytes;
    private final boolean isGzip;
    private long prefix;
    private int prefixBytes;

    /**
     * The beginning of a message that arrives in several frames. It is on the heap, so it needs no
     * release.
     */
    private @Nullable ByteBuf begun;

    /**
     * Creates a reader for one call.
     *
     * @param isGzip whether the headers of the call have announced gzip
     */
    MessageReader(int maxBytes, boolean isGzip) {
        this.maxBytes = maxBytes;
        this.isGzip = isGzip;
    }

    /**
     * Consumes bytes up to the end of the next message. Returns empty if the message needs more
     * bytes.
     *
     * @throws StatusException if the call must end with the status of the exception
     */
    Optional<Payload> read(ByteBuf data) throws StatusException {
        for (; prefixBytes < PREFIX_BYTES; prefixBytes++) {
            if (!data.isReadable()) {
                return Optional.empty();
            }
            prefix = prefix << Byte.SIZE | data.readUnsignedByte();
        }
        int length = (int) prefix;
        if (length < 0 || length > maxBytes) {
            throw tooLarge("the message");
        }
        if (begun == null) {
            if (data.readableBytes() >= length) {
                return Optional.of(complete(data.readSlice(length)));
            }
            // The buffer grows with the bytes that arrive, so an announced length reserves no
            // memory.
            begun = Unpooled.buffer(data.readableBytes(), length);
        }
        begun.writeBytes(data, Math.min(data.readableBytes(), begun.maxWritableBytes()));
        return begun.readableBytes() < length ? Optional.empty() : Optional.of(complete(begun));
    }

    int bufferedBytes() {
        return begun == null ? 0 : begun.readableBytes();
    }

    /** Fails if the bytes so far end in the middle of a message. */
    void requireComplete() throws StatusException {
        if (prefixBytes > 0) {
            throw Status.INTERNAL
                    .withDescription("the call ended in the middle of a message")
                    .asException();
        }
    }

    private Payload complete(ByteBuf message) throws StatusException {
        long flag = prefix >>> Integer.SIZE;
        prefix = 0;
        prefixBytes = 0;
        begun = null;
        if (flag == 0) {
            return PayloadMarshaller.parse(message.nioBuffer());
        }
        if (flag != 1 || !isGzip) {
            throw Status.INTERNAL
                    .withDescription(
                            "the compression flag of the message does not match grpc-encoding")
                    .asException();
        }
        try (InputStream in = new GZIPInputStream(new ByteBufInputStream(message))) {
            byte[] plain = in.readNBytes(maxBytes + 1);
            if (plain.length > maxBytes) {
                throw tooLarge("the decompressed message");
            }
            return PayloadMarshaller.parse(ByteBuffer.wrap(plain));
        } catch (IOException _) {
            return Payload.BROKEN;
        }
    }

    private StatusException tooLarge(String what) {
        return Status.RESOURCE_EXHAUSTED
                .withDescription(what + " is larger than " + maxBytes + " bytes")
                .asException();
    }
}
