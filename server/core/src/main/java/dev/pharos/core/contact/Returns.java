package dev.pharos.core.contact;

import java.util.TreeMap;

/** Remembers when lost providers have registered again, by the second of their loss. */
public final class Returns {
    private static final long SECOND_MILLIS = 1_000;

    /** Losses belong together if they begin at most this far apart. */
    static final long TOGETHER_MILLIS = 10_000;

    private final TreeMap<Long, Long> latestByLossSecond = new TreeMap<>();

    public void record(long lostMillis, long returnedMillis) {
        latestByLossSecond.merge(second(lostMillis), returnedMillis, Math::max);
    }

    /** Returns the latest return of a provider that was lost at about this time. */
    public long latest(long lostMillis) {
        long latest = Loss.NEVER;
        for (long at :
                latestByLossSecond
                        .subMap(
                                second(lostMillis - TOGETHER_MILLIS),
                                true,
                                second(lostMillis + TOGETHER_MILLIS),
                                true)
                        .values()) {
            latest = Math.max(latest, at);
        }
        return latest;
    }

    /** Forgets the returns that no longer delay any verdict. */
    public void forgetOld(long nowMillis) {
        latestByLossSecond
                .values()
                .removeIf(at -> at + ClientInfo.Kind.RUST.returnMillis() < nowMillis);
    }

    private static long second(long millis) {
        return Math.floorDiv(millis, SECOND_MILLIS);
    }
}
