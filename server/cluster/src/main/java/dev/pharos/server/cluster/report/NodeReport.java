package dev.pharos.server.cluster.report;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.RaftRole;
import dev.pharos.server.spi.cluster.SeedNodes;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.log.StateMemoryLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The status that each node regularly sends to the other nodes. Facts that never change are in the
 * handshake instead.
 *
 * @param cluster the cluster that the node belongs to, or is waiting to be added to
 * @param seeds the node's node list
 * @param source the file or setting that the node list comes from
 * @param empty whether the node has no durable data
 * @param excluded the listed nodes that an operator has excluded from founding the cluster
 * @param status the node's Raft status, or empty before it takes part in the Raft group
 * @param voters the voting members that the node knows
 * @param memory the node's memory limits
 * @param level the number of the node's {@link FeatureLevel}
 * @param trouble the reason why the node should not lead or serve clients, if there is one
 * @param sentAtMillis the node's wall-clock time when it sent the report. It is empty before the
 *     report is sent.
 * @param details the node's store, ports and findings
 */
public record NodeReport(
        Optional<String> cluster,
        SeedNodes seeds,
        String source,
        boolean empty,
        Optional<SeedNodes> excluded,
        Optional<RaftStatus> status,
        List<NodeId> voters,
        StateMemoryLimits memory,
        int level,
        NodeTrouble trouble,
        Optional<Long> sentAtMillis,
        Optional<NodeDetails> details) {
    private static final int VERSION = 1;
    private static final Format<RaftStatus> STATUS = NodeReport::raftStatus;
    private static final Format<StateMemoryLimits> MEMORY = NodeReport::memoryLimits;
    private static final Format<NodeDetails> DETAILS = NodeDetails::fields;

    public NodeReport {
        voters = List.copyOf(voters);
    }

    public NodeReport withDetails(Optional<NodeDetails> now) {
        return with(status, trouble, sentAtMillis, now);
    }

    NodeReport sentAt(long millis) {
        return with(status, trouble, Optional.of(millis), details);
    }

    private NodeReport with(
            Optional<RaftStatus> newStatus,
            NodeTrouble newTrouble,
            Optional<Long> sent,
            Optional<NodeDetails> newDetails) {
        return new NodeReport(
                cluster,
                seeds,
                source,
                empty,
                excluded,
                newStatus,
                voters,
                memory,
                level,
                newTrouble,
                sent,
                newDetails);
    }

    /**
     * Returns whether two reports differ only in numbers that change all the time, such as the
     * applied index.
     */
    boolean isSimilarTo(NodeReport other) {
        return withoutCounters().equals(other.withoutCounters());
    }

    /** Returns this report without the times until the next election and the next heartbeat. */
    public NodeReport withoutTimers() {
        return with(status.map(RaftStatus::withoutTimers), trouble, sentAtMillis, details);
    }

    private NodeReport withoutCounters() {
        Optional<RaftStatus> rough = status.map(NodeReport::roleAndLeader);
        return with(rough, trouble, Optional.empty(), details.map(NodeDetails::withoutCounters));
    }

    private static RaftStatus roleAndLeader(RaftStatus now) {
        return new RaftStatus(
                now.role(), 0, Optional.empty(), now.leader(), 0, Duration.ZERO, Duration.ZERO);
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter();
        out.int32(VERSION);
        out.optional(cluster, ByteWriter::text);
        out.text(seeds.toString());
        out.text(source);
        out.flag(empty);
        out.optional(excluded, (o, nodes) -> o.text(nodes.toString()));
        out.optional(status, STATUS::write);
        out.each(voters, NamingFields.NODE::write);
        out.optional(Optional.of(memory), MEMORY::write);
        out.int32(level);
        out.text(trouble.kind().name());
        out.text(trouble.text().english());
        out.optional(sentAtMillis, ByteWriter::int64);
        out.optional(details, DETAILS::write);
        out.text(trouble.text().chinese());
        out.optional(
                details.flatMap(NodeDetails::findings),
                (_, all) -> out.each(all, FindingFields.FINDING::write));
        out.text(trouble.text().encode());
        return out.toBytes();
    }

    /**
     * Decodes a report, and reuses the parsed node list of the sender's last report if that list
     * has not changed. Throws a {@code RuntimeException} if the message is invalid or its version
     * is unknown.
     *
     * @return the report, or empty if the sender's feature level is too low for this cluster
     */
    public static Optional<NodeReport> decode(byte[] message, Optional<SeedNodes> lastSeeds) {
        ByteReader in = new ByteReader(message);
        in.expectVersion("a report", VERSION);
        Optional<String> cluster = in.optional(ByteReader::text);
        SeedNodes seeds = nodes(in.text(), lastSeeds);
        String source = in.text();
        boolean empty = in.flag();
        Optional<SeedNodes> excluded = in.optional(list -> nodes(list.text(), Optional.empty()));
        Optional<RaftStatus> status = in.optional(STATUS::read);
        List<NodeId> voters = in.each(NamingFields.NODE::read);
        // The reports of the oldest releases end before the level.
        Optional<StateMemoryLimits> memory =
                in.hasMore() ? in.optional(MEMORY::read) : Optional.empty();
        int level = in.hasMore() ? in.int32() : 0;
        if (level < FeatureLevel.BASE.number()) {
            return Optional.empty();
        }
        // An unknown kind of trouble from a newer release counts as the most serious kind.
        NodeTrouble.Kind kind = in.read(Format.constantOr(NodeTrouble.Kind.LOG));
        var _ = in.text(); // The trouble in English. Its code below has all languages.
        Optional<Long> sentAtMillis = in.optional(ByteReader::int64);
        Optional<NodeDetails> details = in.optional(DETAILS::read);
        var _ = in.text(); // The trouble in Chinese.
        Optional<List<Finding>> findings = in.optional(_ -> in.each(FindingFields.FINDING::read));
        return Optional.of(
                new NodeReport(
                        cluster,
                        seeds,
                        source,
                        empty,
                        excluded,
                        status,
                        voters,
                        memory.orElseThrow(() -> in.broken("a report without memory limits")),
                        level,
                        new NodeTrouble(kind, Phrase.decode(in.text())),
                        sentAtMillis,
                        details.map(known -> known.withFindings(findings))));
    }

    private static SeedNodes nodes(String text, Optional<SeedNodes> last) {
        return last.filter(seeds -> seeds.toString().equals(text))
                .orElseGet(() -> SeedNodes.parse(text, "a report", 0));
    }

    private static StateMemoryLimits memoryLimits(Fields<StateMemoryLimits> io) {
        return new StateMemoryLimits(
                io.int64(StateMemoryLimits::configs),
                io.int64(StateMemoryLimits::history),
                io.int64(StateMemoryLimits::naming));
    }

    private static RaftStatus raftStatus(Fields<RaftStatus> io) {
        return new RaftStatus(
                io.constant(RaftStatus::role, RaftRole.class),
                io.int64(RaftStatus::term),
                io.optional(RaftStatus::votedFor, NamingFields.NODE),
                io.optional(RaftStatus::leader, NamingFields.NODE),
                io.int64(RaftStatus::applied),
                io.field(RaftStatus::electionDue, Formats.MILLIS),
                io.field(RaftStatus::heartbeatDue, Formats.MILLIS));
    }
}
