package dev.pharos.bench.wide;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.HttpLoadConnection;
import dev.pharos.bench.connection.LoadConnection;
import dev.pharos.bench.connection.ResponseBytes;
import dev.pharos.bench.connection.Traffic;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Clients of the generation 1.x, which poll a service over HTTP and get pushes over UDP. */
final class OldClients implements AutoCloseable {
    private static final int DATAGRAM_MAX_BYTES = 64 << 10;

    private final Clients clients;
    private final WideService service;
    private final List<DatagramSocket> sockets = new ArrayList<>();
    private volatile Optional<Arrival> arrival = Optional.empty();

    OldClients(Clients clients, WideService service, int count) throws IOException {
        this.clients = clients;
        this.service = service;
        for (int i = 0; i < count; i++) {
            int number = i;
            DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
            sockets.add(socket);
            Thread.startVirtualThread(() -> receive(number, socket));
        }
    }

    /** Lets each client read the list once, which also subscribes it. */
    void poll() throws Exception {
        Clients.startAll(
                sockets.size(),
                i -> {
                    try (LoadConnection connection =
                            new HttpLoadConnection(clients.loops(), clients.httpPort(i))) {
                        int port = sockets.get(i).getLocalPort();
                        int length =
                                connection.ask(EncodedRequests.httpQuery(service.name(), port))
                                        .length;
                        Traffic.add(length);
                        return length;
                    }
                });
    }

    /** Makes one change, and returns the seconds until all clients have its push. */
    double change() throws Exception {
        Arrival awaited = new Arrival(sockets.size(), service.showsNextChange());
        arrival = Optional.of(awaited);
        service.changeQuietly();
        return awaited.awaitSeconds();
    }

    private void receive(int number, DatagramSocket socket) {
        var packet = new DatagramPacket(new byte[DATAGRAM_MAX_BYTES], DATAGRAM_MAX_BYTES);
        try {
            while (true) {
                packet.setLength(DATAGRAM_MAX_BYTES);
                socket.receive(packet);
                Traffic.add(packet.getLength());
                byte[] push =
                        ResponseBytes.inflate(
                                Arrays.copyOf(packet.getData(), packet.getLength()),
                                Integer.MAX_VALUE);
                arrival.ifPresent(one -> one.received(number, () -> push));
                long id = ResponseBytes.numberAfter(push, "\"lastRefTime\":");
                byte[] ack =
                        ("{\"type\":\"push-ack\",\"lastRefTime\":\"" + id + "\"}")
                                .getBytes(StandardCharsets.UTF_8);
                socket.send(new DatagramPacket(ack, ack.length, packet.getSocketAddress()));
            }
        } catch (IOException _) { // The socket was closed.
        }
    }

    @Override
    public void close() {
        sockets.forEach(DatagramSocket::close);
    }
}
