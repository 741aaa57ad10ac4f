package dev.pharos.bench.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.testkit.client.GrpcEnvelope;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.netty.channel.EventLoopGroup;
import java.io.ByteArrayOutputStream;

/** Connection to the gRPC API of etcd 3, for its method {@code Put}. */
public final class EtcdConnection implements LoadConnection {
    private static final MethodDescriptor<byte[], byte[]> PUT =
            GrpcEnvelope.UNARY.toBuilder().setFullMethodName("etcdserverpb.KV/Put").build();

    private final ManagedChannel channel;

    public EtcdConnection(EventLoopGroup loops, int port) {
        channel = GrpcCalls.channel(loops, GrpcCalls.loopback(port));
    }

    /** Encodes {@code PutRequest{1: key, 2: value}}. */
    public static byte[] put(String key, String value) {
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        GrpcEnvelope.field(request, 1, key.getBytes(UTF_8));
        GrpcEnvelope.field(request, 2, value.getBytes(UTF_8));
        return request.toByteArray();
    }

    @Override
    public void send(byte[] request, Reply reply) {
        GrpcCalls.send(channel, PUT, request, reply);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
