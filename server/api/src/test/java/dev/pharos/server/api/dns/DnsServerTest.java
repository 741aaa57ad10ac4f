package dev.pharos.server.api.dns;

import static dev.pharos.server.api.dns.Messages.OPT;
import static dev.pharos.server.api.dns.Messages.answers;
import static dev.pharos.server.api.dns.Messages.code;
import static dev.pharos.server.api.dns.Messages.hex;
import static dev.pharos.server.api.dns.Messages.id;
import static dev.pharos.server.api.dns.Messages.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.api.net.LoopClock;
import dev.pharos.server.fixtures.ReservedPorts;
import dev.pharos.server.spi.log.CatchUpStatus;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The sockets, with invalid messages, limits, and a node that lags. */
final class DnsServerTest {
    private static final int WAIT_MILLIS = 60_000;
    private static final DnsServer.Limits PATIENT = new DnsServer.Limits(Duration.ofMinutes(5), 1);
    private static final Optional<Fault> LAGS =
            Optional.of(new Fault.Unavailable(Phrase.of("lags"), Phrase.of("")));

    private final LoopClock clock = new LoopClock(1);
    private final EventLoops loops = clock.loops();
    private final InetSocketAddress address =
            new InetSocketAddress(
                    InetAddress.ofLiteral("127.0.0.1"), ReservedPorts.oneForTcpAndUdp());
    private volatile Optional<Fault> stale = Optional.empty();
    private volatile Optional<Fault> incomplete = Optional.empty();

    @AfterEach
    void closeAllSockets() {
        loops.close();
    }

    @Test
    void aNodeThatLagsDeniesNoName() throws IOException {
        start(1, PATIENT);
        assertThat(code(udp(query(1, "other.nacos")))).isEqualTo(3);
        incomplete = LAGS;
        assertThat(answers(udp(query(1, "shop.nacos")))).isOne();
        assertIsLeftToOtherNodes("other.nacos");
    }

    @Test
    void aNodeThatLagsAnswersAllTypesOfAKnownName() throws IOException {
        start(1, PATIENT);
        incomplete = LAGS;
        byte[] aaaa = query(1, "shop.nacos");
        aaaa[aaaa.length - 3] = 28;

        byte[] response = udp(aaaa);

        assertThat(code(response)).isZero();
        assertThat(answers(response)).isZero();
    }

    @Test
    void aNodeThatCatchesUpAnswersNoName() throws IOException {
        start(1, PATIENT);
        stale = LAGS;
        assertIsLeftToOtherNodes("shop.nacos");
    }

    private void assertIsLeftToOtherNodes(String name) throws IOException {
        assertThat(id(udp(query(1, name), query(2, "outside.the.zone")))).as("silent").isEqualTo(2);
        try (Socket socket = connect()) {
            send(socket, query(1, name));
            assertThat(code(receive(socket))).as("SERVFAIL").isEqualTo(2);
        }
    }

    @Test
    void responsesAndGarbageGetNoAnswer() throws IOException {
        start(1, PATIENT);
        byte[] response = udp(query(1, "shop.nacos"));
        byte[] first =
                udp(
                        response,
                        hex("0002 01"),
                        hex("0003 0100 0001 0000 0000 0000 c00c 0001 0001"), // points at itself
                        hex("0004 0100 ffff 0000 0000 0000 00 0001 0001"),
                        query(5, "a.".repeat(128) + "nacos"),
                        query(6, "shop.nacos"));
        assertThat(id(first)).isEqualTo(6);
    }

    @Test
    void invalidRecordsAreFormatErrors() throws IOException {
        start(1, PATIENT);
        String loop = "c01c 0001 0001 00000000 0000";
        assertThat(code(udp(query(1, "shop.nacos", loop)))).isOne();
        assertThat(code(udp(query(1, "shop.nacos", OPT, OPT)))).isOne();
        assertThat(code(udp(query(1, "shop.nacos", "0161" + OPT)))).isOne();
        assertThat(code(udp(query(1, "shop.nacos", "00 0029")))).isOne();
        assertThat(code(udp(hex("0001 0100 0002 0000 0000 0000 0000010001 0000010001")))).isOne();
    }

    @Test
    void oneConnectionCarriesManyQueriesWithTheLargestResponses() throws IOException {
        start(5000, PATIENT);
        try (Socket socket = connect()) {
            for (int id = 0; id < 200; id++) {
                send(socket, query(id, "shop.nacos"));
            }
            socket.shutdownOutput();
            for (int id = 0; id < 200; id++) {
                byte[] response = receive(socket);
                assertThat(id(response)).isEqualTo(id);
                assertThat(response[2] & 2).as("TC").isZero();
                assertThat(answers(response)).isEqualTo((65_535 - 28) / 16);
            }
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aConnectionOverTheLimitIsClosed() throws IOException {
        start(1, PATIENT);
        try (Socket first = connect()) {
            assertThat(isAnswered(first)).isTrue();
            try (Socket second = connect()) {
                assertThat(second.getInputStream().read()).isEqualTo(-1);
            }
        }
        await().atMost(Duration.ofMillis(WAIT_MILLIS))
                .ignoreExceptions()
                .until(
                        () -> {
                            try (Socket third = connect()) {
                                return isAnswered(third);
                            }
                        });
    }

    @Test
    void anIdleConnectionIsClosed() throws IOException {
        start(1, new DnsServer.Limits(LoopClock.TIMEOUT, 1));
        try (Socket socket = connect()) {
            assertThat(clock.<Integer>passDuring(socket.getInputStream()::read)).isEqualTo(-1);
        }
    }

    @Test
    void aQueryThatIsTooLongEndsItsConnection() throws IOException {
        start(1, PATIENT);
        try (Socket socket = connect()) {
            socket.getOutputStream().write(hex("ffff"));
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    private void start(int instances, DnsServer.Limits limits) throws IOException {
        Zone zone = DnsParsers.zone(instances, CatchUpStatus.of(() -> stale, () -> incomplete));
        var _ =
                DnsServer.start(
                        loops,
                        new DnsServer.Port(address, "port"),
                        limits,
                        zone,
                        _ -> true,
                        _ -> {});
    }

    /** Sends datagrams, and returns the first response. */
    private byte[] udp(byte[]... messages) throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, address.getAddress())) {
            socket.setSoTimeout(WAIT_MILLIS);
            for (byte[] message : messages) {
                socket.send(new DatagramPacket(message, message.length, address));
            }
            DatagramPacket response = new DatagramPacket(new byte[2048], 2048);
            socket.receive(response);
            return Arrays.copyOf(response.getData(), response.getLength());
        }
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(address.getAddress(), address.getPort());
        socket.setSoTimeout(WAIT_MILLIS);
        return socket;
    }

    private static boolean isAnswered(Socket socket) throws IOException {
        send(socket, query(1, "shop.nacos"));
        return answers(receive(socket)) == 1;
    }

    private static void send(Socket socket, byte[] message) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(2 + message.length);
        socket.getOutputStream().write(frame.putShort((short) message.length).put(message).array());
    }

    private static byte[] receive(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return in.readNBytes(in.readUnsignedShort());
    }
}
