package dev.pharos.server.spi.cluster;

import dev.pharos.server.spi.NodeRuntime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The time that dates the changes of configurations. Users select changes by this time, so a wrong
 * clock is outvoted by the other clocks. Thread-safe and non-blocking.
 */
public final class ClusterClock {
    /** A smaller difference can come from the delay of a report. */
    private static final long TOLERANCE_MILLIS = 5_000;

    private final NodeRuntime runtime;
    private volatile Supplier<List<Long>> peers = List::of;

    public ClusterClock(NodeRuntime runtime) {
        this.runtime = runtime;
    }

    /** Sets the source of the times that the clocks of the other nodes show now. */
    public void setPeers(Supplier<List<Long>> times) {
        peers = times;
    }

    /** Returns this node's time, unless the other nodes outvote it. */
    public long millis() {
        return outvote(runtime.millis(), peers.get());
    }

    /** Returns the time of the database, unless the nodes outvote it. */
    public long correct(long databaseMillis) {
        List<Long> nodes = new ArrayList<>(peers.get());
        nodes.add(runtime.millis());
        return outvote(databaseMillis, nodes);
    }

    /** With an even number of clocks, any time between the two middle clocks is a median. */
    private static long outvote(long millis, List<Long> others) {
        List<Long> all = new ArrayList<>(others);
        all.add(millis);
        all.sort(null);
        long median = Math.clamp(millis, all.get((all.size() - 1) / 2), all.get(all.size() / 2));
        return Math.abs(median - millis) > TOLERANCE_MILLIS ? median : millis;
    }
}
