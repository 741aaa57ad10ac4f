package dev.pharos.server.api.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.fuzz.Parser;
import io.grpc.StatusException;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Parsers of gRPC payloads, and of the JSON that the engine reads itself. */
public final class GrpcParsers {
    private static final String SETUP =
            """
            {"clientVersion":"v2","tenant":null,"labels":{"module":"naming","a":null},
             "abilityTable":{"fuzzyWatch":true},"headers":{"a":[1.5]}}\
            """;

    private static final String ACK =
            "{\"requestId\":\"7\",\"success\":false,\"resultCode\":200,\"a\":{}}";

    private GrpcParsers() {}

    public static List<Parser> all() {
        Payload setup =
                new Payload(
                        "ConnectionSetupRequest",
                        Map.of("app", "中"),
                        "127.0.0.1",
                        SETUP.getBytes(UTF_8));
        return List.of(
                Parser.of(
                        "grpc-payload",
                        input ->
                                new PayloadMarshaller()
                                        .parse(new ByteArrayInputStream(input))
                                        .isText(),
                        List.of(RpcProbe.bytes(setup))),
                Parser.of(
                                "grpc-message",
                                input ->
                                        new MessageReader(1 << 16, true)
                                                .read(Unpooled.wrappedBuffer(input)),
                                List.of(
                                        ByteBufUtil.getBytes(
                                                PayloadMarshaller.framed(
                                                        setup,
                                                        new UnpooledByteBufAllocator(false)))))
                        .refusingWith(StatusException.class),
                Parser.of(
                                "grpc-setup",
                                input -> ConnectionMessages.readSetup(Payload.of("", input)),
                                Parser.utf8(SETUP))
                        .refusingWith(IOException.class),
                Parser.of(
                                "grpc-ack",
                                input -> ConnectionMessages.readAck(Payload.of("", input)),
                                Parser.utf8(ACK))
                        .refusingWith(IOException.class));
    }
}
