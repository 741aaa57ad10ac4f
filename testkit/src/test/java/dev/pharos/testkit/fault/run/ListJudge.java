package dev.pharos.testkit.fault.run;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Judges lists of instances by three promises:
 *
 * <ol>
 *   <li>A dead provider leaves in time. Every service of the run keeps living providers.
 *   <li>No service is empty, and a failed proxy or node hides no living provider.
 *   <li>A partition may hide a living provider, while another provider of its service stays listed.
 * </ol>
 *
 * <p>The Java client 1.4 waits 50 s for a paused node, and is as silent as a dead provider in that
 * time. Removing dead providers has priority, so a long pause may hide a living one.
 *
 * <p>A list contains only the healthy instances. Its time is the start of its request, so a slow
 * answer never counts as a late removal. Any thread may call the judge.
 */
final class ListJudge {
    /** The time in which a dead provider must leave if its node has failed too. */
    private static final Duration WITH_FAILED_NODE = Duration.ofSeconds(45);

    /** The time in which a node must correct its lists after it has regained contact. */
    private static final Duration CATCH_UP = Duration.ofSeconds(20);

    /** A paused node may hide an HTTP client only after this time. */
    private static final Duration LONG_PAUSE = Duration.ofSeconds(30);

    private final Map<String, Map<String, Instant>> livingSinceByService = new HashMap<>();
    private final Map<String, Dead> deadByAddress = new LinkedHashMap<>();
    private final Map<String, Instant> lastSilenceByNode = new HashMap<>();
    private final Set<String> httpClients = new HashSet<>();

    /** The first violation of each case. A wrong list is read many times. */
    private final Map<List<Object>, Promise.Violation> violations = new LinkedHashMap<>();

    private Fault fault = new Fault(Reach.NONE, Instant.EPOCH);
    private Instant mayHideUntil = Instant.EPOCH;
    private Instant mayHideHttpClientsFrom = Instant.EPOCH;
    private Instant mayHideHttpClientsUntil = Instant.EPOCH;

    private static final class Fault {
        final Reach reach;

        /** The end of the fault, which is far in the future while the fault lasts. */
        Instant repaired;

        Fault(Reach reach, Instant repaired) {
            this.reach = reach;
            this.repaired = repaired;
        }
    }

    private static final class Dead {
        final Provider provider;
        final Death death;
        final Instant died;
        final Fault fault;
        Instant lastListed;

        Dead(Provider provider, Death death, Instant died, Fault fault) {
            this.provider = provider;
            this.death = death;
            this.died = died;
            this.fault = fault;
            this.lastListed = died;
        }

        Instant deadline() {
            Instant usual = died.plus(death.limit(provider.usesGrpc()));
            Instant caughtUp = fault.repaired.plus(CATCH_UP);
            return switch (fault.reach) {
                case NONE -> usual;
                case NODE -> died.plus(WITH_FAILED_NODE);
                case PAUSED_NODE ->
                        provider.usesGrpc()
                                ? died.plus(WITH_FAILED_NODE)
                                : latest(died.plus(WITH_FAILED_NODE), caughtUp);
                case NO_NODE -> fault.repaired.plus(WITH_FAILED_NODE);
                case ALL_NODES -> latest(usual, caughtUp);
                case PROXY -> provider.usesProxy() ? latest(usual, caughtUp) : usual;
                // A node that is cut off from the living providers cannot tell death from a cut.
                case PARTITION -> latest(died.plus(WITH_FAILED_NODE), caughtUp);
            };
        }

        String describe(Instant listed, Instant deadline) {
            return "%s of %s, %s at %s, was listed %d ms later; the limit is %d ms"
                    .formatted(
                            provider.address(),
                            provider.service(),
                            death,
                            died,
                            Duration.between(died, listed).toMillis(),
                            Duration.between(died, deadline).toMillis());
        }
    }

    /** The facts about a provider that decide how soon it must leave after its death. */
    record Provider(String service, String address, boolean usesGrpc, boolean usesProxy) {}

    synchronized void beginFault(Reach reach, Instant now) {
        fault = new Fault(reach, Instant.MAX.minus(WITH_FAILED_NODE));
        if (reach == Reach.PARTITION) {
            mayHideUntil = Instant.MAX;
        } else if (reach == Reach.PAUSED_NODE) {
            mayHideHttpClientsFrom = now.plus(LONG_PAUSE);
            mayHideHttpClientsUntil = Instant.MAX;
        }
    }

    /**
     * Records the end of the fault. After a fault of the proxy or of all nodes, the fault ends when
     * the living providers have had the time to return.
     */
    synchronized void endFault(Instant now) {
        fault.repaired = now;
        if (fault.reach == Reach.PARTITION) {
            mayHideUntil = now.plus(CATCH_UP);
        } else if (fault.reach == Reach.PAUSED_NODE) {
            mayHideHttpClientsUntil = now.plus(CATCH_UP);
        }
    }

    /** Returns the time from which the last fault no longer affects the lists. */
    synchronized Instant calmFrom() {
        Duration returning = fault.reach.movesClients() ? Faults.RECONNECT : Duration.ZERO;
        return latest(mayHideUntil, fault.repaired.plus(returning));
    }

    /** Expects the provider of an official client in all lists from the given time on. */
    synchronized void expect(Provider provider, Instant since) {
        expect(provider.service(), provider.address(), since);
        if (!provider.usesGrpc()) {
            httpClients.add(provider.address());
        }
    }

    /** Expects a living provider in all lists from the given time on. */
    synchronized void expect(String service, String address, Instant since) {
        livingSinceByService.computeIfAbsent(service, _ -> new TreeMap<>()).put(address, since);
    }

    /** Stops expecting a provider. Call this before its death, which can remove it at once. */
    synchronized void release(Provider provider) {
        livingSinceByService.get(provider.service()).remove(provider.address());
    }

    synchronized void died(Provider provider, Death death, Instant now) {
        deadByAddress.put(provider.address(), new Dead(provider, death, now, fault));
    }

    /** Records that a node has not answered, so that it gets time to catch up. */
    synchronized void silent(String node, Instant now) {
        lastSilenceByNode.put(node, now);
    }

    /** Judges the list of a node by all three promises. */
    synchronized void checkNode(String node, String service, Set<String> listed, Instant time) {
        checkLiving(node, service, listed, time);
        for (String address : listed) {
            Optional.ofNullable(deadByAddress.get(address))
                    .ifPresent(dead -> checkDead(node, dead, time));
        }
    }

    private void checkDead(String node, Dead dead, Instant time) {
        dead.lastListed = latest(dead.lastListed, time);
        Instant deadline = deadline(node, dead);
        if (time.isAfter(deadline)) {
            String text = "at " + node + ", " + dead.describe(time, deadline);
            report(Promise.DEAD_INSTANCES_GO, node, dead.provider, text);
        }
    }

    private Instant deadline(String node, Dead dead) {
        Instant silence = lastSilenceByNode.getOrDefault(node, Instant.EPOCH);
        return latest(dead.deadline(), silence.plus(CATCH_UP));
    }

    /** Returns the time by which a dead provider must have left the list of a node. */
    synchronized Instant deadline(String node, Provider provider) {
        return deadline(node, deadByAddress.get(provider.address()));
    }

    /** Judges a list only by the promises about living providers. */
    synchronized void checkLiving(String reader, String service, Set<String> listed, Instant time) {
        List<String> living =
                livingSinceByService.getOrDefault(service, Map.of()).entrySet().stream()
                        .filter(one -> !one.getValue().isAfter(time))
                        .map(Map.Entry::getKey)
                        .toList();
        if (listed.containsAll(living)) {
            return;
        }
        String text =
                "%s %s has %s for %s, but %s are alive"
                        .formatted(time, reader, listed, service, living);
        if (listed.isEmpty()) {
            report(Promise.NO_EMPTY_SERVICE, reader, service, text);
        }
        if (!living.stream().allMatch(one -> listed.contains(one) || mayHide(one, time))) {
            report(Promise.LIVE_INSTANCES_STAY, reader, service, text);
        }
    }

    private boolean mayHide(String address, Instant time) {
        return !time.isAfter(mayHideUntil)
                || (httpClients.contains(address)
                        && time.isAfter(mayHideHttpClientsFrom)
                        && !time.isAfter(mayHideHttpClientsUntil));
    }

    private void report(Promise promise, String reader, Object subject, String text) {
        violations.putIfAbsent(List.of(promise, reader, subject), promise.broken(text));
    }

    /** Returns how long the nodes have listed a dead provider, in one line. */
    synchronized String describe(Provider provider) {
        Dead dead = deadByAddress.get(provider.address());
        return dead.describe(dead.lastListed, dead.deadline());
    }

    /** Returns the violations since the last call. */
    synchronized List<Promise.Violation> drain() {
        List<Promise.Violation> found = new ArrayList<>(violations.values());
        violations.clear();
        return found;
    }

    private static Instant latest(Instant one, Instant other) {
        return Collections.max(List.of(one, other));
    }
}
