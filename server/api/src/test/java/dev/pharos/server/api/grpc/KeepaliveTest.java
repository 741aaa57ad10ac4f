package dev.pharos.server.api.grpc;

import static dev.pharos.server.api.net.LoopClock.NEVER;
import static dev.pharos.server.api.net.LoopClock.TIMEOUT;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.net.EventLoops;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests HTTP/2 pings, and connections whose other end disappears without closing them. */
final class KeepaliveTest {
    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII);
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GOAWAY = 7;
    private static final int ACK = 1;

    private static final Duration PACE = TIMEOUT.dividedBy(10);

    private final ScriptedPayloadHandler handler = new ScriptedPayloadHandler();
    private RunningEngine engine = RunningEngine.ready(limits(NEVER), handler);

    @AfterEach
    void stop() {
        engine.close();
    }

    @Test
    void answersPingsAtTheAllowedRate() throws IOException {
        try (Socket socket = opened()) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            for (int n = 0; n < 6; n++) {
                ping(socket.getOutputStream(), n);
                assertThat(answered(in)).isEqualTo(n);
                engine.clock.pass(PACE);
            }
        }
    }

    @Test
    void allowsThePingsWithWhichAClientMeasuresTheBandwidth() throws IOException {
        engine.close();
        engine = RunningEngine.ready(RunningEngine.standard(), handler);
        handler.answer = Payload.of("FixedResponse", new byte[9 << 20]);
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), engine.server.port());
        try (EventLoops loops = new EventLoops(1);
                GrpcClient client = new GrpcClient(loops, address)) {
            client.openStream(RpcProbe.payload("ConnectionSetupRequest", "{}"), _ -> {}, _ -> {});
            await().until(() -> !handler.connected.isEmpty());
            assertThat(
                            client.call(
                                            RpcProbe.payload("FixedRequest", "{}"),
                                            Duration.ofMinutes(1))
                                    .jsonLength())
                    .isEqualTo(9 << 20);
            assertThat(handler.disconnected).isEmpty();
        }
    }

    @Test
    void closesTheConnectionOnTooManyPings() throws IOException {
        try (Socket socket = opened()) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            // In one write: a later one would fail when the server has closed the connection.
            OutputStream pings = new BufferedOutputStream(socket.getOutputStream());
            for (int n = 0; n < 10; n++) {
                ping(pings, n);
            }
            pings.flush();
            assertThat(goodbye(in)).contains("too_many_pings");
        }
        RpcProbe other = engine.probe().setUp("{}");
        assertThat(other.ask("EchoRequest", "{}").type()).isEqualTo("EchoResponse");
    }

    @Test
    void detectsAClientThatIsCutOff() throws IOException {
        engine.close();
        engine = RunningEngine.ready(limits(TIMEOUT), handler);
        try (TcpRelay relay = new TcpRelay(engine.server.port());
                RpcProbe probe = RpcProbe.to(relay.port())) {
            probe.setUp("{}");
            assertThat(handler.disconnected).isEmpty();
            relay.dropTraffic();
            engine.clock.passUntil(handler.disconnected::size, size -> size == 1);
            assertThat(handler.only().offer(new RecordedPush("a", "{}"))).isFalse();
            assertThat(probe.streamEnd()).as("the client cannot know").isNotDone();
        }
    }

    @Test
    void closesAConnectionThatOnlySendsPings() throws IOException {
        useShortTimeouts();
        try (Socket socket = opened()) {
            long from = engine.clock.nanoTime();
            DataInputStream in = new DataInputStream(socket.getInputStream());
            assertThat(pingUntilItEnds(socket, in)).isTrue();
            assertThat(Duration.ofNanos(engine.clock.nanoTime() - from)).isGreaterThan(TIMEOUT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "GET / HTTP/1.1\r\nHost: a\r\n\r\n"})
    void closesAConnectionThatDoesNotSpeakHttp2(String sent) throws IOException {
        try (Socket socket = engine.socket()) {
            socket.getOutputStream().write(sent.getBytes(US_ASCII));
            byte[] untilClosed = engine.clock.passDuring(socket.getInputStream()::readAllBytes);
            assertThat(untilClosed[3]).isEqualTo((byte) SETTINGS);
        }
        assertThat(engine.server.connections()).isZero();
    }

    private boolean pingUntilItEnds(Socket socket, DataInputStream in) {
        try {
            for (int n = 0; n < 100; n++) {
                ping(socket.getOutputStream(), n);
                if (answered(in) != n) {
                    return true;
                }
                engine.clock.pass(PACE);
            }
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    private Socket opened() throws IOException {
        Socket socket = engine.socket();
        socket.getOutputStream().write(PREFACE);
        frame(socket.getOutputStream(), SETTINGS, new byte[0]);
        return socket;
    }

    private static void ping(OutputStream out, long number) throws IOException {
        frame(out, PING, ByteBuffer.allocate(8).putLong(number).array());
    }

    /** Writes a frame: length, type, no flags, stream 0 and the payload. */
    private static void frame(OutputStream out, int type, byte[] carried) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(9 + carried.length);
        frame.put((byte) 0).putShort((short) carried.length).put((byte) type).put((byte) 0);
        frame.putInt(0).put(carried);
        out.write(frame.array());
    }

    /**
     * Returns the number of the next ping that is answered; -1 when the server sends GOAWAY before.
     */
    private static long answered(DataInputStream in) throws IOException {
        while (true) {
            Frame frame = Frame.read(in);
            if (frame.type == PING && frame.flags == ACK) {
                return ByteBuffer.wrap(frame.carried).getLong();
            }
            if (frame.type == GOAWAY) {
                return -1;
            }
        }
    }

    private static String goodbye(DataInputStream in) throws IOException {
        Frame frame = Frame.read(in);
        while (frame.type != GOAWAY) {
            frame = Frame.read(in);
        }
        return new String(frame.carried, US_ASCII);
    }

    private static final class Frame {
        private final int type;
        private final int flags;
        private final byte[] carried;

        private Frame(int type, int flags, byte[] carried) {
            this.type = type;
            this.flags = flags;
            this.carried = carried;
        }

        static Frame read(DataInputStream in) throws IOException {
            int length = in.readUnsignedByte() << 16 | in.readUnsignedShort();
            int type = in.readUnsignedByte();
            int flags = in.readUnsignedByte();
            in.readInt();
            byte[] carried = new byte[length];
            in.readFully(carried);
            return new Frame(type, flags, carried);
        }
    }

    private void useShortTimeouts() {
        engine.close();
        engine = RunningEngine.ready(limits(TIMEOUT), handler);
    }

    private static GrpcLimits limits(Duration silence) {
        GrpcLimits brief = RunningEngine.limits(silence, NEVER);
        GrpcLimits.InboundLimits intake = brief.inbound();
        return new GrpcLimits(
                new GrpcLimits.InboundLimits(
                        intake.messageMaxBytes(),
                        intake.callsMax(),
                        intake.resetsMax(),
                        intake.setupMaxBytes(),
                        PACE,
                        1 << 20,
                        Duration.ofSeconds(30)),
                brief.outbound(),
                brief.timeouts());
    }
}
