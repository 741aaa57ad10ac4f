package dev.pharos.server.metrics;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The metrics of the connections to other nodes. At most {@value #PEERS_MAX} addresses are tracked.
 */
public final class PeerMeter {
    private static final int PEERS_MAX = 1_000;

    private final Map<String, Histogram> roundTrips = new ConcurrentHashMap<>();

    /** Records the round-trip time of a ping to the node at this address. */
    public void roundTrip(String address, long nanos) {
        if (roundTrips.size() < PEERS_MAX || roundTrips.containsKey(address)) {
            roundTrips.computeIfAbsent(address, _ -> Histogram.ofTimes()).record(nanos);
        }
    }

    /** Returns the round-trip histograms, sorted by address. */
    public Map<String, Histogram> roundTrips() {
        return new TreeMap<>(roundTrips);
    }
}
