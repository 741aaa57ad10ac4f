package dev.pharos.bench.connection;

import java.util.concurrent.atomic.LongAdder;

/** Counts the bytes of the messages that the driver has received, before it inflates them. */
public final class Traffic {
    private static final LongAdder BYTES = new LongAdder();

    private Traffic() {}

    public static void add(int bytes) {
        BYTES.add(bytes);
    }

    public static long bytes() {
        return BYTES.sum();
    }
}
