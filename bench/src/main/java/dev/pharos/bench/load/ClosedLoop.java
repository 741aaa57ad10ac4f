package dev.pharos.bench.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.bench.connection.LoadConnection;
import dev.pharos.bench.connection.ResponseBytes;
import dev.pharos.bench.server.ProcessStats;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Closed-loop load until it is closed: each lane sends its next request when the previous one is
 * answered.
 */
final class ClosedLoop implements AutoCloseable {
    private final List<LoadConnection> connections;
    private final List<byte[]> requests;
    private final String expected;
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private volatile LatencyRecorder latencies = new LatencyRecorder();
    private volatile boolean isStopped;

    /**
     * Starts the load; {@link #close} also closes the connections.
     *
     * @param expected text that every correct answer contains
     */
    ClosedLoop(
            List<LoadConnection> connections, int lanes, List<byte[]> requests, String expected) {
        this.connections = connections;
        this.requests = requests;
        this.expected = expected;
        for (int lane = 0; lane < lanes; lane++) {
            new Lane(connections.get(lane % connections.size()), lane, lanes).next();
        }
    }

    /** Measures the next seconds, with the CPU time of these processes. Prints failed requests. */
    Sample window(int seconds, List<Long> pids) throws InterruptedException {
        LatencyRecorder window = new LatencyRecorder();
        double cpuBefore = ProcessStats.cpuSeconds(pids);
        long start = System.nanoTime();
        latencies = window;
        TimeUnit.SECONDS.sleep(seconds);
        latencies = new LatencyRecorder();
        double took = (System.nanoTime() - start) / 1e9;
        double cpu = ProcessStats.cpuSeconds(pids) - cpuBefore;
        if (!failures.isEmpty()) {
            ResultPrinter.print(
                    "FAILED %d requests at %s: %s",
                    List.of(failures.size(), pids, failures.element()));
            failures.clear();
        }
        int count = window.count();
        return new Sample(count / took, cpu * 1e6 / count, window.millisOf(0.5));
    }

    /** Ends the load, and leaves the connections open. */
    void stop() {
        isStopped = true;
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
    }

    @Override
    public void close() {
        stop();
        connections.forEach(LoadConnection::close);
    }

    /**
     * All lanes of a connection step through requests that no other connection sends, so that each
     * connection owns the instances that it registers.
     */
    private final class Lane implements LoadConnection.Reply {
        private final LoadConnection connection;
        private final int step;
        private int index;
        private long sentNanos;

        Lane(LoadConnection connection, int index, int step) {
            this.connection = connection;
            this.index = index;
            this.step = step;
        }

        void next() {
            if (!isStopped) {
                byte[] request = requests.get(index % requests.size());
                index = (index + step) % requests.size();
                sentNanos = System.nanoTime();
                connection.send(request, this);
            }
        }

        @Override
        public void arrived(int status, byte[] body) {
            if (status == 200 && ResponseBytes.contains(body, expected)) {
                latencies.add(sentNanos, System.nanoTime());
            } else {
                failures.add(status + " " + new String(body, UTF_8));
            }
            if (status != 0) {
                next();
            }
        }
    }
}
