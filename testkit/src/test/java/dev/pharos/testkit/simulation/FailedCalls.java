package dev.pharos.testkit.simulation;

import static org.assertj.core.api.Assertions.fail;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the calls that consumers would fail. A consumer of each node calls each service once a
 * second, and spreads its calls evenly over the list. An empty list fails all calls.
 */
final class FailedCalls {
    /** A dead provider may leave this many seconds later than without protection. */
    private static final int LATER_SECONDS_MAX = 3;

    private final OutageWorld world;
    private final List<ServiceName> services;
    private final Duration returnTime;

    /** The failed share of each call. Calls that have not failed are left out. */
    private final Map<Call, Double> failed = new HashMap<>();

    /** The failed calls for which the protection has no excuse, each with its list. */
    private final Map<Call, String> unexcused = new LinkedHashMap<>();

    private long excusedUntilMillis;

    private record Call(long second, NodeId node, ServiceName service) {}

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

    /** Declares that a usual timeout, or the time of living clients to return, lasts this long. */
    void excuse(Duration time) {
        excusedUntilMillis = Math.max(excusedUntilMillis, world.time.millis() + time.toMillis());
    }

    private void count() {
        world.time.after(Duration.ofSeconds(1), this::count);
        for (SimNode node : world.serving()) {
            services.forEach(service -> count(node, service));
        }
    }

    private void count(SimNode node, ServiceName service) {
        List<SimProvider> living = world.living(service);
        List<String> listed =
                node.instances(service).stream()
                        .filter(Instance::isCallable)
                        .map(Instance::ip)
                        .toList();
        List<SimProvider> working =
                living.stream()
                        .filter(
                                one ->
                                        world.canCall(node, one)
                                                && listed.contains(one.instance.ip()))
                        .toList();
        if (working.isEmpty() || working.size() < listed.size()) {
            long now = world.time.millis();
            Call call = new Call(now / 1_000, node.id, service);
            failed.put(call, 1 - (double) working.size() / Math.max(1, listed.size()));
            boolean isReturnTime =
                    now
                            < Math.max(
                                    excusedUntilMillis,
                                    world.lastArrivalMillis() + returnTime.toMillis());
            long inContact = working.stream().filter(one -> one.isInContactWith(node)).count();
            boolean isMostlySilent = 3 * inContact < listed.size();
            if (listed.isEmpty() ? !living.isEmpty() : !isReturnTime && !isMostlySilent) {
                unexcused.put(call, listed + ", working: " + working);
            }
        }
    }

    double total() {
        return failed.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    /** Fails if this run, which has the protection, has failed more calls without an excuse. */
    void assertNoWorseThan(FailedCalls unprotected) {
        unexcused.forEach(
                (call, list) -> {
                    double without = 0;
                    for (int ago = 0; ago <= LATER_SECONDS_MAX; ago++) {
                        Call earlier = new Call(call.second() - ago, call.node(), call.service());
                        without = Math.max(without, unprotected.failed.getOrDefault(earlier, 0.0));
                    }
                    if (failed.get(call) > without) {
                        fail(
                                "%s fails %.2f, and %.2f without protection: %s",
                                call, failed.get(call), without, list);
                    }
                });
    }
}
