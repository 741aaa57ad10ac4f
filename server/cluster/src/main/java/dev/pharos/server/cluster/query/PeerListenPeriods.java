package dev.pharos.server.cluster.query;

import dev.pharos.server.cluster.codec.ConfigFields;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.cluster.query.PeerQuery.Handler;
import dev.pharos.server.spi.client.ListenPeriod;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Exchanges the periods of clients between nodes. */
public final class PeerListenPeriods {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    static final PeerQuery<ListenPeriod.Filter, ListenPeriod.Report> LISTEN_PERIODS =
            new PeerQuery<>(
                    PeerNetwork.Topic.LISTEN_PERIODS,
                    1,
                    PeerListenPeriods::filter,
                    PeerListenPeriods::report);

    private PeerListenPeriods() {}

    /**
     * Starts to answer the queries of other nodes.
     *
     * @param here returns the periods of this node
     */
    public static ListenPeriod.Peers open(
            PeerNetwork network,
            Function<ListenPeriod.Filter, CompletionStage<ListenPeriod.Report>> here) {
        PeerQuery.serve(network, List.of(new Handler<>(LISTEN_PERIODS, here)));
        return (node, filter) -> LISTEN_PERIODS.ask(network, node, filter, TIMEOUT);
    }

    private static ListenPeriod.Filter filter(Fields<ListenPeriod.Filter> io) {
        return new ListenPeriod.Filter(
                io.list(ListenPeriod.Filter::keys, ConfigFields.KEY),
                io.list(ListenPeriod.Filter::ips, Formats.TEXT));
    }

    private static ListenPeriod.Report report(Fields<ListenPeriod.Report> io) {
        return new ListenPeriod.Report(
                io.int64(ListenPeriod.Report::nowMillis),
                io.int64(ListenPeriod.Report::sinceMillis),
                io.int64(ListenPeriod.Report::graySinceMillis),
                io.list(ListenPeriod.Report::periods, PeerListenPeriods::period),
                io.list(ListenPeriod.Report::workingRoutes, Formats.TEXT));
    }

    private static ListenPeriod period(Fields<ListenPeriod> io) {
        return new ListenPeriod(
                io.field(ListenPeriod::key, ConfigFields.KEY),
                io.field(ListenPeriod::client, PeerListenPeriods::client),
                io.text(ListenPeriod::route),
                io.field(ListenPeriod::content, PeerListenPeriods::content),
                io.constant(ListenPeriod::start, ListenPeriod.Start.class),
                io.int64(ListenPeriod::fromMillis),
                io.constant(ListenPeriod::end, ListenPeriod.End.class),
                io.int64(ListenPeriod::untilMillis));
    }

    private static ListenPeriod.Client client(Fields<ListenPeriod.Client> io) {
        return new ListenPeriod.Client(
                io.text(ListenPeriod.Client::ip), io.text(ListenPeriod.Client::app));
    }

    private static ListenPeriod.Content content(Fields<ListenPeriod.Content> io) {
        return new ListenPeriod.Content(
                io.text(ListenPeriod.Content::md5),
                io.text(ListenPeriod.Content::gray),
                io.int64(ListenPeriod.Content::publishedMillis));
    }
}
