package dev.pharos.server.api.grpc;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.google.protobuf.UnsafeByteOperations;
import dev.pharos.core.memory.MemorySize;
import dev.pharos.server.spi.client.SharedTail;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC message {@code Payload} of Nacos 2.x and 3.x. It has a type name, headers, and a JSON
 * object in UTF-8.
 *
 * <p>The bytes are not copied, so they must not be changed after the payload is created. Payloads
 * for many connections can share one byte array; see {@link #continuedWith}.
 */
public final class Payload {
    /**
     * The size in bytes up to which a JSON body counts as small. A larger message may have to wait
     * until enough memory is free.
     */
    public static final int SMALL_BYTES = 64 << 10;

    private static final int COMPRESSED_MIN_BYTES = 16 << 10;
    private static final byte[] NOTHING = new byte[0];
    private static final int SHOWN_MAX = 80;

    private static final Pattern CONTROL = Pattern.compile("[^\\p{Print}…]");

    /**
     * The value that the parser returns when the received bytes are not a valid payload. It is used
     * only in this package.
     */
    static final Payload BROKEN = new Payload("", Map.of(), "", NOTHING);

    private final String type;
    private final Map<String, String> headers;
    private final String clientIp;

    /** The JSON, or its beginning if the payload has a tail. */
    private final byte[] json;

    /** The end of the JSON, if other messages share it. */
    private final @Nullable SharedTail tail;

    /** The estimated length of JSON that is not encoded yet. */
    private final int laterBytes;

    private final int errorCode;

    /**
     * Encodes the JSON at the time of sending. Null unless this payload was created by {@link
     * #later}.
     */
    private final @Nullable Supplier<Payload> made;

    /**
     * Creates a payload.
     *
     * @param headers the headers, which are not copied
     */
    public Payload(String type, Map<String, String> headers, String clientIp, byte[] json) {
        this(type, headers, clientIp, json, null, 0, 0, null);
    }

    private Payload(
            String type,
            Map<String, String> headers,
            String clientIp,
            byte[] json,
            @Nullable SharedTail tail,
            int laterBytes,
            int errorCode,
            @Nullable Supplier<Payload> made) {
        this.type = type;
        this.headers = headers;
        this.clientIp = clientIp;
        this.tail = tail;
        this.json = json;
        this.laterBytes = laterBytes;
        this.errorCode = errorCode;
        this.made = made;
    }

    /** Creates a payload without headers, as a server sends it. */
    public static Payload of(String type, byte[] json) {
        return new Payload(type, Map.of(), "", json);
    }

    /**
     * Creates a request to a client. The JSON always gets an empty {@code headers} field, because
     * the Rust SDK cannot read a request without that field.
     *
     * @param sharedJson a JSON object without {@code headers} and {@code requestId}
     */
    public static Payload request(String type, String requestId, byte[] sharedJson) {
        return withOpening("{\"headers\":{},\"requestId\":\"", type, requestId, sharedJson);
    }

    /**
     * Creates a response from JSON bytes that many connections share. The request id of this
     * connection is inserted as the first field.
     *
     * @param sharedJson a JSON object without {@code requestId}, whose first byte is the opening
     *     brace
     */
    public static Payload withRequestId(String type, String requestId, byte[] sharedJson) {
        return withOpening("{\"requestId\":\"", type, requestId, sharedJson);
    }

    private static Payload withOpening(
            String start, String type, String requestId, byte[] sharedJson) {
        if (sharedJson.length < 2 || sharedJson[0] != '{') {
            throw new IllegalArgumentException("sharedJson: expected a JSON object");
        }
        String id = new String(JsonStringEncoder.getInstance().quoteAsString(requestId));
        byte[] bytes =
                (start + id + (sharedJson[1] == '}' ? "\"" : "\","))
                        .getBytes(StandardCharsets.UTF_8);
        byte[] whole = Arrays.copyOf(bytes, bytes.length + sharedJson.length - 1);
        System.arraycopy(sharedJson, 1, whole, bytes.length, sharedJson.length - 1);
        return of(type, whole);
    }

    /**
     * Returns a message that consists of this JSON without its closing brace, then {@code start},
     * then {@code end}. The end is not copied.
     */
    public Payload continuedWith(byte[] start, SharedTail end) {
        byte[] own = json();
        byte[] bytes = Arrays.copyOf(own, own.length - 1 + start.length);
        System.arraycopy(start, 0, bytes, own.length - 1, start.length);
        return new Payload(type, Map.of(), "", bytes, end, 0, 0, null);
    }

    /**
     * Creates a payload whose JSON is encoded later, when there is enough memory to send it. If the
     * client cancels its call first, the JSON is never encoded.
     *
     * @param aboutBytes the approximate length of the JSON
     */
    public static Payload later(String type, int aboutBytes, Supplier<Payload> made) {
        return new Payload(type, Map.of(), "", NOTHING, null, aboutBytes, 0, made);
    }

    /**
     * Returns a copy of this payload that the metrics count as an error. The error code is not
     * added to the JSON, so the JSON must already describe the error.
     */
    public Payload withErrorCode(int code) {
        return new Payload(type, headers, clientIp, json, tail, laterBytes, code, made);
    }

    /**
     * Returns a payload whose JSON is encoded. If this payload was created by {@link #later},
     * encodes its JSON now. Otherwise returns this payload.
     */
    Payload whole() {
        return made == null ? this : made.get();
    }

    /** Returns the error code, or 0 if the payload is not an error. */
    public int errorCode() {
        return errorCode;
    }

    /** Returns the simple name of the type, such as {@code InstanceRequest}. */
    public String type() {
        return type;
    }

    /** Returns all headers, with their names spelled as the client sent them. */
    public Map<String, String> headers() {
        return headers;
    }

    /**
     * Returns the address that the client reports for itself, or an empty string if it reports no
     * address.
     */
    public String clientIp() {
        return clientIp;
    }

    /** Returns the value of a header. The name is case-insensitive. */
    public Optional<String> header(String name) {
        String exact = headers.get(name);
        if (exact != null) {
            return Optional.of(exact);
        }
        for (Map.Entry<String, String> header : headers.entrySet()) {
            if (header.getKey().equalsIgnoreCase(name)) {
                return Optional.of(header.getValue());
            }
        }
        return Optional.empty();
    }

    /** Returns the JSON bytes, which must not be changed. */
    public byte[] json() {
        return tail == null
                ? json
                : ByteBufUtil.getBytes(Unpooled.wrappedBuffer(json, tail.bytes()));
    }

    /**
     * Returns whether the JSON is valid UTF-8. This needs its own check, because JSON parsers
     * accept some invalid bytes.
     */
    public boolean isText() {
        return UnsafeByteOperations.unsafeWrap(json).isValidUtf8();
    }

    /**
     * Returns whether this payload is long, or was created by {@link #later}. Such a payload is
     * sent only when enough memory is free.
     */
    boolean isLarge() {
        return made != null || jsonLength() > SMALL_BYTES;
    }

    /**
     * Returns the length of the JSON. The length is an estimate if the payload was created by
     * {@link #later}.
     */
    int jsonLength() {
        return json.length + tailBytes().length + laterBytes;
    }

    /** Returns the memory that this payload takes. JSON that is not encoded yet takes none. */
    public long bytes() {
        return MemorySize.of(headers)
                + type.length()
                + clientIp.length()
                + json.length
                + tailBytes().length;
    }

    /** Returns the JSON without the shared tail. */
    byte[] ownBytes() {
        return json;
    }

    byte[] tailBytes() {
        return tail == null ? NOTHING : tail.bytes();
    }

    /** Returns the shared tail if it is so long that compression pays. */
    Optional<SharedTail> longTail() {
        return Optional.ofNullable(tail).filter(Payload::isCompressed);
    }

    /** Returns whether a message with this tail is compressed for clients that accept gzip. */
    public static boolean isCompressed(SharedTail tail) {
        return tail.bytes().length >= COMPRESSED_MIN_BYTES;
    }

    /**
     * Returns the type and the length. The type is shortened and cleaned, so the result is safe to
     * log.
     */
    @Override
    public String toString() {
        return printable(type) + '[' + jsonLength() + " bytes]";
    }

    static String printable(String text) {
        String some = text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + '…';
        return CONTROL.matcher(some).replaceAll("?");
    }
}
