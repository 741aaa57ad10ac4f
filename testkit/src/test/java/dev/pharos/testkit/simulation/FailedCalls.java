package dev.pharos.testkit.simulation;

import static org.assertj.core.api.Assertions.fail;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Counts the calls that consumers would fail. At each node, a consumer of each Nacos cluster calls
 * each service once a second, and spreads its calls evenly over the list. An empty list fails all
 * calls.
 */
final class FailedCalls {
    /** The time to return of an HTTP client or a gRPC client while a node has failed. */
    private static final Duration OF_FAILED_NODE = Duration.ofSeconds(44);

    private final OutageWorld world;
    private final List<ServiceName> services;
    private final Duration returnTime;

    /** The addresses that each call could choose from. */
    private final Map<Call, List<String>> lists = new HashMap<>();

    private final List<Failure> failures = new ArrayList<>();
    private long failedNodeMillis = Long.MIN_VALUE / 2;

    private record Call(long second, NodeId node, ServiceName service, String cluster) {
        Call secondsAgo(long seconds) {
            return new Call(second - seconds, node, service, cluster);
        }
    }

    /**
     * A call that fails outside the time to return that each returning provider starts.
     *
     * @param callable the addresses at which the call would succeed
     */
    private record Failure(Call call, Duration returnTime, Set<String> callable) {
        double share(List<String> listed) {
            return 1
                    - (double) listed.stream().filter(callable::contains).count()
                            / Math.max(1, listed.size());
        }
    }

    /**
     * Starts to count.
     *
     * @param returnTime the time to return of the slowest SDK in the world
     */
    FailedCalls(OutageWorld world, List<ServiceName> services, Duration returnTime) {
        this.world = world;
        this.services = services;
        this.returnTime = returnTime;
        count();
    }

    private void count() {
        world.time.after(Duration.ofSeconds(1), this::count);
        if (world.hasFailedNode()) {
            failedNodeMillis = world.time.millis();
        }
        for (SimNode node : world.serving()) {
            for (ServiceName service : services) {
                OutageRun.CLUSTERS.forEach(cluster -> count(node, service, cluster));
            }
        }
    }

    private void count(SimNode node, ServiceName service, String cluster) {
        List<String> listed =
                node.instances(service).stream()
                        .filter(one -> one.isCallable() && one.cluster().equals(cluster))
                        .map(Instance::ip)
                        .toList();
        long now = world.time.millis();
        Call call = new Call(now / 1_000, node.id, service, cluster);
        List<String> before = lists.get(call.secondsAgo(1));
        lists.put(call, listed.equals(before) ? before : listed);
        Set<String> callable =
                world.living(service).stream()
                        .filter(
                                one ->
                                        world.canCall(node, one)
                                                && one.role.cluster().equals(cluster))
                        .map(one -> one.instance.ip())
                        .collect(Collectors.toSet());
        boolean hadFailedNode = now - failedNodeMillis < OF_FAILED_NODE.toMillis();
        Duration time =
                hadFailedNode ? Collections.max(List.of(returnTime, OF_FAILED_NODE)) : returnTime;
        boolean fails = listed.isEmpty() ? !callable.isEmpty() : !callable.containsAll(listed);
        if (fails && now >= world.lastReturnMillis() + time.toMillis()) {
            failures.add(new Failure(call, time, callable));
        }
    }

    /**
     * Judges the promise: a consumer never fails more calls than without the protection, except
     * within a time to return. So each list must be as good as a list that the consumer would have
     * had within that time.
     */
    void assertNoWorseThan(FailedCalls unprotected) {
        for (Failure one : failures) {
            double with = one.share(lists.get(one.call()));
            double without =
                    LongStream.rangeClosed(0, one.returnTime().toSeconds())
                            .mapToObj(ago -> unprotected.list(one.call().secondsAgo(ago)))
                            .mapToDouble(one::share)
                            .max()
                            .orElseThrow();
            if (with > without) {
                fail(
                        "%s fails %.2f, and %.2f without protection: %s",
                        one, with, without, lists.get(one.call()));
            }
        }
    }

    /** A node that does not serve gives a consumer no list. */
    private List<String> list(Call call) {
        return lists.getOrDefault(call, List.of());
    }
}
