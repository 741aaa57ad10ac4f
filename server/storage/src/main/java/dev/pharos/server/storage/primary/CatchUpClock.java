package dev.pharos.server.storage.primary;

import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Measures how long each writable server has been unused without catching up. Thread-safe. */
final class CatchUpClock {
    private final NodeRuntime runtime;
    private final Duration time;
    private Map<Progress, Long> sinceNanos = Map.of();

    private record Progress(int address, long process, long revision) {}

    CatchUpClock(NodeRuntime runtime, Duration time) {
        this.runtime = runtime;
        this.time = time;
    }

    /** Records the state of the servers, and returns the addresses whose time is over. */
    synchronized Set<Integer> overdue(List<ServerState> servers) {
        long now = runtime.awakeNanos();
        Map<Progress, Long> next = new HashMap<>();
        for (ServerState one : servers) {
            if (one.server().isWritable()) {
                var progress = new Progress(one.address(), one.process(), one.progress());
                next.put(progress, sinceNanos.getOrDefault(progress, now));
            }
        }
        sinceNanos = next;
        return next.entrySet().stream()
                .filter(one -> now - one.getValue() >= time.toNanos())
                .map(one -> one.getKey().address())
                .collect(Collectors.toSet());
    }

    synchronized void reset() {
        sinceNanos = Map.of();
    }
}
