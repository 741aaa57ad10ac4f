package dev.pharos.server.service.effect;

import dev.pharos.server.spi.client.ListenPeriod;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Joins the periods of all nodes for one configuration, and tells what has become of the clients
 * that received a content. All times are on one clock.
 */
final class Receivers {
    /** A client that leaves within this time after it has got a content may have died of it. */
    static final Duration SOON = Duration.ofMinutes(2);

    /** After an application has died at its start, its starts are distrusted for this long. */
    private static final Duration LOOP_PAUSE_MAX = Duration.ofMinutes(10);

    /**
     * A receiver that has left and has not reconnected.
     *
     * @param restarts how often the client has started with the same content and left again soon
     * @param isReplaced whether a new client of the same application runs in its place
     * @param isWithProxy whether all clients of its proxy have left at the same time
     */
    record Loss(ListenPeriod period, int restarts, boolean isReplaced, boolean isWithProxy) {}

    /**
     * The first period of each client with a content, extended over the reconnects of the client.
     */
    private final List<ListenPeriod> lives = new ArrayList<>();

    private final long sinceMillis;
    private final Set<String> workingRoutes;

    /**
     * Joins the periods.
     *
     * @param sinceMillis the time before which a node may have forgotten a reconnect
     */
    Receivers(List<ListenPeriod> periods, long sinceMillis, Set<String> workingRoutes) {
        this.sinceMillis = sinceMillis;
        this.workingRoutes = workingRoutes;
        periods.stream()
                .collect(Collectors.groupingBy(Receivers::identity))
                .values()
                .forEach(this::join);
        lives.sort(
                Comparator.comparingLong(ListenPeriod::fromMillis)
                        .thenComparing(one -> one.client().ip()));
    }

    /**
     * Extends each ended period by a reconnect of the same client. Each reconnect is used once, and
     * the reconnect that ends last is used first.
     */
    private void join(List<ListenPeriod> ofClient) {
        Comparator<ListenPeriod> lastEndFirst =
                Comparator.comparingLong(ListenPeriod::untilMillis).reversed();
        Deque<ListenPeriod> reconnects =
                ofClient.stream()
                        .filter(one -> one.start() == ListenPeriod.Start.CONTINUED)
                        .sorted(lastEndFirst)
                        .collect(Collectors.toCollection(ArrayDeque::new));
        if (reconnects.size() == ofClient.size()) {
            // No node has seen the start, which some SDKs do not mark. Each open period is one
            // client.
            ListenPeriod first =
                    Collections.min(ofClient, Comparator.comparingLong(ListenPeriod::fromMillis));
            lives.add(first.continuedBy(reconnects.remove()));
            reconnects.stream()
                    .filter(one -> one.end() == ListenPeriod.End.OPEN)
                    .forEach(lives::add);
            return;
        }
        for (ListenPeriod period : ofClient.stream().sorted(lastEndFirst).toList()) {
            if (period.start() != ListenPeriod.Start.CONTINUED) {
                ListenPeriod next = reconnects.peek();
                boolean continues =
                        period.end() != ListenPeriod.End.OPEN
                                && next != null
                                && next.untilMillis() >= period.untilMillis();
                lives.add(continues ? period.continuedBy(reconnects.remove()) : period);
            }
        }
    }

    /** Returns the contents that have receivers, oldest first. */
    List<ListenPeriod.Content> contents() {
        return of(_ -> true).stream().map(ListenPeriod::content).distinct().toList();
    }

    /**
     * Returns the receivers of some contents, oldest first. A starting client counts only for a
     * gray release, and its restarts in a crash loop count as one receiver.
     */
    List<ListenPeriod> of(Predicate<ListenPeriod.Content> contents) {
        Set<List<Object>> gone = new HashSet<>();
        List<ListenPeriod> found = new ArrayList<>();
        for (ListenPeriod life : lives) {
            if (contents.test(life.content())) {
                List<Object> identity = identity(life);
                boolean isRestart = gone.contains(identity) && life.length().compareTo(SOON) < 0;
                if (life.start() == ListenPeriod.Start.CHANGED
                        || (!life.content().gray().isEmpty() && !isRestart)) {
                    found.add(life);
                    if (life.hasLeft()) {
                        gone.add(identity);
                    }
                }
            }
        }
        return found;
    }

    private static List<Object> identity(ListenPeriod period) {
        return List.of(period.client(), period.content().md5());
    }

    /** Returns the receivers that have left within a time after they got the content. */
    List<Loss> losses(List<ListenPeriod> receivers, Duration within) {
        return losses(receivers, within, false);
    }

    /**
     * Returns the receivers that have left within a time after they got the content.
     *
     * @param acceptsOtherContent whether a client that has started at another address with another
     *     content is a replacement too. A gray release may not select the addresses of a new
     *     deployment.
     */
    List<Loss> losses(List<ListenPeriod> receivers, Duration within, boolean acceptsOtherContent) {
        List<ListenPeriod> starts =
                lives.stream().filter(one -> one.start() != ListenPeriod.Start.CHANGED).toList();
        Map<List<Object>, Integer> restarts = new HashMap<>();
        Map<String, Long> lastDeathByApp = new HashMap<>();
        Map<String, Long> lastDeathByRoute = new HashMap<>();
        Set<String> md5s =
                receivers.stream().map(one -> one.content().md5()).collect(Collectors.toSet());
        for (ListenPeriod start : starts) {
            if (hasDiedSoon(start) && md5s.contains(start.content().md5())) {
                restarts.merge(identity(start), 1, Integer::sum);
                lastDeathByApp.merge(start.client().app(), start.untilMillis(), Math::max);
                lastDeathByRoute.merge(start.route(), start.fromMillis(), Math::max);
            }
        }
        Map<String, List<ListenPeriod>> replacements =
                starts.stream()
                        .filter(one -> isRunning(one, lastDeathByApp))
                        .collect(
                                Collectors.groupingBy(
                                        one -> one.client().app(),
                                        Collectors.toCollection(ArrayList::new)));
        Set<String> failedProxies = failedProxies();
        List<Loss> losses = new ArrayList<>();
        // Later receivers choose first, because fewer clients have started after them.
        for (ListenPeriod one : receivers.reversed()) {
            if (one.hasLeftWithin(within) && one.untilMillis() >= sinceMillis) {
                int own = one.start() == ListenPeriod.Start.STARTED && hasDiedSoon(one) ? 1 : 0;
                boolean isWithProxy =
                        one.end() != ListenPeriod.End.LEFT
                                && failedProxies.contains(one.route())
                                && lastDeathByRoute.getOrDefault(one.route(), Long.MIN_VALUE)
                                        <= one.untilMillis();
                List<ListenPeriod> candidates = replacements.get(one.client().app());
                losses.add(
                        new Loss(
                                one,
                                restarts.getOrDefault(identity(one), 0) - own,
                                candidates != null
                                        && takeReplacement(one, candidates, acceptsOtherContent),
                                isWithProxy));
            }
        }
        return losses.reversed();
    }

    /**
     * Returns the routes of several clients, at one node or at several nodes, that nobody uses now.
     */
    private Set<String> failedProxies() {
        Map<String, String> firstIps = new HashMap<>();
        Set<String> failed = new HashSet<>();
        for (ListenPeriod life : lives) {
            String ip = life.client().ip();
            if (life.end() == ListenPeriod.End.LEFT_WITH_ROUTE
                    || (life.end() == ListenPeriod.End.LEFT_ALONE
                            && !firstIps.computeIfAbsent(life.route(), _ -> ip).equals(ip))) {
                failed.add(life.route());
            }
        }
        failed.removeAll(workingRoutes);
        return failed;
    }

    private static boolean hasDiedSoon(ListenPeriod period) {
        return period.hasLeft() && period.length().compareTo(SOON) < 0;
    }

    /** In a crash loop, a client runs for a moment after each start, which must not count. */
    private static boolean isRunning(ListenPeriod start, Map<String, Long> lastDeathByApp) {
        boolean isLooping =
                lastDeathByApp.getOrDefault(start.client().app(), Long.MIN_VALUE)
                        > start.fromMillis() - LOOP_PAUSE_MAX.toMillis();
        return start.length().compareTo(SOON) >= 0 || (!start.hasLeft() && !isLooping);
    }

    /** Removes a client that has started after the receiver got the content. */
    private static boolean takeReplacement(
            ListenPeriod lost, List<ListenPeriod> oldestFirst, boolean acceptsOtherContent) {
        for (int i = oldestFirst.size() - 1; i >= 0; i--) {
            ListenPeriod start = oldestFirst.get(i);
            if (start.fromMillis() < lost.fromMillis()) {
                break;
            }
            boolean isOutsideGray =
                    acceptsOtherContent
                            && start.start() == ListenPeriod.Start.STARTED
                            && !start.client().equals(lost.client());
            if (!start.equals(lost)
                    && (isOutsideGray || start.content().md5().equals(lost.content().md5()))) {
                oldestFirst.remove(i);
                return true;
            }
        }
        return false;
    }
}
