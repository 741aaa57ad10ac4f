package dev.pharos.server.state;

import dev.pharos.core.contact.Endpoint;
import dev.pharos.core.contact.PortState;
import dev.pharos.core.naming.InstanceCluster.HealthChecker;
import dev.pharos.server.spi.naming.Prober;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Opens a TCP connection to the port of an instance whose client is lost. */
record InstanceProber(Prober prober) {
    /** The timeout is short, because a dead provider stays listed until the result is known. */
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    /** Probes a port. Skips host names, which may lead to another machine from this node. */
    CompletionStage<PortState> probe(Endpoint at) {
        return isIpAddress(at.ip())
                ? prober.probe(HealthChecker.TCP, at.ip(), at.port(), TIMEOUT)
                        .thenApply(InstanceProber::stateOf)
                : CompletableFuture.completedStage(PortState.UNKNOWN);
    }

    private static PortState stateOf(Prober.Outcome outcome) {
        return switch (outcome.result()) {
            case ALIVE -> PortState.ACCEPTS;
            case REFUSED -> PortState.REFUSES;
            case NO_RESPONSE -> PortState.NO_ANSWER;
            case NOT_ALLOWED -> PortState.UNKNOWN;
        };
    }

    private static boolean isIpAddress(String host) {
        try {
            return !InetAddress.ofLiteral(host).isAnyLocalAddress();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
