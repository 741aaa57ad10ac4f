package dev.pharos.server.spi.naming;

import dev.pharos.core.naming.HealthCheckState;
import dev.pharos.core.naming.InstanceCluster;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Checks whether the service at an address is alive. */
public interface Prober {
    /** {@code httpStatus}: of the answer to an HTTP check; 0 without one. */
    record Outcome(HealthCheckState.Result result, int httpStatus) {
        public Outcome(HealthCheckState.Result result) {
            this(result, 0);
        }
    }

    /**
     * Makes one check. The result arrives shortly after {@code deadline} at the latest; the stage
     * never fails.
     *
     * <p>Thread: any; never blocks.
     */
    CompletionStage<Outcome> probe(
            InstanceCluster.HealthChecker checker, String ip, int port, Duration deadline);
}
