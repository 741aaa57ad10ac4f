package dev.pharos.testkit.life;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.awaitility.Awaitility;

/** Clients that write to one node as fast as it answers, until they are closed. */
final class Writers implements AutoCloseable {
    private static final int THREADS = 6;
    private static final int WRITES_MAX = 60;

    private final Ledger ledger;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private volatile boolean closed;

    Writers(Ledger ledger, Machine machine) {
        this.ledger = ledger;
        for (int i = 0; i < THREADS; i++) {
            threads.execute(() -> write(machine));
        }
    }

    private void write(Machine machine) {
        for (int i = 0; i < WRITES_MAX && !closed; i++) {
            ledger.write(machine);
        }
    }

    /** Waits until the Raft log has acknowledged some writes that begin after this call. */
    void awaitWrites() {
        int mark = ledger.mark();
        Awaitility.await("acknowledged writes")
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(10))
                .until(() -> ledger.instancesSince(mark) >= THREADS);
    }

    @Override
    public void close() {
        closed = true;
        threads.shutdownNow();
        threads.close();
    }
}
