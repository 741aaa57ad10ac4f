package dev.pharos.server.api.udp;

import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.spi.client.PushCounter;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the pushes of instance lists over UDP and gRPC, and numbers the UDP packets. Thread-safe.
 *
 * <p>Packet numbers stay below 2^53, because some clients parse them as floating-point numbers.
 */
public final class PushStatistics implements PushCounter {
    private static final long NUMBERS_PER_MILLI = 1000;

    private final AtomicLong number;
    private final AtomicLong total = new AtomicLong();
    private final AtomicLong succeed = new AtomicLong();
    private final AtomicLong costMillis = new AtomicLong();
    private final AtomicLong costMaxMillis = new AtomicLong(-1);

    /**
     * Derives the first packet number from the current time, so that a restarted server does not
     * reuse numbers.
     */
    PushStatistics(long nowMillis) {
        this.number = new AtomicLong(nowMillis * NUMBERS_PER_MILLI);
    }

    @Override
    public void sent() {
        total.incrementAndGet();
    }

    /** Counts a packet that is sent now, and returns its number. */
    long begin() {
        sent();
        return number.incrementAndGet();
    }

    @Override
    public void arrived(long tookMillis) {
        succeed.incrementAndGet();
        costMillis.addAndGet(tookMillis);
        costMaxMillis.accumulateAndGet(tookMillis, Math::max);
    }

    /** Sets all counters to zero. */
    public void reset() {
        total.set(0);
        succeed.set(0);
        costMillis.set(0);
        costMaxMillis.set(-1);
    }

    /**
     * Writes the counters in the format of the endpoint {@code push/state}. The argument {@code
     * isReset} is only copied into the JSON; this method never resets the counters.
     */
    public void members(JsonWriter json, boolean isDetailed, boolean isReset) {
        long all = total.get();
        long arrived = succeed.get();
        json.number("succeed", arrived)
                .number("total", all)
                .number("ratio", all == 0 ? 0f : (float) arrived / all);
        if (isDetailed) {
            long average = arrived == 0 ? -1 : costMillis.get() / arrived;
            long max = costMaxMillis.get();
            json.object(
                    "detail",
                    costs -> costs.number("avgPushCost", average).number("maxPushCost", max));
        }
        json.flag("reset", isReset);
    }
}
