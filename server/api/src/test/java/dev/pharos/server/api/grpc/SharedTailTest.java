package dev.pharos.server.api.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.spi.client.SharedTail;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/** The messages that share a compressed end, and the memory that they take. */
final class SharedTailTest {
    private final Random random = new Random(1);

    /** The JDK checks the checksum and the length of each stream. */
    @Test
    void anyHeadGivesAValidGzipStream() throws IOException {
        for (int i = 0; i < 60; i++) {
            SharedTail tail = new SharedTail(bytes());
            byte[] head = bytes();
            byte[] whole =
                    ByteBuffer.allocate(head.length + tail.bytes().length)
                            .put(head)
                            .put(tail.bytes())
                            .array();

            var in = new GZIPInputStream(new ByteArrayInputStream(tail.gzip(head).joined()));

            assertThat(in.readAllBytes()).isEqualTo(whole);
            assertThat(tail.gzip(bytes()).shared()).isSameAs(tail.gzip(head).shared());
        }
    }

    @Test
    void anArrayCountsOnceForAllItsReaders() {
        UnreadBytes unread = new UnreadBytes(1 << 20);
        byte[] list = new byte[1_000];

        unread.hold(list);
        unread.hold(list);
        unread.release(list);
        assertThat(unread.used()).isEqualTo(list.length);

        unread.release(list);
        assertThat(unread.used()).isZero();
    }

    private byte[] bytes() {
        byte[] bytes = new byte[random.nextInt(1 << random.nextInt(19))];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) random.nextInt(20);
        }
        return bytes;
    }
}
