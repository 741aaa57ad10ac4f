package dev.pharos.server.spi.log;

import java.util.List;
import java.util.OptionalInt;

/**
 * Provides the feature levels of the other members of the cluster. A feature level is a number that
 * says which commands a member's release can read. Thread-safe and non-blocking.
 */
@FunctionalInterface
public interface MemberLevels {
    /** The levels for a standalone node, which has no other members. */
    MemberLevels ALONE = List::of;

    /**
     * Another member of the cluster.
     *
     * @param name the member's address, or its id if the address is unknown
     * @param level the level in the member's last report, or empty if it has not reported since
     *     this node started
     */
    record Member(String name, OptionalInt level) {}

    List<Member> others();
}
