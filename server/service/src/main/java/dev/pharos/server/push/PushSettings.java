package dev.pharos.server.push;

import java.time.Duration;

/**
 * The settings of the push dispatcher.
 *
 * @param windowMin the shortest time for which changes of a service are collected before a push
 * @param windowMax the longest such time, which only costly pushes reach
 * @param retryMin the delay before the first retry of a push. It doubles with each further retry.
 * @param queueCapacity the maximum number of client requests that wait for the dispatcher
 * @param memory the memory limit for subscriptions and listeners
 */
public record PushSettings(
        Duration windowMin,
        Duration windowMax,
        Duration retryMin,
        Duration retryMax,
        int queueCapacity,
        Memory memory) {
    /** By default, subscriptions may use the heap divided by this number. */
    public static final int HEAP_DIVISOR = 5;

    private static final long NACOS_DELAY_NANOS = 500_000_000;

    public static final PushSettings STANDARD =
            new PushSettings(
                    /* windowMin= */ Duration.ofMillis(5),
                    /* windowMax= */ Duration.ofMillis(800),
                    /* retryMin= */ Duration.ofSeconds(1),
                    /* retryMax= */ Duration.ofSeconds(60),
                    /* queueCapacity= */ 1 << 17,
                    new Memory(
                            "pharos.push.memory-max",
                            /* max= */ Runtime.getRuntime().maxMemory() / HEAP_DIVISOR));

    /** Returns the longest wait for a cheap push, which is the delay of every push in Nacos. */
    Duration cheapWindowMax() {
        return Duration.ofNanos(
                Math.clamp(NACOS_DELAY_NANOS, windowMin.toNanos(), windowMax.toNanos()));
    }

    /**
     * A memory limit.
     *
     * @param key the name of the setting that defines the limit
     * @param max the limit in bytes
     */
    public record Memory(String key, long max) {}
}
