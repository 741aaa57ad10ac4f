package dev.pharos.server.cluster.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.UnconfirmedInstance;
import dev.pharos.core.naming.health.HealthCheckState;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.CodecException;
import dev.pharos.server.cluster.codec.CodecParsers;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.membership.ClusterStateFile;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.cluster.report.NodeTrouble;
import dev.pharos.server.fixtures.Parser;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.client.ListenPeriod;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.RaftRole;
import dev.pharos.server.spi.cluster.SeedNodes;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.spi.naming.EventReason;
import dev.pharos.server.spi.naming.InstanceEvent;
import dev.pharos.server.spi.naming.InstanceRecords;
import dev.pharos.server.spi.naming.Prober;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Parsers of the reports and queries between nodes, and of a node's record of its cluster. */
public final class ClusterParsers {
    private static final NodeId NODE = new NodeId("n1");
    private static final NodeAddress ADDRESS = new NodeAddress("127.0.0.1", 8848);

    private ClusterParsers() {}

    public static List<Parser> all(Path folder) throws IOException {
        SeedNodes seeds = SeedNodes.parse(ADDRESS.toString(), "a test", 0);
        RaftStatus status =
                new RaftStatus(
                        RaftRole.LEADER,
                        2,
                        Optional.of(NODE),
                        Optional.of(NODE),
                        7,
                        Duration.ZERO,
                        Duration.ZERO);
        NodeReport report =
                new NodeReport(
                        Optional.of("c"),
                        seeds,
                        "cluster.conf",
                        false,
                        Optional.of(seeds),
                        Optional.of(status),
                        List.of(NODE),
                        new StateMemoryLimits(1, 2, 3),
                        FeatureLevel.CURRENT.number(),
                        NodeTrouble.NONE,
                        Optional.empty(),
                        Optional.empty());
        Path file = folder.resolve("cluster");
        ClusterStateFile.open(file)
                .write(
                        new ClusterStateFile.Content(
                                ClusterStateFile.Stage.MEMBER,
                                Optional.of("c"),
                                new TreeMap<>(Map.of(NODE, ADDRESS))));
        return List.of(
                Parser.of(
                                "node-report",
                                bytes -> NodeReport.decode(bytes, Optional.empty()),
                                List.of(report.encode()))
                        .refusingWith(CodecException.class)
                        .refusingWith(FaultException.class),
                queries(),
                periods(),
                records(),
                Parser.ofChecksummedFile("cluster-state", file, ClusterStateFile::open));
    }

    /** A one followed by zeros is valid in every format: a list of one item with empty texts. */
    private static Parser queries() {
        List<Function<ByteReader, ?>> readers = new ArrayList<>();
        for (ClientQuery<?, ?> query : ClientQuery.ALL) {
            readers.add(query.wire().question()::read);
            readers.add(query.wire().answer()::read);
        }
        Consumer<ByteWriter> sample =
                out -> {
                    out.int32(1);
                    for (int i = 0; i < 12; i++) {
                        out.int64(0);
                    }
                };
        List<Consumer<ByteWriter>> samples =
                new ArrayList<>(Collections.nCopies(readers.size(), sample));
        samples.set(
                2 * ClientQuery.ALL.indexOf(ClientQuery.ALL_LISTENERS) + 1,
                out -> {
                    out.int32(1);
                    for (int i = 0; i < 9; i++) {
                        out.int32(0);
                    }
                    out.text("AWAY");
                });
        return CodecParsers.ofFields("client-query", readers, samples);
    }

    private static Parser periods() {
        ConfigKey key = new ConfigKey(Namespace.PUBLIC, "g", "a");
        var period =
                new ListenPeriod(
                        key,
                        new ListenPeriod.Client("127.0.0.1", "shop"),
                        "grpc 127.0.0.1",
                        new ListenPeriod.Content("md5", "beta", 1),
                        ListenPeriod.Start.CHANGED,
                        2,
                        ListenPeriod.End.LEFT,
                        3);
        var filter = new ListenPeriod.Filter(List.of(key), List.of("127.0.0.1"));
        var report = new ListenPeriod.Report(5, 4, 3, List.of(period), List.of(period.route()));
        var query = PeerListenPeriods.LISTEN_PERIODS;
        assertThat(query.answer().read(new ByteReader(query.answer().encode(report))))
                .isEqualTo(report);
        return CodecParsers.ofFields(
                "listen periods",
                List.of(query.question()::read, query.answer()::read),
                List.of(
                        out -> query.question().write(out, filter),
                        out -> query.answer().write(out, report)));
    }

    private static Parser records() {
        Instance.Address address = new Instance.Address("127.0.0.1", 80, "DEFAULT");
        Prober.Outcome check = new Prober.Outcome(HealthCheckState.Result.REFUSED, 500);
        List<Function<ByteReader, ?>> readers = new ArrayList<>();
        List<Consumer<ByteWriter>> samples = new ArrayList<>();
        List<EventReason> reasons =
                List.of(
                        new EventReason.Requested(Caller.NODE, "c"),
                        new EventReason.NoHeartbeat(1, true),
                        new EventReason.ConnectionEnded("c"),
                        new EventReason.NodeOutOfReach(List.of(NODE)),
                        new EventReason.Checked(check),
                        new EventReason.Replicated(NODE, true),
                        new EventReason.ProbablyNoHeartbeat(NODE),
                        new EventReason.ContactLost(UnconfirmedInstance.Reason.CLIENTS_SILENT),
                        EventReason.Plain.HEARTBEAT);
        assertThat(reasons).hasSameSizeAs(EventReason.class.getPermittedSubclasses());
        for (EventReason reason : reasons) {
            InstanceEvent event = new InstanceEvent(1, address, InstanceEvent.Kind.REMOVED, reason);
            Format<InstanceEvent> format = io -> InstanceRecordFields.event(io, 0);
            readers.add(format::read);
            samples.add(out -> format.write(out, event));
        }
        var contact = new InstanceRecords.Contact(address, Optional.of(1L), Optional.of(check));
        Format<InstanceRecords.Contact> format = io -> InstanceRecordFields.contact(io, 0);
        readers.add(format::read);
        samples.add(out -> format.write(out, contact));
        return CodecParsers.ofFields("instance-records", readers, samples);
    }
}
