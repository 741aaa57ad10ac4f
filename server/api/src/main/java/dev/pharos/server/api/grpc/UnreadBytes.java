package dev.pharos.server.api.grpc;

import dev.pharos.server.spi.BufferBudget;
import java.util.IdentityHashMap;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Limits the memory for messages that were written to clients but have not been read yet. All
 * connections share one limit. Thread-safe.
 *
 * <p>Whether a new message must wait depends on its size:
 *
 * <ul>
 *   <li>Up to {@link Payload#SMALL_BYTES}: it never waits.
 *   <li>Up to 1 MiB: it waits while the limit is reached.
 *   <li>Above 1 MiB: it waits while half of the limit is reached. This leaves memory for shorter
 *       messages.
 * </ul>
 *
 * <p>Messages of the same size class are sent in order of arrival.
 */
final class UnreadBytes {
    private static final int LONGEST_BYTES = 1 << 20;

    private final AtomicLong bytes = new AtomicLong();

    /** The number of unsent messages that contain each long array. Guarded by itself. */
    private final IdentityHashMap<byte[], Integer> readers = new IdentityHashMap<>();

    private final WaitingQueue large;
    private final WaitingQueue longest;
    private volatile LongSupplier freeHeap = () -> Long.MAX_VALUE;

    private record PendingWrite(GrpcConnection connection, int aboutBytes, Runnable work) {}

    /** A queue of messages that wait until fewer than {@code maxBytes} bytes are unread. */
    private record WaitingQueue(long maxBytes, Queue<PendingWrite> writes) {}

    UnreadBytes(long maxBytes) {
        this.large = new WaitingQueue(maxBytes, new ConcurrentLinkedQueue<>());
        this.longest = new WaitingQueue(maxBytes / 2, new ConcurrentLinkedQueue<>());
    }

    long used() {
        return bytes.get();
    }

    boolean isFull() {
        return !hasRoom(large);
    }

    void limitTo(LongSupplier freeBytes) {
        freeHeap = freeBytes;
    }

    private boolean hasRoom(WaitingQueue queue) {
        long unread = bytes.get();
        return unread < queue.maxBytes()
                && (unread <= BufferBudget.GUARANTEED_BYTES || freeHeap.getAsLong() >= 0);
    }

    boolean isAwaited() {
        return !large.writes().isEmpty() || !longest.writes().isEmpty();
    }

    /** Counts an array once, however many clients are reading it. */
    void hold(byte[] array) {
        synchronized (readers) {
            if (readers.merge(array, 1, Integer::sum) == 1) {
                bytes.addAndGet(array.length);
            }
        }
    }

    void release(byte[] array) {
        boolean wasLast;
        synchronized (readers) {
            wasLast =
                    readers.compute(
                                    array,
                                    (_, count) -> count == null || count == 1 ? null : count - 1)
                            == null;
        }
        if (wasLast) {
            add(-array.length);
        }
    }

    void add(long more) {
        bytes.addAndGet(more);
        runPending(large);
        runPending(longest);
    }

    /**
     * Runs a task that writes one message, as soon as enough memory is free. The task runs on the
     * event loop of the connection.
     *
     * @param aboutBytes the number of bytes to reserve until the task has run
     */
    void runWhenFree(GrpcConnection connection, int aboutBytes, Runnable work) {
        WaitingQueue queue = aboutBytes > LONGEST_BYTES ? longest : large;
        queue.writes().add(new PendingWrite(connection, aboutBytes, work));
        runPending(queue);
    }

    private void runPending(WaitingQueue queue) {
        while (!queue.writes().isEmpty() && hasRoom(queue)) {
            PendingWrite write = queue.writes().poll();
            if (write == null) {
                return;
            }
            bytes.addAndGet(write.aboutBytes());
            write.connection().writeLarge(write.aboutBytes(), () -> run(write));
        }
    }

    private void run(PendingWrite write) {
        try {
            write.work().run();
        } finally {
            add(-write.aboutBytes());
        }
    }
}
