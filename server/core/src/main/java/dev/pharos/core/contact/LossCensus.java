package dev.pharos.core.contact;

import dev.pharos.core.contact.Evidence.Extent;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * Counts the providers that were lost together, on all nodes. A provider is a host and a port. It
 * counts once, even if it has several services or connections.
 *
 * <p>Each expiry check calls {@link #startRound}, then {@link #add} for each lost registration, and
 * then {@link #count}.
 */
public final class LossCensus {
    /** A loss is shared if it affects at least this many providers. */
    private static final int SEVERAL = 3;

    /** Closes belong together if they are at most this far apart. */
    private static final long CLOSE_SECONDS = 5;

    /**
     * Silences belong together if they begin at most this far apart. Clients send a message every 5
     * to 10 seconds, so their last messages before a fault are spread over that time.
     */
    private static final long SILENCE_SECONDS = 10;

    /**
     * How long providers still count as lost after they have returned. Otherwise the slowest
     * clients would look like lone clients at the end of a fault. The Python SDK can take 30 s to
     * register again.
     */
    private static final long RETURNED_MILLIS = 40_000;

    /**
     * If a client is lost again within this time, its earlier loss continues. A client can seem to
     * be back while a report is late, or while its silent connection is being closed.
     */
    private static final long RELAPSE_MILLIS = 5_000;

    /**
     * The time in which clients register again after a failure of their node, if nothing else is
     * wrong.
     */
    private static final long FAILOVER_MILLIS = 10_000;

    /**
     * The usual interval of heartbeats, minus the time for forwarding. A node that stops sooner
     * after a client's last heartbeat cannot have lost the next heartbeat.
     */
    private static final long NEXT_HEARTBEAT_MILLIS = 4_500;

    /**
     * A wave has at least this many losses in a second. A busy node needs many seconds to handle a
     * large wave, so all losses of a wave belong together.
     */
    private static final int WAVE_MIN = 50;

    /**
     * A wave of closes is over after this time without a further close, plus a millisecond for each
     * of its closes.
     */
    private static final long WAVE_GAP_MILLIS = 400;

    private static final long NOT_YET = Long.MAX_VALUE;
    private static final long SECOND_MILLIS = 1_000;

    private final Map<ClientId, Entry> entries = new LinkedHashMap<>();
    private Map<Endpoint, Entry> providers = new LinkedHashMap<>();
    private final TreeMap<Long, Integer> lossesBySecond = new TreeMap<>();
    private final TreeMap<Long, Integer> closesBySecond = new TreeMap<>();
    private final Map<Onset, Group> groups = new LinkedHashMap<>();
    private int localCloses;
    private long lastCloseMillis = Long.MIN_VALUE;
    private long nodeStoppedMillis = Long.MIN_VALUE;

    /**
     * A client that has registered a provider.
     *
     * @param service any service of the client
     * @param isLocal whether this node owns the client
     * @param isCounted false for an HTTP client that has never sent a heartbeat. Its silence says
     *     nothing about the network.
     */
    public record Client(
            ClientId id,
            ServiceName service,
            Endpoint endpoint,
            boolean isLocal,
            boolean isCounted) {}

    /**
     * The numbers of listed providers.
     *
     * @param connected the number of providers with a gRPC client
     * @param connectedHere the number of providers with a gRPC client of this node
     */
    public record Fleet(int all, int connected, int connectedHere) {}

    /** The second in which a loss began, and whether it began with a close or with silence. */
    public record Onset(long second, boolean isClose) {
        private long windowSeconds() {
            return isClose ? CLOSE_SECONDS : SILENCE_SECONDS;
        }
    }

    /** The losses that belong together: their first and last second, and their number. */
    private record Group(long from, long to, int size) {
        boolean includesAny(TreeSet<Long> seconds) {
            Long first = seconds.ceiling(from);
            return first != null && first <= to;
        }
    }

    private static final class Entry {
        private final Client client;
        private final Onset onset;
        private long closeSecond = NOT_YET;
        private long returnedMillis = NOT_YET;
        private boolean isSeen;

        /** Whether a node failure in the last {@link #FAILOVER_MILLIS} explains the loss. */
        private boolean isFailingOver;

        /**
         * Whether the loss is shared. For a counted client, this stays true after the other
         * providers are removed. For other clients, each round recomputes it, because they are
         * never probed.
         */
        private boolean isShared;

        Entry(Client client, Loss loss) {
            this.client = client;
            this.onset = new Onset(second(loss), loss.cause().isClose());
        }
    }

    private static long second(Loss loss) {
        return Math.floorDiv(loss.sinceMillis(), SECOND_MILLIS);
    }

    /** Starts a round. A client that is not added in this round has returned or is gone. */
    public void startRound() {
        entries.values().forEach(entry -> entry.isSeen = false);
    }

    /** Records that a client is lost, or is still lost. */
    public void add(Client client, Loss loss, long nowMillis) {
        Entry entry = entries.get(client.id());
        if (entry == null || entry.returnedMillis < nowMillis - RELAPSE_MILLIS) {
            entry = new Entry(client, loss);
            entries.put(client.id(), entry);
        }
        entry.isSeen = true;
        entry.returnedMillis = NOT_YET;
        entry.isFailingOver = isFailingOver(entry.onset, loss, nowMillis);
        if (loss.cause().isClose() && entry.closeSecond == NOT_YET) {
            entry.closeSecond = second(loss);
            lastCloseMillis = Math.max(lastCloseMillis, loss.sinceMillis());
        }
    }

    private boolean isFailingOver(Onset onset, Loss loss, long nowMillis) {
        long onsetMillis = onset.second() * SECOND_MILLIS;
        if (loss.cause() == LossCause.NO_HEARTBEAT) {
            return nodeStoppedMillis >= loss.sinceMillis() + NEXT_HEARTBEAT_MILLIS
                    && nodeStoppedMillis - onsetMillis < FAILOVER_MILLIS
                    && nowMillis - nodeStoppedMillis < FAILOVER_MILLIS;
        }
        return loss.cause().isNodeFailure() && nowMillis - onsetMillis < FAILOVER_MILLIS;
    }

    /** Records that another node has stopped. The heartbeats that it had not forwarded are lost. */
    public void recordNodeStop(long nowMillis) {
        nodeStoppedMillis = nowMillis;
    }

    /**
     * Ends a round, and counts the losses.
     *
     * @param isListed tells whether a service lists a healthy instance at an endpoint
     */
    public void count(BiPredicate<ServiceName, Endpoint> isListed, long nowMillis) {
        if (entries.isEmpty()) {
            return;
        }
        recordReturns(isListed, nowMillis);
        providers = new LinkedHashMap<>();
        for (Entry entry : entries.values()) {
            if (entry.client.isCounted()) {
                providers.put(entry.client.endpoint(), entry);
            }
        }
        lossesBySecond.clear();
        closesBySecond.clear();
        groups.clear();
        localCloses = 0;
        for (Entry entry : providers.values()) {
            lossesBySecond.merge(entry.onset.second(), 1, Integer::sum);
            if (entry.closeSecond != NOT_YET) {
                closesBySecond.merge(entry.closeSecond, 1, Integer::sum);
                localCloses += entry.isSeen && entry.client.isLocal() ? 1 : 0;
            }
        }
        for (Entry entry : entries.values()) {
            boolean staysShared = entry.isShared && entry.client.isCounted();
            entry.isShared = staysShared || together(entry.onset) >= SEVERAL;
        }
    }

    /**
     * Notes which clients have returned, and forgets the clients that no longer count. A client
     * that fails over promptly is forgotten at once, because it can evidently reach the cluster.
     */
    private void recordReturns(BiPredicate<ServiceName, Endpoint> isListed, long nowMillis) {
        TreeSet<Long> returning = new TreeSet<>();
        for (Entry entry : entries.values()) {
            if (!entry.isSeen
                    && !entry.isFailingOver
                    && entry.returnedMillis == NOT_YET
                    && isListed.test(entry.client.service(), entry.client.endpoint())) {
                entry.returnedMillis = nowMillis;
            }
            if (entry.returnedMillis != NOT_YET
                    && nowMillis - entry.returnedMillis <= RETURNED_MILLIS) {
                returning.add(entry.onset.second());
            }
        }

        entries.values()
                .removeIf(
                        entry ->
                                entry.returnedMillis == NOT_YET
                                        ? !entry.isSeen
                                        : !group(entry.onset).includesAny(returning));
    }

    private int together(Onset onset) {
        return group(onset).size();
    }

    private Group group(Onset onset) {
        return groups.computeIfAbsent(onset, this::findGroup);
    }

    private Group findGroup(Onset onset) {
        TreeMap<Long, Integer> bySecond = onset.isClose() ? closesBySecond : lossesBySecond;
        long from = endOfWave(onset, bySecond.descendingMap()) - onset.windowSeconds();
        long to = endOfWave(onset, bySecond) + onset.windowSeconds();
        return new Group(
                from, to, bySecond.subMap(from, to + 1).values().stream().reduce(0, Integer::sum));
    }

    /**
     * Follows a wave in the order of the map, and returns its last second. Without a wave, returns
     * the onset.
     */
    private static long endOfWave(Onset onset, NavigableMap<Long, Integer> bySecond) {
        long end = onset.second();
        for (var next : bySecond.tailMap(end).entrySet()) {
            if (Math.abs(next.getKey() - end) > SILENCE_SECONDS) {
                break;
            }
            end = next.getValue() >= WAVE_MIN ? next.getKey() : end;
        }
        return end;
    }

    /** Returns when and how the loss of a client of this round began. */
    public Onset onset(ClientId client) {
        return entry(client).onset;
    }

    /** Returns whether a provider was lost at about this time, even if it has returned since. */
    public boolean wasLostAround(Onset onset, Endpoint provider) {
        Entry entry = providers.get(provider);
        return entry != null
                && entry.onset.second() >= group(onset).from()
                && entry.onset.second() <= group(onset).to();
    }

    /**
     * Returns how many providers were lost together with a client of this round. Two providers
     * count as several if they belong to the same service, or if no other provider exists.
     *
     * @param lostInService the number of affected instances in the client's service
     */
    public Extent extent(
            ClientId client, int lostInService, Supplier<Fleet> fleet, long nowMillis) {
        Entry entry = entry(client);
        int together = together(entry.onset);
        entry.isShared =
                entry.isShared || (together == 2 && (lostInService > 1 || fleet.get().all() == 2));
        if (!entry.isShared) {
            return Extent.ALONE;
        }
        boolean isClose = entry.onset.isClose();
        if (2 * together > (isClose ? fleet.get().connected() : fleet.get().all())) {
            return Extent.MOST;
        }
        boolean isWave =
                together >= WAVE_MIN && nowMillis - WAVE_GAP_MILLIS - together < lastCloseMillis;
        // If this node has lost all its clients, slower nodes may be about to report the same.
        boolean isWholeNode =
                localCloses >= Math.max(SEVERAL, fleet.get().connectedHere())
                        && nowMillis - CLOSE_SECONDS * SECOND_MILLIS < lastCloseMillis;
        return isClose && (isWave || isWholeNode) ? Extent.GROWING : Extent.SEVERAL;
    }

    private Entry entry(ClientId client) {
        return Objects.requireNonNull(entries.get(client), "added in this round");
    }
}
