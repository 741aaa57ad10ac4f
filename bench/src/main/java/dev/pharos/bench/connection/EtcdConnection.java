package dev.pharos.bench.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.testkit.client.GrpcEnvelope;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.ByteArrayOutputStream;

/** Connection to the gRPC API of etcd 3, for its method {@code Put}. */
public final class EtcdConnection implements LoadConnection {
    private static final Http2Headers PUT = GrpcChannel.method("etcdserverpb.KV/Put");

    private final GrpcChannel channel;

    public EtcdConnection(EventLoopGroup loops, int port) {
        channel = new GrpcChannel(loops, GrpcChannel.loopback(port));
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
        channel.send(PUT, request, reply);
    }

    @Override
    public void close() {
        channel.close();
    }
}
