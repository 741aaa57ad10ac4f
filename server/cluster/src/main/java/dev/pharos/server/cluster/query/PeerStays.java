package dev.pharos.server.cluster.query;

import dev.pharos.server.cluster.codec.ConfigFields;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.cluster.query.PeerQuery.Handler;
import dev.pharos.server.spi.client.Stay;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Exchanges the stays of clients between nodes. */
public final class PeerStays {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    static final PeerQuery<Stay.Filter, Stay.Report> STAYS =
            new PeerQuery<>(PeerNetwork.Topic.STAYS, 1, PeerStays::filter, PeerStays::report);

    private PeerStays() {}

    /**
     * Starts to answer the queries of other nodes.
     *
     * @param here returns the stays of this node
     */
    public static Stay.Peers open(
            PeerNetwork network, Function<Stay.Filter, CompletionStage<Stay.Report>> here) {
        PeerQuery.serve(network, List.of(new Handler<>(STAYS, here)));
        return (node, filter) -> STAYS.ask(network, node, filter, TIMEOUT);
    }

    private static Stay.Filter filter(Fields<Stay.Filter> io) {
        return new Stay.Filter(
                io.list(Stay.Filter::keys, ConfigFields.KEY),
                io.list(Stay.Filter::ips, Formats.TEXT));
    }

    private static Stay.Report report(Fields<Stay.Report> io) {
        return new Stay.Report(
                io.int64(Stay.Report::nowMillis),
                io.int64(Stay.Report::sinceMillis),
                io.int64(Stay.Report::graySinceMillis),
                io.list(Stay.Report::stays, PeerStays::stay),
                io.list(Stay.Report::workingRoutes, Formats.TEXT));
    }

    private static Stay stay(Fields<Stay> io) {
        return new Stay(
                io.field(Stay::key, ConfigFields.KEY),
                io.field(Stay::client, PeerStays::client),
                io.text(Stay::route),
                io.field(Stay::content, PeerStays::content),
                io.constant(Stay::start, Stay.Start.class),
                io.int64(Stay::fromMillis),
                io.constant(Stay::end, Stay.End.class),
                io.int64(Stay::untilMillis));
    }

    private static Stay.Client client(Fields<Stay.Client> io) {
        return new Stay.Client(io.text(Stay.Client::ip), io.text(Stay.Client::app));
    }

    private static Stay.Content content(Fields<Stay.Content> io) {
        return new Stay.Content(
                io.text(Stay.Content::md5),
                io.text(Stay.Content::gray),
                io.int64(Stay.Content::publishedMillis));
    }
}
