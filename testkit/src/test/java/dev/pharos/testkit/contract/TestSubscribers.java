package dev.pharos.testkit.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.fixtures.RecordingPushChannel;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.testkit.client.GrpcTestClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Creates a client of each kind that can subscribe at a node. */
final class TestSubscribers {
    private static final Pattern PORT = Pattern.compile("\"port\":(\\d+)");
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();

    private TestSubscribers() {}

    static TestSubscriber grpc(PushChannelFixture fixture) {
        GrpcTestClient client = GrpcTestClient.open(fixture.grpcPort(), "10.1.1.1");
        client.ask("SubscribeServiceRequest", "{\"serviceName\":\"orders\",\"subscribe\":true}");
        return new Grpc(fixture, client, fixture.subscriber());
    }

    static TestSubscriber longPoll(PushChannelFixture fixture) throws IOException {
        return new LongPoll(fixture);
    }

    static TestSubscriber udp(PushChannelFixture fixture) throws IOException {
        return new Udp(fixture);
    }

    static TestSubscriber recording(PushChannelFixture fixture) {
        return new Recording(fixture, new RecordingPushChannel());
    }

    private record Grpc(PushChannelFixture fixture, GrpcTestClient client, PushChannel delivery)
            implements TestSubscriber {
        @Override
        public List<Integer> received() {
            return client.pushed().stream()
                    .filter(text -> text.contains("NotifySubscriberRequest"))
                    .map(TestSubscribers::port)
                    .toList();
        }

        @Override
        public void acknowledges(boolean wanted) {
            client.acknowledges(wanted);
        }

        @Override
        public void leave() {
            client.close();
        }
    }

    private static final class LongPoll implements TestSubscriber {
        private final PushChannelFixture fixture;
        private final Socket socket;
        private final List<Integer> received = new CopyOnWriteArrayList<>();
        private final PushChannel channel;

        LongPoll(PushChannelFixture fixture) throws IOException {
            this.fixture = fixture;
            socket = new Socket(HERE, fixture.httpPort());
            String body = "Listening-Configs=watched%02g%02%01";
            String request =
                    "POST /nacos/v1/cs/configs/listener HTTP/1.1\r\nHost: a\r\n"
                            + "Content-Type: application/x-www-form-urlencoded\r\n"
                            + "Long-Pulling-Timeout: 60000\r\nConnection: close\r\n"
                            + ("Content-Length: " + body.length() + "\r\n\r\n")
                            + body;
            socket.getOutputStream().write(request.getBytes(UTF_8));
            channel = fixture.watcher();
            Thread.ofVirtual().start(this::read);
        }

        private void read() {
            try {
                String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
                if (answer.contains("watched")) {
                    received.add(1);
                }
            } catch (IOException _) {
                // The client has left.
            }
        }

        @Override
        public PushChannel delivery() {
            return channel;
        }

        @Override
        public PushChannelFixture fixture() {
            return fixture;
        }

        /** A poll ends with its first change, which therefore stands for state 1. */
        @Override
        public ChangeEvent notice(int state, ChangeEvent.Acknowledgement acknowledgement) {
            return new ChangeEvent.ConfigChanged(PushChannelFixture.CONFIG, acknowledgement);
        }

        @Override
        public List<Integer> received() {
            return received;
        }

        @Override
        public boolean staysSubscribed() {
            return false;
        }

        @Override
        public void acknowledges(boolean wanted) {
            // The response to a poll is not acknowledged.
        }

        @Override
        public void leave() throws IOException {
            socket.close();
        }
    }

    private static final class Udp implements TestSubscriber {
        private static final Pattern NUMBER = Pattern.compile("\"lastRefTime\":(\\d+)");
        private static final Duration LONG = Duration.ofMinutes(1);

        private final PushChannelFixture fixture;
        private final DatagramSocket socket = new DatagramSocket(0, HERE);
        private final List<Integer> received = new CopyOnWriteArrayList<>();
        private final PushChannel channel;
        private volatile boolean acknowledges = true;

        Udp(PushChannelFixture fixture) throws IOException {
            this.fixture = fixture;
            Caller caller = new Caller("127.0.0.1", "Nacos-Java-Client:v1.4.8", "", "");
            var _ =
                    fixture.subscriptions()
                            .subscribe(
                                    caller,
                                    PushChannelFixture.SERVICE,
                                    "",
                                    new InetSocketAddress(HERE, socket.getLocalPort()));
            this.channel = fixture.subscriber();
            Thread.ofVirtual().start(this::receive);
        }

        private void receive() {
            try {
                DatagramPacket packet = new DatagramPacket(new byte[1 << 16], 1 << 16);
                while (!socket.isClosed()) {
                    packet.setLength(1 << 16);
                    socket.receive(packet);
                    receive(packet);
                }
            } catch (IOException _) {
                // The client has left.
            }
        }

        private void receive(DatagramPacket packet) throws IOException {
            String text = text(packet);
            Matcher number = NUMBER.matcher(text);
            if (acknowledges && number.find()) {
                byte[] ack =
                        ("{\"type\":\"push-ack\",\"lastRefTime\":\"" + number.group(1) + "\"}")
                                .getBytes(UTF_8);
                socket.send(new DatagramPacket(ack, ack.length, packet.getSocketAddress()));
            }
            received.add(port(text.replace("\\", "")));
        }

        private static String text(DatagramPacket packet) throws IOException {
            byte[] bytes = packet.getData();
            boolean isZipped = bytes[0] == 0x1f && bytes[1] == (byte) 0x8b;
            ByteArrayInputStream in = new ByteArrayInputStream(bytes, 0, packet.getLength());
            byte[] plain = isZipped ? new GZIPInputStream(in).readAllBytes() : in.readAllBytes();
            return new String(plain, UTF_8);
        }

        @Override
        public PushChannelFixture fixture() {
            return fixture;
        }

        @Override
        public PushChannel delivery() {
            return channel;
        }

        @Override
        public List<Integer> received() {
            return received;
        }

        @Override
        public void acknowledges(boolean wanted) {
            acknowledges = wanted;
        }

        /** Such a client leaves by no longer querying. */
        @Override
        public void leave() {
            socket.close();
            fixture.runtime().leap(LONG);
        }
    }

    private record Recording(PushChannelFixture fixture, RecordingPushChannel delivery)
            implements TestSubscriber {
        @Override
        public List<Integer> received() {
            return delivery.received().stream()
                    .filter(ChangeEvent.ServiceChanged.class::isInstance)
                    .map(ChangeEvent.ServiceChanged.class::cast)
                    .map(changed -> changed.view().value().instances().getFirst().port())
                    .toList();
        }

        @Override
        public void acknowledges(boolean wanted) {
            delivery.acknowledges(wanted);
        }

        @Override
        public void leave() {
            delivery.leave();
        }
    }

    private static int port(String text) {
        Matcher port = PORT.matcher(text);
        return port.find() ? Integer.parseInt(port.group(1)) : -1;
    }
}
