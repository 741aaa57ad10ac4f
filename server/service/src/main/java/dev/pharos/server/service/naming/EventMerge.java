package dev.pharos.server.service.naming;

import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.naming.ServiceHistoryService.Entry;
import dev.pharos.server.spi.naming.EventReason;
import dev.pharos.server.spi.naming.EventReason.Plain;
import dev.pharos.server.spi.naming.InstanceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Merges the instance events that several nodes have recorded. All nodes see most changes, but
 * usually only one node knows the reason.
 *
 * <p>Events have no ids, so the events for an address are matched by their kind, their order on
 * each node, and their time.
 */
final class EventMerge {
    /**
     * All reachable nodes are assumed to see a change of an instance within this time, even if they
     * are busy.
     */
    private static final long SPREAD_MILLIS = 5_000;

    private static final int FIRST_HAND = 3;

    /**
     * One change of an instance. Several nodes may have recorded an event for it, and {@code best}
     * is the event that says most about the reason.
     */
    private static final class Change {
        private final long atMillis;
        private Entry best;

        Change(Entry first) {
            this.atMillis = first.event().atMillis();
            this.best = first;
        }

        boolean mayBe(InstanceEvent other) {
            InstanceEvent known = best.event();
            if (known.kind() != other.kind()) {
                return false;
            }
            // Two events match unless both nodes observed the reason directly. If both did, the
            // reasons must be equal, for example missing heartbeats. Two client requests never
            // match, because each request is a separate change.
            return rank(known) < FIRST_HAND
                    || rank(other) < FIRST_HAND
                    || (known.reason().equals(other.reason())
                            && !(other.reason() instanceof EventReason.Requested));
        }

        /**
         * Returns one event for this change, with the time of the earliest event and the reason of
         * the most informative event. A reason such as "no heartbeat for 16 s" is adjusted to the
         * earlier time, and may become "15 s".
         */
        Entry merged() {
            InstanceEvent event = best.event();
            EventReason reason =
                    event.reason() instanceof EventReason.NoHeartbeat(var silent, var isExact)
                            ? new EventReason.NoHeartbeat(
                                    silent - (event.atMillis() - atMillis), isExact)
                            : event.reason();
            return new Entry(
                    new InstanceEvent(atMillis, event.address(), event.kind(), reason),
                    best.node());
        }
    }

    /**
     * The changes of the instance at one address, in order.
     *
     * @param positions for each node, the index in {@code changes} that follows the node's last
     *     event. The search for the node's next event starts at this index.
     */
    private record Timeline(List<Change> changes, Map<String, Integer> positions) {
        /** Adds an event. Returns a new change if the event matches no known change. */
        Optional<Change> add(Entry seen) {
            InstanceEvent event = seen.event();
            int from = positions.getOrDefault(seen.node(), 0);
            // Look for a matching change within SPREAD_MILLIS. If the node did not observe the
            // reason directly, also accept an older change: the node may have been unreachable, and
            // may have received the change much later.
            OptionalInt same = find(from, event, SPREAD_MILLIS);
            if (same.isEmpty() && rank(event) < FIRST_HAND) {
                same = find(from, event, Long.MAX_VALUE);
            }
            positions.put(seen.node(), same.orElse(changes.size()) + 1);
            if (same.isEmpty()) {
                changes.add(new Change(seen));
                return Optional.of(changes.getLast());
            }
            Change change = changes.get(same.getAsInt());
            if (rank(event) > rank(change.best.event())) {
                change.best = seen;
            }
            return Optional.empty();
        }

        private OptionalInt find(int from, InstanceEvent event, long withinMillis) {
            return IntStream.range(from, changes.size())
                    .filter(
                            i ->
                                    event.atMillis() - changes.get(i).atMillis <= withinMillis
                                            && changes.get(i).mayBe(event))
                    .findFirst();
        }
    }

    private EventMerge() {}

    /**
     * Merges the events of all nodes into one event for each change, oldest first. In the input,
     * the events of each node must be in their original order.
     */
    static List<Entry> of(List<Entry> all) {
        Map<Instance.Address, Timeline> timelines = new HashMap<>();
        List<Change> changes = new ArrayList<>();
        for (Entry seen :
                all.stream()
                        .sorted(Comparator.comparingLong(one -> one.event().atMillis()))
                        .toList()) {
            timelines
                    .computeIfAbsent(
                            seen.event().address(),
                            _ -> new Timeline(new ArrayList<>(), new HashMap<>()))
                    .add(seen)
                    .ifPresent(changes::add);
        }
        return changes.stream().map(Change::merged).toList();
    }

    /** Rates how precise the reason of an event is. A higher number means more precise. */
    private static int rank(InstanceEvent event) {
        return switch (event.reason()) {
            case EventReason.Replicated(_, var isLate) -> isLate ? -1 : 0;
            case EventReason.ProbablyNoHeartbeat _ -> 1;
            case Plain.REQUEST_ELSEWHERE, Plain.CHECK_ELSEWHERE -> 2;
            case Plain _,
                    EventReason.Requested _,
                    EventReason.NoHeartbeat _,
                    EventReason.ConnectionEnded _,
                    EventReason.NodeOutOfReach _,
                    EventReason.ContactLost _,
                    EventReason.Checked _ ->
                    FIRST_HAND;
        };
    }
}
