package dev.pharos.server.cluster.transport;

import java.util.Optional;

/**
 * The status of this node's connection to one peer address, the target.
 *
 * @param handshake the last handshake from the target, even if the target then refused this node.
 *     It is empty if there has been no handshake.
 * @param reached whether messages can reach the target now. This is never true if the target is
 *     this process itself.
 * @param sinceMillis when {@code reached} last changed, in milliseconds of the monotonic clock
 * @param problem the reason why the target is unreachable, or why its connection is poor
 */
public record PeerStatus(
        PeerTarget target,
        Optional<Handshake> handshake,
        boolean reached,
        long sinceMillis,
        PeerProblem problem) {}
