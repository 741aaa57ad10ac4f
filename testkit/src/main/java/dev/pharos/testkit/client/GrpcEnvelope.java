package dev.pharos.testkit.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;

/**
 * The gRPC methods of Nacos 2.x, and their message, encoded by hand: {@code Payload{2: Metadata{3:
 * type, 7: headers, 8: address of the client}, 3: Any{2: JSON}}}.
 */
public final class GrpcEnvelope {
    public static final MethodDescriptor<byte[], byte[]> UNARY =
            method(MethodType.UNARY, "Request/request");
    public static final MethodDescriptor<byte[], byte[]> STREAM =
            method(MethodType.BIDI_STREAMING, "BiRequestStream/requestBiStream");

    private GrpcEnvelope() {}

    /** Encodes a message without the address of the client. */
    public static byte[] payload(String type, String json) {
        return payload(type, "", json);
    }

    /** Encodes a message. */
    public static byte[] payload(String type, String ip, String json) {
        return payload(type, ip, json, Map.of());
    }

    /** Encodes a message with request headers. */
    public static byte[] payload(String type, String ip, String json, Map<String, String> headers) {
        ByteArrayOutputStream metadata = new ByteArrayOutputStream();
        field(metadata, 3, type.getBytes(UTF_8));
        headers.forEach(
                (name, value) -> {
                    ByteArrayOutputStream entry = new ByteArrayOutputStream();
                    field(entry, 1, name.getBytes(UTF_8));
                    field(entry, 2, value.getBytes(UTF_8));
                    field(metadata, 7, entry.toByteArray());
                });
        if (!ip.isEmpty()) {
            field(metadata, 8, ip.getBytes(UTF_8));
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        field(body, 2, json.getBytes(UTF_8));
        ByteArrayOutputStream payload = new ByteArrayOutputStream();
        field(payload, 2, metadata.toByteArray());
        field(payload, 3, body.toByteArray());
        return payload.toByteArray();
    }

    /** Writes a protobuf field of bytes. */
    public static void field(ByteArrayOutputStream out, int number, byte[] value) {
        out.write(number << 3 | 2);
        int left = value.length;
        while (left > 0x7f) {
            out.write((left & 0x7f) | 0x80);
            left >>>= 7;
        }
        out.write(left);
        out.writeBytes(value);
    }

    private static MethodDescriptor<byte[], byte[]> method(MethodType type, String name) {
        Bytes bytes = new Bytes();
        return MethodDescriptor.newBuilder(bytes, bytes)
                .setType(type)
                .setFullMethodName(name)
                .build();
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream in) {
            try {
                return in.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
