package dev.pharos.server.spi.naming;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import java.util.Optional;

/** Latest health checks that this node has made. Thread: any; never blocks. */
public interface LastChecks {
    LastChecks NONE = (_, _) -> Optional.empty();

    /** {@code steadyMillis}: when the check ended, by the monotonic clock. */
    record Check(long steadyMillis, Prober.Outcome outcome) {}

    Optional<Check> find(ServiceName service, Instance.Address address);
}
