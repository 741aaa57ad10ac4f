package dev.pharos.server.api.net;

import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Spreads large writes over several iterations of an event loop.
 *
 * <p>After writing about one megabyte, a loop serves all its connections before it writes more. So
 * small requests do not have to wait until all large responses are written.
 */
public final class LargeWrites {
    private static final int PART_BYTES = 1 << 20;

    private final Map<EventLoop, Turns> loops = new ConcurrentHashMap<>();

    private record Write(int aboutBytes, Runnable work) {}

    /**
     * Queues a write for a later iteration of the event loop. Writes run in the order in which they
     * were queued. Call this on that event loop.
     */
    public void add(EventLoop loop, int aboutBytes, Runnable work) {
        loops.computeIfAbsent(loop, _ -> new Turns(loop, new ArrayDeque<>()))
                .add(new Write(aboutBytes, work));
    }

    /** The queued writes of one event loop. Only that loop uses this object. */
    private record Turns(EventLoop loop, Queue<Write> waiting) {

        void add(Write write) {
            waiting.add(write);
            if (waiting.size() == 1) {
                schedule();
            }
        }

        /**
         * Schedules the next writes with a timer of zero delay. Unlike a plain task, a timer runs
         * only after the loop has served its connections.
         */
        private void schedule() {
            var _ = loop.schedule(this::writePart, 0, TimeUnit.NANOSECONDS);
        }

        private void writePart() {
            int written = 0;
            while (written < PART_BYTES && !waiting.isEmpty()) {
                Write next = waiting.element();
                written += next.aboutBytes();
                next.work().run();
                waiting.remove();
            }
            if (!waiting.isEmpty()) {
                schedule();
            }
        }
    }
}
