package dev.pharos.testkit.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/**
 * Clients that each listen to one configuration like 1.x clients: with a long poll, then a read at
 * the same node. After an error or without a change a client may continue at another node, as
 * behind a proxy. The values that each has read are recorded in order.
 */
public final class LongPollListeners implements AutoCloseable {
    private static final int HANGS = 10_000;
    private static final Duration ANSWER = Duration.ofSeconds(15);
    private static final Duration PAUSE = Duration.ofMillis(50);

    /** One of so many polls is followed by a change of the node without a need. */
    private static final int STAYS = 4;

    private final TestHttp http = new TestHttp(Duration.ofSeconds(1));
    private final List<NodeProcess> nodes;
    private final List<Listener> listeners = new ArrayList<>();
    private final CountDownLatch over = new CountDownLatch(1);

    public LongPollListeners(List<NodeProcess> nodes) {
        this.nodes = nodes;
    }

    /** Starts listeners of a configuration that exists. */
    public void start(String key, int count, long seed) {
        for (int i = 0; i < count; i++) {
            Listener listener = new Listener(key, new Random(seed + i));
            listeners.add(listener);
            Thread.startVirtualThread(listener);
        }
    }

    /** Returns the values that each listener has read, once all have read the current one. */
    public List<List<String>> awaitLast(String key) {
        String[] strong = {"consistency", "strong", "group", "g", "dataId", key};
        try (Curl curl = new Curl(nodes.getFirst().address())) {
            Awaitility.await(key + " is the same for all listeners")
                    .untilAsserted(
                            () -> {
                                String value = curl.ask("GET", "/v1/cs/configs", strong);
                                assertThat(values(key))
                                        .allSatisfy(
                                                values ->
                                                        assertThat(values).last().isEqualTo(value));
                            });
        }
        return values(key);
    }

    /** Returns the values that each listener has read so far. */
    public List<List<String>> values(String key) {
        return listeners.stream()
                .filter(listener -> listener.key.equals(key))
                .map(listener -> List.copyOf(listener.values))
                .toList();
    }

    @Override
    public void close() {
        over.countDown();
        http.close();
    }

    /** One client. */
    private final class Listener implements Runnable {
        private final String key;
        private final Random random;
        private final List<String> values = new CopyOnWriteArrayList<>();
        private int node;

        Listener(String key, Random random) {
            this.key = key;
            this.random = random;
            this.node = random.nextInt(nodes.size());
        }

        @Override
        public void run() {
            try {
                while (!over.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
                    if (!listensOnce() || random.nextInt(STAYS) == 0) {
                        node = random.nextInt(nodes.size());
                    }
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }

        /** Returns false when the node did not answer properly. */
        private boolean listensOnce() throws InterruptedException {
            try {
                HttpResponse<String> poll = http.send(poll());
                if (poll.statusCode() == 200 && !poll.body().isEmpty()) {
                    HttpResponse<String> read = http.send(read());
                    if (read.statusCode() == 404) {
                        values.add("(gone)");
                    } else if (read.statusCode() == 200 && !read.body().equals(last())) {
                        values.add(read.body());
                    }
                    return read.statusCode() == 200;
                }
                return poll.statusCode() == 200;
            } catch (IOException _) {
                return false;
            }
        }

        private String last() {
            return values.isEmpty() ? "" : values.getLast();
        }

        private HttpRequest.Builder poll() {
            String md5 = values.isEmpty() ? "" : Md5.of(last());
            String line = key + "\u0002g\u0002" + md5 + "\u0001";
            return request("/v1/cs/configs/listener")
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .header("Long-Pulling-Timeout", String.valueOf(HANGS))
                    .POST(
                            BodyPublishers.ofString(
                                    "Listening-Configs=" + URLEncoder.encode(line, UTF_8)));
        }

        private HttpRequest.Builder read() {
            return request("/v1/cs/configs?group=g&dataId=" + key);
        }

        private HttpRequest.Builder request(String path) {
            String uri = "http://" + nodes.get(node).address() + "/nacos" + path;
            return HttpRequest.newBuilder(URI.create(uri)).timeout(ANSWER);
        }
    }
}
