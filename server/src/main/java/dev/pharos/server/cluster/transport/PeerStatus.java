package dev.pharos.server.cluster.transport;

import java.util.Optional;

/**
 * Status of a target.
 *
 * @param handshake last handshake of a node there, also of one that refused this node; absent if
 *     there was none
 * @param reached whether messages reach the target now; never true of this process itself
 * @param sinceMillis time of the last change of {@code reached}. Unit: milliseconds of the steady
 *     clock
 * @param problem reason why it is not reached
 */
public record PeerStatus(
        PeerTarget target,
        Optional<Handshake> handshake,
        boolean reached,
        long sinceMillis,
        PeerProblem problem) {}
