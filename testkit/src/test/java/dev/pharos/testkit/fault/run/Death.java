package dev.pharos.testkit.fault.run;

import java.time.Duration;

/** The ways in which a provider dies without deregistering. */
enum Death {
    /** The process ends, and its machine closes the connections. */
    KILLED,

    /** The process stops, but its machine keeps the connections open. */
    FROZEN,

    /** The machine vanishes from the network. */
    UNPLUGGED;

    /** Returns how long the provider may stay listed, which is 2 s longer than with Nacos. */
    Duration limit(boolean usesGrpc) {
        if (!usesGrpc) {
            return Duration.ofSeconds(17);
        }
        return Duration.ofSeconds(this == KILLED ? 3 : 27);
    }
}
