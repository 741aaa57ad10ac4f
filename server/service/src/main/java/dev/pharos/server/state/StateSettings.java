package dev.pharos.server.state;

import java.time.Duration;

/**
 * The settings of the state machines.
 *
 * @param queueCapacity the capacity of each state machine's command queue
 * @param sweepInterval the interval between searches for clients whose heartbeats have stopped
 * @param emptyServiceExpiry the time after which a service without instances is removed, unless it
 *     was created explicitly
 * @param removesExpired whether instances are eventually removed when their heartbeats stop
 * @param grace how long instances from before a restart stay visible if their clients do not
 *     confirm them
 * @param unconfirmedMax the longest time that an unconfirmed instance stays listed, or zero to keep
 *     no such instances
 */
public record StateSettings(
        int queueCapacity,
        Duration sweepInterval,
        Duration emptyServiceExpiry,
        boolean removesExpired,
        Duration grace,
        Duration unconfirmedMax) {
    public static final StateSettings STANDARD =
            new StateSettings(
                    /* queueCapacity= */ 1 << 16,
                    /* sweepInterval= */ Duration.ofSeconds(1),
                    /* emptyServiceExpiry= */ Duration.ofSeconds(60),
                    /* removesExpired= */ true,
                    /* grace= */ Duration.ofSeconds(30),
                    /* unconfirmedMax= */ Duration.ofMinutes(5));
}
