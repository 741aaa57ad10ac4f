package dev.pharos.server.cluster.query;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.cluster.query.PeerQuery.Handler;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.login.LoginReport;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Exchanges login reports between nodes. */
public final class PeerLoginReports {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final PeerQuery<LoginReport.Query, LoginReport> REPORT = report(3, true);

    /** The query of release 0.7.0, whose entries have no ports. */
    private static final PeerQuery<LoginReport.Query, LoginReport> WITHOUT_PORTS = report(2, false);

    private static final Format<Phrase> FAILURE =
            Formats.TEXT.convert(Phrase::decode, Phrase::encode);

    private PeerLoginReports() {}

    /**
     * Starts to answer the queries of other nodes.
     *
     * @param here returns the report of this node
     */
    public static LoginReport.Peers open(
            PeerNetwork network, Function<LoginReport.Query, CompletionStage<LoginReport>> here) {
        PeerQuery.serve(
                network, List.of(new Handler<>(REPORT, here), new Handler<>(WITHOUT_PORTS, here)));
        return (node, query) ->
                REPORT.ask(network, node, query, TIMEOUT)
                        .exceptionallyCompose(
                                failure ->
                                        REPORT.isUnknownToPeer(failure)
                                                ? WITHOUT_PORTS.ask(network, node, query, TIMEOUT)
                                                : CompletableFuture.failedStage(failure));
    }

    private static LoginReport.Query query(Fields<LoginReport.Query> io) {
        return new LoginReport.Query(
                io.flag(LoginReport.Query::clears),
                io.optional(LoginReport.Query::resource, Formats.TEXT));
    }

    private static PeerQuery<LoginReport.Query, LoginReport> report(int number, boolean hasPorts) {
        return new PeerQuery<>(
                PeerNetwork.Topic.LOGIN_REPORT,
                number,
                PeerLoginReports::query,
                io -> report(io, hasPorts));
    }

    private static LoginReport report(Fields<LoginReport> io, boolean hasPorts) {
        return new LoginReport(
                io.constant(LoginReport::mode, LoginReport.Mode.class),
                io.int64(LoginReport::sinceMillis),
                io.flag(LoginReport::isTruncated),
                io.list(LoginReport::entries, one -> entry(one, hasPorts)));
    }

    private static LoginReport.Entry entry(Fields<LoginReport.Entry> io, boolean hasPorts) {
        return new LoginReport.Entry(
                io.field(LoginReport.Entry::client, one -> client(one, hasPorts)),
                io.text(LoginReport.Entry::action),
                io.text(LoginReport.Entry::resource),
                io.int64(LoginReport.Entry::lastAt),
                io.flag(LoginReport.Entry::connected),
                io.int64(LoginReport.Entry::refused));
    }

    private static LoginReport.Client client(Fields<LoginReport.Client> io, boolean hasPorts) {
        return new LoginReport.Client(
                io.text(LoginReport.Client::app),
                io.text(LoginReport.Client::ip),
                hasPorts ? io.int32(LoginReport.Client::port) : 0,
                io.text(LoginReport.Client::agent),
                io.text(LoginReport.Client::user),
                io.field(LoginReport.Client::failure, FAILURE));
    }
}
