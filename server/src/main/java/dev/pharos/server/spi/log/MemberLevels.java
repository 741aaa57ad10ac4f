package dev.pharos.server.spi.log;

import java.util.List;
import java.util.OptionalInt;

/** Feature levels of the other members of the cluster. Thread: any; never blocks. */
@FunctionalInterface
public interface MemberLevels {
    /** A node without others. */
    MemberLevels ALONE = List::of;

    /**
     * Another member.
     *
     * @param name its address, or else its id
     * @param level of its last report, however old; absent if it has not reported since this node
     *     started
     */
    record Member(String name, OptionalInt level) {}

    List<Member> others();
}
