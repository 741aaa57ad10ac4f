package dev.pharos.server.spi.naming;

import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.health.HealthCheckState;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Checks whether the service at an address is alive. */
public interface Prober {
    /**
     * The result of one check.
     *
     * @param httpStatus the status code of the response to an HTTP check, or 0 if there was no HTTP
     *     response
     */
    record Outcome(HealthCheckState.Result result, int httpStatus) {
        public Outcome(HealthCheckState.Result result) {
            this(result, 0);
        }
    }

    /**
     * Runs one check. The returned stage never fails. If the check gets no answer, the stage
     * completes shortly after {@code deadline}. Thread-safe and non-blocking.
     */
    CompletionStage<Outcome> probe(
            InstanceCluster.HealthChecker checker, String ip, int port, Duration deadline);
}
