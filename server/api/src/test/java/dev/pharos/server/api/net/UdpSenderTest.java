package dev.pharos.server.api.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.pharos.server.spi.client.SharedTail;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class UdpSenderTest {
    private static final InetSocketAddress HERE =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final LoopClock clock = new LoopClock(1);
    private final EventLoops loops = clock.loops();
    private final DatagramSocket client = new DatagramSocket(HERE);
    private final UdpSender sender = open(Duration.ofMinutes(5));

    UdpSenderTest() throws IOException {
        client.setSoTimeout(60_000);
    }

    /** {@code patience} is the timeout of an acknowledgement. */
    private UdpSender open(Duration patience) throws IOException {
        return new UdpSender(
                loops,
                HERE,
                new UdpSender.Limits(patience, 2),
                bytes -> OptionalLong.of(Long.parseLong(new String(bytes, UTF_8))));
    }

    @AfterEach
    void end() {
        sender.close();
        client.close();
        loops.close();
    }

    /** Records the outcome of a packet. */
    private static final class RecordedDelivery implements UdpSender.DeliveryCallback {
        private final CompletableFuture<String> delivery = new CompletableFuture<>();

        @Override
        public boolean isOvertaken() {
            return false;
        }

        @Override
        public void acknowledged(Duration took) {
            delivery.complete("acknowledged");
        }

        String await() throws Exception {
            return delivery.get(1, TimeUnit.MINUTES);
        }
    }

    private InetSocketAddress receiver() {
        return (InetSocketAddress) client.getLocalSocketAddress();
    }

    private byte[] received() throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[65_536], 65_536);
        client.receive(packet);
        return Arrays.copyOf(packet.getData(), packet.getLength());
    }

    @Test
    void acceptsAnAcknowledgementFromAnotherAddress() throws Exception {
        RecordedDelivery delivery = new RecordedDelivery();
        sender.send(receiver(), 7, new byte[0], new SharedTail("hello".getBytes(UTF_8)), delivery);
        DatagramPacket packet = new DatagramPacket(new byte[100], 100);
        client.receive(packet);
        assertThat(new String(packet.getData(), 0, packet.getLength(), UTF_8)).isEqualTo("hello");
        try (DatagramSocket other = new DatagramSocket(HERE)) {
            other.send(new DatagramPacket("7".getBytes(UTF_8), 1, packet.getSocketAddress()));
        }
        assertThat(delivery.await()).isEqualTo("acknowledged");
    }

    @Test
    void sendsAnUnacknowledgedPacketTwice() throws Exception {
        RecordedDelivery delivery = new RecordedDelivery();
        try (UdpSender hasty = open(LoopClock.TIMEOUT)) {
            hasty.send(
                    receiver(), 8, new byte[0], new SharedTail("again".getBytes(UTF_8)), delivery);
            assertThat(received()).asString(UTF_8).isEqualTo("again");
            clock.pass(LoopClock.TIMEOUT);
            assertThat(received()).asString(UTF_8).isEqualTo("again");
            clock.pass(LoopClock.TIMEOUT);
            Awaitility.await("the packet is given up")
                    .until(() -> hasty.budget().used(), seen -> seen == 0);
            assertThat(delivery.delivery).isNotDone();
        }
    }

    @Test
    void compressesLongPackets() throws Exception {
        byte[] text = "x".repeat(5_000).getBytes(UTF_8);
        sender.send(receiver(), 9, new byte[0], new SharedTail(text), new RecordedDelivery());
        byte[] packet = received();
        assertThat(packet).hasSizeLessThan(1_000).startsWith(0x1f, 0x8b);
        assertThat(new GZIPInputStream(new ByteArrayInputStream(packet)).readAllBytes())
                .isEqualTo(text);
    }

    @Test
    void dropsPacketsAfterTheLoopsHaveEnded() throws Exception {
        sender.close();
        loops.close();
        RecordedDelivery delivery = new RecordedDelivery();
        assertThatCode(
                        () ->
                                sender.send(
                                        receiver(),
                                        10,
                                        new byte[0],
                                        new SharedTail("late".getBytes(UTF_8)),
                                        delivery))
                .doesNotThrowAnyException();
        assertThat(sender.budget().used()).isZero();
        assertThat(delivery.delivery).isNotDone();
    }

    @Test
    void acceptsOnlyIpAddressesAsReceivers() {
        assertThat(UdpSender.receiver("127.0.0.1", 80)).isPresent();
        assertThat(UdpSender.receiver("::1", 80)).isPresent();
        assertThat(UdpSender.receiver("localhost", 80)).isEmpty();
        assertThat(UdpSender.receiver("127.0.0.1", 0)).isEmpty();
        assertThat(UdpSender.receiver("127.0.0.1", 70_000)).isEmpty();
    }
}
