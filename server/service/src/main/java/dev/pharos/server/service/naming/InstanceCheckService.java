package dev.pharos.server.service.naming;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.server.spi.naming.Prober;
import dev.pharos.server.state.NamingStateMachine;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Explains why an instance is healthy or unhealthy. Only the leader has the results of the periodic
 * health checks, so this node probes an unhealthy instance itself to find the cause.
 *
 * <p>The class is thread-safe. Its methods never block or fail.
 */
public record InstanceCheckService(
        NamingStateMachine stateMachine, Prober prober, AllowedNetworks allowed) {
    private static final Duration DEADLINE = Duration.ofMillis(500);

    /** The result of a health check, or the reason why the instance is not checked. */
    public enum Status {
        /** The instance is ephemeral, so its heartbeats or its connection decide its health. */
        SELF_REPORTED,
        /**
         * The instance belongs to a Nacos cluster that has no health check, or all health checks
         * are turned off.
         */
        NOT_CHECKED,
        /** The instance's address is outside the allowed networks. */
        NOT_ALLOWED,
        ALIVE,
        NO_RESPONSE,
        REFUSED
    }

    /**
     * The result of a check.
     *
     * @param check the source of the health, or the result of a health check
     * @param unhealthySince in milliseconds since 1970. Absent if this node has not seen the
     *     instance fail.
     */
    public record Check(Status check, Optional<Long> unhealthySince) {}

    public CompletionStage<Check> check(
            ServiceName service, InstanceCluster cluster, Instance instance) {
        Optional<Long> since = stateMachine.unhealthySince(service, instance.address());
        return status(cluster, instance).thenApply(status -> new Check(status, since));
    }

    private CompletionStage<Status> status(InstanceCluster cluster, Instance instance) {
        if (instance.ephemeral()) {
            return completedStage(Status.SELF_REPORTED);
        }
        if (!stateMachine.settings().healthChecks().enabled() || !cluster.hasHealthCheck()) {
            return completedStage(Status.NOT_CHECKED);
        }
        Optional<InetAddress> address = literal(instance.ip());
        if (address.isPresent() && !allowed.contains(address.get())) {
            return completedStage(Status.NOT_ALLOWED);
        }
        if (address.isPresent() && instance.healthy()) {
            return completedStage(Status.ALIVE);
        }
        int port = cluster.useInstancePort() ? instance.port() : cluster.checkPort();
        return prober.probe(cluster.checker(), instance.ip(), port, DEADLINE)
                .thenApply(
                        outcome ->
                                switch (outcome.result()) {
                                    case ALIVE -> Status.ALIVE;
                                    case NO_RESPONSE -> Status.NO_RESPONSE;
                                    case REFUSED -> Status.REFUSED;
                                    case NOT_ALLOWED -> Status.NOT_ALLOWED;
                                });
    }

    /** Parses an IP address. Returns empty for a host name, which is resolved only by the probe. */
    private static Optional<InetAddress> literal(String ip) {
        try {
            return Optional.of(InetAddress.ofLiteral(ip));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
