package dev.pharos.server.api.node;

import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.spi.Readiness;

/**
 * Refuses client requests after this node was removed from the cluster, because the data of a
 * removed node is no longer updated.
 */
public record RemovalGate(Readiness readiness) {
    /**
     * Wraps a route, so that it refuses requests after this node was removed. The metrics route is
     * not wrapped, because the command {@code pharos status} needs it.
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
