package dev.pharos.testkit.cluster;

import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.check.LinearizabilityChecker;
import dev.pharos.testkit.check.Operation;
import dev.pharos.testkit.check.Operation.Outcome;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Clients that read configurations with strong consistency and replace them by compare-and-set,
 * each time at a random node, whether it runs or not. All responses are recorded.
 */
public final class CompareAndSetWriters implements AutoCloseable {
    private static final String FIRST = "first";
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final TestHttp http = new TestHttp(PATIENCE);
    private final List<NodeProcess> nodes;
    private final List<String> keys;
    private final ConcurrentMap<String, LinearizabilityChecker> checkers =
            new ConcurrentHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicInteger done = new AtomicInteger();
    private final AtomicInteger unknown = new AtomicInteger();
    private final CountDownLatch over = new CountDownLatch(1);

    public CompareAndSetWriters(List<NodeProcess> nodes, String prefix, int keys) {
        this.nodes = nodes;
        this.keys = IntStream.range(0, keys).mapToObj(i -> prefix + i).toList();
    }

    /** Publishes the first value of each key, and starts the clients. */
    public void start(int callers, long seed) {
        for (String key : keys) {
            checkers.put(key, new LinearizabilityChecker(key, FIRST));
            await().ignoreExceptionsInstanceOf(IOException.class)
                    .until(
                            () -> send(publish(nodes.getFirst(), key, FIRST)).statusCode(),
                            seen -> seen == 200);
        }
        for (int i = 0; i < callers; i++) {
            int caller = i;
            Random random = new Random(seed + i);
            threads.add(Thread.startVirtualThread(() -> call(caller, random)));
        }
    }

    /** Returns the number of acknowledged writes so far. */
    public int done() {
        return done.get();
    }

    /** Returns the number of writes with an unknown outcome. */
    int unknown() {
        return unknown.get();
    }

    /** Returns the configurations that are written, all in the group {@code g}. */
    public List<String> keys() {
        return keys;
    }

    /** Stops the clients, and returns the history of each key. */
    public List<LinearizabilityChecker> checkers() throws InterruptedException {
        over.countDown();
        for (Thread thread : threads) {
            thread.join();
        }
        return List.copyOf(checkers.values());
    }

    private void call(int caller, Random random) {
        try {
            for (int i = 0; !over.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS); i++) {
                String key = keys.get(random.nextInt(keys.size()));
                Optional<String> value = read(any(random), key);
                if (value.isPresent()) {
                    write(any(random), key, value.get(), "c" + caller + "." + i);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private NodeProcess any(Random random) {
        return nodes.get(random.nextInt(nodes.size()));
    }

    private Optional<String> read(NodeProcess node, String key) throws InterruptedException {
        long begun = System.nanoTime();
        try {
            HttpResponse<String> reply =
                    send(request(node, "?consistency=strong&group=g&dataId=" + key));
            if (reply.statusCode() == 200) {
                record(key, new Operation.Read(reply.body(), begun, System.nanoTime()));
                return Optional.of(reply.body());
            }
        } catch (IOException _) { // the node is down
        }
        return Optional.empty();
    }

    private void write(NodeProcess node, String key, String from, String to)
            throws InterruptedException {
        long begun = System.nanoTime();
        Outcome outcome;
        try {
            outcome = outcome(send(publish(node, key, to).header("casMd5", Md5.of(from))));
        } catch (ConnectException _) {
            outcome = Outcome.REFUSED; // the connection was refused, so the request was not sent
        } catch (IOException _) {
            outcome = Outcome.UNKNOWN;
        }
        switch (outcome) {
            case DONE -> done.incrementAndGet();
            case UNKNOWN -> unknown.incrementAndGet();
            case REFUSED -> {}
        }
        record(key, new Operation.Write(from, to, begun, System.nanoTime(), outcome));
    }

    private void record(String key, Operation operation) {
        checkers.computeIfAbsent(key, _ -> new LinearizabilityChecker(key, FIRST)).add(operation);
    }

    private static Outcome outcome(HttpResponse<String> reply) {
        return switch (reply.statusCode()) {
            case 200 -> Outcome.DONE;
            case 409, 503 -> Outcome.REFUSED;
            default -> Outcome.UNKNOWN;
        };
    }

    private static HttpRequest.Builder publish(NodeProcess node, String key, String content) {
        return request(node, "")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("group=g&dataId=" + key + "&content=" + content));
    }

    private static HttpRequest.Builder request(NodeProcess node, String query) {
        String uri = "http://" + node.address() + "/nacos/v1/cs/configs" + query;
        return HttpRequest.newBuilder(URI.create(uri)).timeout(PATIENCE);
    }

    private HttpResponse<String> send(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return http.send(request);
    }

    @Override
    public void close() {
        over.countDown();
        http.close();
    }
}
