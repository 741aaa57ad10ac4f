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
    /** The time within which all reachable nodes see a change, even if they are busy. */
    private static final long SPREAD_MILLIS = 5_000;

    private static final int FIRST_HAND = 3;

    /** One change, with the most informative event that has been found for it so far. */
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
            // Two nodes may detect the same change independently, but two requests are always two
            // events.
            return rank(known) < FIRST_HAND
                    || rank(other) < FIRST_HAND
                    || (known.reason().equals(other.reason())
                            && !(other.reason() instanceof EventReason.Requested));
        }

        /**
         * Returns the most informative event with the earliest time, which preserves the order of
         * events. The duration without heartbeats is adjusted to that time.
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
     * The changes of one address. {@code positions} holds, for each node, the index of the first
     * change that its next event can match.
     */
    private record Timeline(List<Change> changes, Map<String, Integer> positions) {
        /** Adds an event. Returns a new change if the event matches no known change. */
        Optional<Change> add(Entry seen) {
            InstanceEvent event = seen.event();
            int from = positions.getOrDefault(seen.node(), 0);
            // A node that was unreachable may see a change much later, but only as a second-hand
            // event.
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
     * Returns each change once, oldest first. The input must have the events of each node in their
     * original order.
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

    /**
     * Rates how much the node knew about the reason for an event. A higher number means more
     * knowledge.
     */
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
                    EventReason.Checked _ ->
                    FIRST_HAND;
        };
    }
}
