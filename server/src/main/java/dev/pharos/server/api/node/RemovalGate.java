package dev.pharos.server.api.node;

import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.spi.Readiness;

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
                            FaultException.throwIfPresent(readiness.removedReason());
                            return route.handler().serve(call);
                        });
    }
}
