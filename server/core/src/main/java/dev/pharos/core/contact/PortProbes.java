package dev.pharos.core.contact;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Chooses the ports to probe at a bounded rate, and keeps the results. Opens no sockets. */
public final class PortProbes {
    static final int PER_SECOND_MAX = 500;
    private static final long SECOND_MILLIS = 1_000;

    /** The shortest time between two probes of one port. */
    private static final long REPEAT_MILLIS = 1_500;

    private final Map<Endpoint, Port> ports = new LinkedHashMap<>();
    private long secondEndMillis = Long.MIN_VALUE;
    private int leftInSecond;

    private static final class Port {
        private PortState state = PortState.PENDING;
        private PortState lastResult = PortState.PENDING;
        private long nextMillis = Long.MIN_VALUE;
        private boolean isRequested;
    }

    /** Returns what is known about a port, and requests further probes of it. */
    public PortState request(Endpoint endpoint) {
        Port port = ports.computeIfAbsent(endpoint, _ -> new Port());
        port.isRequested = true;
        return port.state;
    }

    /**
     * Returns the ports to probe now, with the longest waiting port first. Forgets the ports that
     * were not requested since the last call.
     */
    public List<Endpoint> takeDue(long nowMillis) {
        ports.values().removeIf(port -> !port.isRequested);
        if (ports.isEmpty()) {
            return List.of();
        }
        ports.values().forEach(port -> port.isRequested = false);
        if (nowMillis >= secondEndMillis) {
            secondEndMillis = nowMillis + SECOND_MILLIS;
            leftInSecond = PER_SECOND_MAX;
        }
        var due =
                ports.entrySet().stream()
                        .filter(one -> one.getValue().state != PortState.UNKNOWN)
                        .filter(one -> one.getValue().nextMillis <= nowMillis)
                        .sorted(Comparator.comparingLong(one -> one.getValue().nextMillis))
                        .limit(leftInSecond)
                        .toList();
        leftInSecond -= due.size();
        due.forEach(one -> one.getValue().nextMillis = nowMillis + REPEAT_MILLIS);
        return due.stream().map(Map.Entry::getKey).toList();
    }

    /**
     * Records the result of a probe. A single timeout after an accepted connection is ignored,
     * because a busy machine can cause it.
     */
    public void record(Endpoint endpoint, PortState result) {
        Port port = ports.get(endpoint);
        if (port != null) {
            if (result != PortState.NO_ANSWER || port.lastResult != PortState.ACCEPTS) {
                port.state = result;
            }
            port.lastResult = result;
        }
    }
}
