package dev.pharos.testkit.simulation;

import java.util.Random;

/** The route from a simulated provider to the nodes. */
enum Route {
    DIRECT,
    PROXY,

    /** A proxy on the machine of a provider, which also carries providers of other machines. */
    PROXY_ON_A_PROVIDER,

    /** A load balancer that connects from several addresses. */
    POOL,

    /** A load balancer that keeps the client's address, and sends resets when it fails. */
    TRANSPARENT,

    /** A sidecar of each node, through which all clients come from a loopback address. */
    SIDECAR;

    static final String PROXY_MACHINE = "10.0.0.250";

    /** Returns the address from which a new connection of a provider reaches a node. */
    String path(String providerIp, Random random) {
        return switch (this) {
            case DIRECT, TRANSPARENT -> providerIp;
            case PROXY -> "10.2.0.1";
            case PROXY_ON_A_PROVIDER -> PROXY_MACHINE;
            case POOL -> "10.3.0." + (1 + random.nextInt(3));
            case SIDECAR -> "127.0.0.6";
        };
    }

    boolean keepsAddress() {
        return this == DIRECT || this == TRANSPARENT;
    }
}
