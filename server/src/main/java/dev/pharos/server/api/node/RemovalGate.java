package dev.pharos.server.api.node;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.spi.Readiness;
import java.util.Optional;

/** Refuses the calls of clients at a node that was removed, whose state no longer changes. */
public record RemovalGate(Readiness readiness) {
    /**
     * Returns the route behind the gate. The numbers that {@code pharos status} shows stay open.
     */
    public Route over(Route route) {
        return route.path().endsWith("/operator/metrics")
                ? route
                : route.servedBy(
                        call -> {
                            Optional<Fault> removed = readiness.removedReason();
                            if (removed.isPresent()) {
                                throw new FaultException(removed.get());
                            }
                            return route.handler().serve(call);
                        });
    }
}
