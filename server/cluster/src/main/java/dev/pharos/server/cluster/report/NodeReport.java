package dev.pharos.server.cluster.report;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.model.ForeignText;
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
 * @param empty whether the node has no durable data. Release 0.6.0 sends false while it waits to be
 *     added.
 * @param excluded the listed nodes that an operator has excluded from founding the cluster
 * @param status the node's Raft status, or empty before it takes part in the Raft group
 * @param voters the voting members that the node knows
 * @param memory the node's memory limits. Older releases neither send nor read this field.
 * @param level the number of the node's {@link FeatureLevel}. If a report lacks this field, the
 *     lowest level is assumed.
 * @param trouble the reason why the node should not lead or serve clients, if there is one. Older
 *     releases do not send this field.
 * @param sentAtMillis the node's wall-clock time when it sent the report. It is empty before the
 *     report is sent, and in reports of older releases.
 * @param details further details, which are empty in reports of release 0.3.0 and earlier
 */
public record NodeReport(
        Optional<String> cluster,
        SeedNodes seeds,
        String source,
        boolean empty,
        Optional<SeedNodes> excluded,
        Optional<RaftStatus> status,
        List<NodeId> voters,
        Optional<StateMemoryLimits> memory,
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
        out.optional(memory, MEMORY::write);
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
     */
    public static NodeReport decode(byte[] message, Optional<SeedNodes> lastSeeds) {
        ByteReader in = new ByteReader(message);
        in.expectVersion("a report", VERSION);
        NodeReport report =
                new NodeReport(
                        in.optional(ByteReader::text),
                        nodes(in.text(), lastSeeds),
                        in.text(),
                        in.flag(),
                        in.optional(list -> nodes(list.text(), Optional.empty())),
                        in.optional(STATUS::read),
                        in.each(NamingFields.NODE::read),
                        in.hasMore() ? in.optional(MEMORY::read) : Optional.empty(),
                        in.hasMore() ? in.int32() : 0,
                        in.hasMore() ? trouble(in) : NodeTrouble.NONE,
                        in.hasMore() ? in.optional(ByteReader::int64) : Optional.empty(),
                        in.hasMore() ? in.optional(DETAILS::read) : Optional.empty());
        Phrase text = report.trouble().text();
        Optional<NodeDetails> details = report.details();
        // These fields come last, because older releases do not send them.
        if (in.hasMore()) {
            text = new Phrase(text.english(), in.text());
        }
        if (in.hasMore()) {
            Optional<List<Finding>> findings =
                    in.optional(_ -> in.each(FindingFields.FINDING::read));
            details = details.map(known -> known.withFindings(findings));
        }
        if (in.hasMore()) {
            text = Phrase.decode(in.text());
        }
        NodeTrouble trouble = new NodeTrouble(report.trouble().kind(), text);
        return report.with(report.status(), trouble, report.sentAtMillis(), details);
    }

    /**
     * Reads the problem that a node reports about itself. An unknown kind of problem from a newer
     * release is treated as the most serious kind.
     */
    private static NodeTrouble trouble(ByteReader in) {
        return new NodeTrouble(
                in.read(Format.constantOr(NodeTrouble.Kind.LOG)), ForeignText.of(in.text()));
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
