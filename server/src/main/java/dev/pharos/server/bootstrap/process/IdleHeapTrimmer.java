package dev.pharos.server.bootstrap.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.pharos.server.spi.NodeRuntime;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * Returns heap memory to the system after a load. Collectors do so only in a full collection, which
 * an idle node never reaches. So it requests one, once each time the heap has grown.
 *
 * <p>Limit: heaps up to 512 MB, unless the collector works concurrently. In a larger heap the pause
 * could exceed the election timeout.
 */
public final class IdleHeapTrimmer {
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final String CONCURRENT = "ExplicitGCInvokesConcurrent";
    private static final int MEGA = 20;
    private static final long HEAP_MAX = 512L << MEGA;

    /**
     * Allocation between two checks below which the node is idle; without requests it is about 1 %
     * of this.
     */
    private static final long TAKEN_MAX = 8L << MEGA;

    /** Growth that is worth a pause. */
    private static final long GROWN_LEAST = 32L << MEGA;

    private final NodeRuntime nodeRuntime;
    private final Heap heap;

    /** Smallest heap size since the last collection. */
    private long size;

    private long used;

    /** Heap of a process. Unit: bytes. */
    interface Heap {
        /** Returns the size that the system has committed. */
        long size();

        /** Returns the used size including garbage, so that it grows until the next collection. */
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
         * Collects on a platform thread: a virtual thread would block its carrier thread for
         * seconds.
         */
        @Override
        public void collect() {
            Thread thread = Thread.ofPlatform().daemon().name("pharos-gc").start(runtime::gc);
            try {
                thread.join();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt(); // the node is closing
            }
        }
    }

    IdleHeapTrimmer(NodeRuntime nodeRuntime, Heap heap) {
        this.nodeRuntime = nodeRuntime;
        this.heap = heap;
        this.used = heap.used();
        this.size = used; // the initial heap may be larger than necessary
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
