package dev.pharos.server.api.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MessageReaderTest {
    private static final int MAX_BYTES = 1000;

    @Test
    void readsMessagesFromPiecesOfEverySize() throws StatusException {
        byte[] bytes =
                ByteBufUtil.getBytes(
                        Unpooled.wrappedBuffer(framed("First"), hex("0000000000"), framed("Last")));
        for (int size = 1; size <= bytes.length; size++) {
            MessageReader reader = new MessageReader(MAX_BYTES, false, _ -> {});
            List<String> types = new ArrayList<>();
            for (int at = 0; at < bytes.length; at += size) {
                ByteBuf piece =
                        Unpooled.wrappedBuffer(bytes, at, Math.min(size, bytes.length - at));
                while (piece.isReadable()) {
                    reader.read(piece).map(Payload::type).ifPresent(types::add);
                }
            }
            reader.requireComplete();
            assertThat(types).as("pieces of %d bytes", size).containsExactly("First", "", "Last");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "00000003e9, larger than 1000 bytes",
        "00ffffffff, larger than 1000 bytes",
        "0100000000, compression flag",
        "0200000000, compression flag",
        "0000, middle of a message",
        "0000000002ff, middle of a message"
    })
    void refusesInvalidPrefixesAndIncompleteMessages(String bytes, String reason) {
        MessageReader reader = new MessageReader(MAX_BYTES, false, _ -> {});
        assertThatThrownBy(
                        () -> {
                            reader.read(hex(bytes));
                            reader.requireComplete();
                        })
                .isInstanceOf(StatusException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void treatsDamagedGzipAsABrokenPayload() throws StatusException {
        assertThat(new MessageReader(MAX_BYTES, true, _ -> {}).read(hex("0100000001ff")))
                .containsSame(Payload.BROKEN);
    }

    private static ByteBuf hex(String digits) {
        return Unpooled.wrappedBuffer(HexFormat.of().parseHex(digits));
    }

    private static ByteBuf framed(String type) {
        return PayloadMarshaller.framed(
                        RpcProbe.payload(type, "{}"), new UnpooledByteBufAllocator(false))
                .bytes();
    }
}
