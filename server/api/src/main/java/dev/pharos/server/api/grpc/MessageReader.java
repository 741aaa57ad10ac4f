package dev.pharos.server.api.grpc;

import io.grpc.Status;
import io.grpc.StatusException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Splits the bytes of a gRPC call into messages. Each message has a prefix: one byte that says
 * whether it is compressed, and its length in four bytes.
 */
final class MessageReader {
    static final int PREFIX_BYTES = 5;

    private static final int INFLATED_FIRST_BYTES = 1 << 10;

    /** Counts the buffer of a reader. */
    interface Room {
        /** Is called before the buffer grows to this size, and throws to forbid that. */
        void require(long bytes) throws StatusException;
    }

    private int maxBytes;
    private final boolean isGzip;
    private final Room room;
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
    MessageReader(int maxBytes, boolean isGzip, Room room) {
        this.room = room;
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
            begun = Unpooled.buffer(0, length);
        }
        int more = Math.min(data.readableBytes(), begun.maxWritableBytes());
        if (more > begun.writableBytes()) {
            // The buffer grows with the bytes that arrive, so an announced length reserves no
            // memory.
            int needed = begun.writerIndex() + more;
            begun.capacity(grown(Math.max(needed, 2L * begun.capacity()), length));
        }
        begun.writeBytes(data, more);
        return begun.readableBytes() < length ? Optional.empty() : Optional.of(complete(begun));
    }

    void raiseLimit(int bytes) {
        maxBytes = Math.max(maxBytes, bytes);
    }

    /** Returns the new size of a buffer, after it has been counted. */
    private int grown(long wanted, int max) throws StatusException {
        int capacity = (int) Math.min(wanted, max);
        room.require(capacity);
        return capacity;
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
            byte[] plain = {};
            int length = 0;
            while (length == plain.length && length < maxBytes) {
                plain =
                        Arrays.copyOf(
                                plain,
                                grown(Math.max(INFLATED_FIRST_BYTES, 2L * length), maxBytes));
                length += in.readNBytes(plain, length, plain.length - length);
            }
            if (in.read() >= 0) {
                throw tooLarge("the decompressed message");
            }
            return PayloadMarshaller.parse(ByteBuffer.wrap(plain, 0, length));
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
