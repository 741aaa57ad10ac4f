package dev.pharos.bench.wide;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.connection.HttpLoadConnection;
import dev.pharos.bench.connection.ResponseBytes;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** A configuration of 100 KB, and its gRPC listeners. */
final class SharedConfig {
    private static final int CONTENT_BYTES = 100_000;

    /** This part of a response has the beginning of the content. */
    private static final int START_BYTES = 1_000;

    private final String dataId = "wide" + System.currentTimeMillis();
    private final byte[] read = EncodedRequests.get(dataId);
    private final Clients clients;
    private volatile List<GrpcLoadConnection> listeners = List.of();
    private volatile Optional<Arrival> arrival = Optional.empty();
    private int version;

    SharedConfig(Clients clients, int count) throws Exception {
        this.clients = clients;
        publish();
        TimeUnit.SECONDS.sleep(1); // All nodes must have the content.
        byte[] stored = clients.connect(0, _ -> {}).require(read);
        byte[] listen =
                EncodedRequests.listen(
                        Map.of(dataId, ResponseBytes.quotedAfter(stored, "\"md5\":\"")));
        listeners =
                Clients.startAll(
                        count,
                        i -> {
                            GrpcLoadConnection one = clients.connect(i, push -> pushed(i, push));
                            one.require(read);
                            one.require(listen);
                            return one;
                        });
    }

    /** Publishes a content, and returns the seconds until all listeners have fetched it. */
    double change() throws Exception {
        String first = "version=" + ++version + "\\n";
        Arrival awaited =
                new Arrival(listeners.size(), answer -> ResponseBytes.contains(answer, first));
        arrival = Optional.of(awaited);
        publish();
        return awaited.awaitSeconds();
    }

    private void pushed(int number, byte[] push) {
        if (ResponseBytes.isType(push, "ConfigChangeNotifyRequest")) {
            listeners
                    .get(number)
                    .send(read, (_, answer) -> fetched(number, Arrays.copyOf(answer, START_BYTES)));
        }
    }

    private void fetched(int number, byte[] start) {
        arrival.ifPresent(one -> one.received(number, () -> start));
    }

    /** The values are random, so that the text does not compress better than a real file. */
    private void publish() {
        Random random = new Random(version);
        StringBuilder content = new StringBuilder("version=" + version + "\n");
        while (content.length() < CONTENT_BYTES) {
            content.append(
                    "routes.r%d.target=http://%x.internal\n"
                            .formatted(random.nextInt(10_000), random.nextInt()));
        }
        if (!HttpLoadConnection.accepts(
                clients.loops(),
                clients.httpPort(0),
                EncodedRequests.httpPublish(dataId, content.toString()))) {
            throw new IllegalStateException("the server has refused the configuration");
        }
    }
}
