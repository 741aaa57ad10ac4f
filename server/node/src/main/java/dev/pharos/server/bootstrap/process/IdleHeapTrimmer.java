package dev.pharos.server.bootstrap.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.pharos.server.spi.NodeRuntime;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * Gives unused heap memory back to the operating system after a load peak.
 *
 * <p>The JVM shrinks the heap only in a full garbage collection, which never happens on an idle
 * node. So this class requests one collection whenever the heap has grown and the node is idle.
 *
 * <p>Heaps above 512 MB are trimmed only if the collector runs concurrently. With other collectors,
 * the pause could exceed the Raft election timeout.
 */
public final class IdleHeapTrimmer {
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final String CONCURRENT = "ExplicitGCInvokesConcurrent";
    private static final int MEGA = 20;
    private static final long HEAP_MAX = 512L << MEGA;

    /**
     * The node counts as idle if it allocates fewer bytes than this between two checks. A node
     * without requests allocates about 1% of this amount.
     */
    private static final long TAKEN_MAX = 8L << MEGA;

    /** The minimum growth of the heap, in bytes, that justifies a garbage collection pause. */
    private static final long GROWN_LEAST = 32L << MEGA;

    private final NodeRuntime nodeRuntime;
    private final Heap heap;

    /** The smallest heap size, in bytes, since this class last requested a garbage collection. */
    private long size;

    private long used;

    /** The heap of a process. Sizes are in bytes. */
    interface Heap {
        /** Returns the committed size of the heap. */
        long size();

        /**
         * Returns the used size of the heap. It includes garbage, so it grows until the next
         * collection.
         */
        long used();

        void collect();
    }

    private record OfThisProcess(Runtime runtime) implements Heap {
        @Override
        public long size() {
            return runtime.totalMemory();
        }

        @Override
        public long used() {
            return runtime.totalMemory() - runtime.freeMemory();
        }

        /**
         * Runs the collection on a platform thread, because a virtual thread would block its
         * carrier thread for seconds.
         */
        @Override
        public void collect() {
            Thread thread = Thread.ofPlatform().daemon().name("pharos-gc").start(runtime::gc);
            try {
                thread.join();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt(); // The node is shutting down.
            }
        }
    }

    IdleHeapTrimmer(NodeRuntime nodeRuntime, Heap heap) {
        this.nodeRuntime = nodeRuntime;
        this.heap = heap;
        this.used = heap.used();
        // Start from the used size, not the committed size, so that an initial heap that is too
        // large is trimmed too.
        this.size = used;
    }

    /** Watches the heap of this process until the runtime is closed. */
    public static void keepSmall(NodeRuntime nodeRuntime) {
        Runtime runtime = Runtime.getRuntime();
        if (runtime.maxMemory() <= HEAP_MAX || (isOn("UseG1GC") && isOn(CONCURRENT))) {
            new IdleHeapTrimmer(nodeRuntime, new OfThisProcess(runtime)).start();
        }
    }

    private static boolean isOn(String flag) {
        return Boolean.parseBoolean(
                ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                        .getVMOption(flag)
                        .getValue());
    }

    void start() {
        nodeRuntime.every(INTERVAL, nodeRuntime.tasks(), this::checkHeap);
    }

    private void checkHeap() {
        long now = heap.used();
        boolean idle = now >= used && now - used < TAKEN_MAX;
        size = Math.min(size, heap.size());
        if (idle && heap.size() - size >= GROWN_LEAST) {
            heap.collect();
            size = heap.size();
            now = heap.used();
        }
        used = now;
    }
}
