package dev.pharos.server.spi.naming;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import java.util.Optional;

/** Provides the latest health checks that this node has made. Thread-safe and non-blocking. */
public interface LastChecks {
    LastChecks NONE = (_, _) -> Optional.empty();

    /**
     * A finished health check.
     *
     * @param steadyMillis the time when the check ended, on the monotonic clock
     */
    record Check(long steadyMillis, Prober.Outcome outcome) {}

    Optional<Check> find(ServiceName service, Instance.Address address);
}
