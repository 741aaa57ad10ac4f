package dev.pharos.server.cluster.transport;

import io.netty.channel.Channel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long this node has kept the frames of one connection waiting. The rest of a ping's
 * round trip is the delay of the network.
 *
 * <p>A timer on the connection's event loop runs late by the time for which the loop could not
 * read. This covers garbage collections, a suspended process and a lack of CPU. Frames also wait
 * behind earlier frames, so each byte that arrives counts as well.
 *
 * <p>Runs on the connection's event loop.
 */
final class BusyTime {
    /** A pause that is shorter than this interval can go unnoticed. */
    private static final long TICK_NANOS = Duration.ofMillis(250).toNanos();

    /** Allows a busy node to read as little as 1 MB per second. */
    private static final long BYTE_NANOS = 1_000;

    private final Channel channel;
    private long dueNanos;
    private long busyNanos;

    /** Starts to measure, and stops when the channel is closed. */
    BusyTime(Channel channel) {
        this.channel = channel;
        schedule();
    }

    void countBytes(int bytes) {
        busyNanos += bytes * BYTE_NANOS;
    }

    /** Returns the busy time since the last call. */
    long takeNanos() {
        countLateness();
        long taken = busyNanos;
        busyNanos = 0;
        return taken;
    }

    private void countLateness() {
        long lateNanos = Math.max(0, nanos() - dueNanos);
        busyNanos += lateNanos;
        dueNanos += lateNanos;
    }

    private void schedule() {
        dueNanos = atNextMultiple(channel, TICK_NANOS, this::tick);
    }

    /**
     * Schedules a task for the next multiple of an interval, and returns that time. So all timers
     * of all connections share their wake-ups.
     */
    static long atNextMultiple(Channel channel, long intervalNanos, Runnable task) {
        long now = channel.eventLoop().ticker().nanoTime();
        long delay = intervalNanos - Math.floorMod(now, intervalNanos);
        var _ = channel.eventLoop().schedule(task, delay, TimeUnit.NANOSECONDS);
        return now + delay;
    }

    private void tick() {
        if (channel.isActive()) {
            countLateness();
            schedule();
        }
    }

    private long nanos() {
        return channel.eventLoop().ticker().nanoTime();
    }
}
