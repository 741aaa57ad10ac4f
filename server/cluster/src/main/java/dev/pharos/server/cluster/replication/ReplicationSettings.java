package dev.pharos.server.cluster.replication;

import java.time.Duration;

/**
 * The settings for the replication of ephemeral instances.
 *
 * @param grace how long the instances of a node's clients stay visible after all reachable nodes
 *     have lost contact with that node
 * @param initialStateTimeout how long a starting node waits for the instances of other nodes
 */
public record ReplicationSettings(Duration grace, Duration initialStateTimeout) {
    public static final ReplicationSettings STANDARD =
            new ReplicationSettings(
                    /* grace= */ Duration.ofSeconds(30),
                    /* initialStateTimeout= */ Duration.ofSeconds(2));
}
