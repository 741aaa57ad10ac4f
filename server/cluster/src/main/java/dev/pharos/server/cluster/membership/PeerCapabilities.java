package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.cluster.report.NodeReports;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.log.MemberLevels;
import dev.pharos.server.spi.log.MemberLevels.Member;
import dev.pharos.server.spi.log.StateMemoryLimits;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The feature levels (supported Raft commands) and the memory limits that the other members have
 * reported.
 *
 * @param voters the supplier of the current voting members
 */
record PeerCapabilities(
        NodeId self, NodeReports reports, ClusterStateFile stateFile, Supplier<List<NodeId>> voters)
        implements MemberLevels {
    /**
     * Returns the lowest memory limits of the other nodes. For an unreachable member, its last
     * reported limits are used. That member must be able to hold all data when it comes back.
     */
    StateMemoryLimits smallestLimits() {
        List<NodeId> members = voters.get();
        StateMemoryLimits smallest = StateMemoryLimits.NONE;
        for (Map.Entry<NodeId, NodeReport> one : reports.lastReports().entrySet()) {
            if (members.contains(one.getKey()) || reports.of(one.getKey()).isPresent()) {
                smallest = smallest.min(one.getValue().memory());
            }
        }
        return smallest;
    }

    /**
     * Returns the other members with their feature levels. If this node has not read the member
     * list from the Raft log yet, it takes the list from the status reports of other nodes.
     */
    @Override
    public List<Member> others() {
        Map<NodeId, NodeReport> last = reports.lastReports();
        Set<NodeId> members = new TreeSet<>(voters.get());
        if (members.isEmpty()) {
            last.values().forEach(report -> members.addAll(report.voters()));
        }
        members.remove(self);
        return members.stream().map(id -> member(id, last.get(id))).toList();
    }

    private Member member(NodeId id, @Nullable NodeReport report) {
        NodeAddress known = stateFile.content().known().get(id);
        return new Member(
                String.valueOf(known == null ? id : known),
                report == null ? OptionalInt.empty() : OptionalInt.of(report.level()));
    }
}
