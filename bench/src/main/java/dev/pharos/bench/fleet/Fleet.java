package dev.pharos.bench.fleet;

import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * The state that all clients of a fleet share.
 *
 * @param services the changes of each service, by its number
 * @param sharedConfig the changes of the configuration to which all clients listen
 * @param failures the reasons of the requests that had to be repeated
 */
record Fleet(
        FleetCluster cluster,
        List<Timeline> services,
        Timeline sharedConfig,
        Queue<String> failures) {
    static final int INSTANCES = 10;
    static final String SHARED_CONFIG = "fleet";
    static final String PREFIX = "fleet-";

    Fleet(FleetCluster cluster, int services) {
        this(
                cluster,
                Stream.generate(Timeline::new).limit(services).toList(),
                new Timeline(),
                new ConcurrentLinkedQueue<>());
    }

    /**
     * Returns the name of a service, which is also the name of its configuration. Numbers wrap
     * around.
     */
    String name(int service) {
        return PREFIX + service % services.size();
    }

    /** Repeats a request until it succeeds, as Nacos' clients do. Gives up after 30 attempts. */
    <T> T retry(Callable<T> request) throws Exception {
        for (int attempt = 1; attempt < 30; attempt++) {
            try {
                return request.call();
            } catch (IOException | ExecutionException | TimeoutException e) {
                failures.add(e.toString());
                TimeUnit.SECONDS.sleep(1);
            }
        }
        return request.call();
    }
}
