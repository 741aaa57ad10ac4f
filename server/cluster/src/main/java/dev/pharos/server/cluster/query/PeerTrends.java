package dev.pharos.server.cluster.query;

import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.cluster.query.PeerQuery.Handler;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.TrendSample;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Exchanges the samples of trends between nodes. A query fails if the other node runs a release
 * without trends.
 */
public final class PeerTrends {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final PeerQuery<Long, List<TrendSample>> SAMPLES =
            new PeerQuery<>(
                    PeerNetwork.Topic.TRENDS, 1, Formats.INT64, Format.list(PeerTrends::sample));

    private PeerTrends() {}

    /**
     * Starts to answer the queries of other nodes.
     *
     * @param here returns the samples of this node, starting at a given minute
     */
    public static TrendSample.Peers open(
            PeerNetwork network, Function<Long, CompletionStage<List<TrendSample>>> here) {
        PeerQuery.serve(network, List.of(new Handler<>(SAMPLES, here)));
        return (node, firstMinute) -> SAMPLES.ask(network, node, firstMinute, TIMEOUT);
    }

    private static TrendSample sample(Fields<TrendSample> io) {
        return new TrendSample(
                io.int64(TrendSample::minute),
                io.int64(TrendSample::term),
                io.int64(TrendSample::instances),
                io.int64(TrendSample::connections),
                io.field(TrendSample::activity, PeerTrends::activity));
    }

    private static TrendSample.Activity activity(Fields<TrendSample.Activity> io) {
        return new TrendSample.Activity(
                io.int64(TrendSample.Activity::millis),
                io.int64(TrendSample.Activity::requests),
                io.int64(TrendSample.Activity::pushes),
                io.int64(TrendSample.Activity::missedPushes));
    }
}
