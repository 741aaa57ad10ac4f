package dev.pharos.server.cluster.query;

import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.spi.cluster.LockFacts;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Exchanges {@link LockFacts} between nodes. */
public final class PeerLocks {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final PeerQuery<List<Long>, List<LockFacts>> FACTS =
            new PeerQuery<>(
                    PeerNetwork.Topic.LOCKS,
                    1,
                    Format.list(Formats.INT64),
                    Format.list(PeerLocks::facts));

    private PeerLocks() {}

    /** Starts to answer the queries of other nodes with {@code here}. */
    public static LockFacts.Peers open(
            PeerNetwork network, Function<List<Long>, CompletionStage<List<LockFacts>>> here) {
        PeerQuery.serve(network, List.of(new PeerQuery.Handler<>(FACTS, here)));
        return (node, numbers) -> FACTS.ask(network, node, numbers, TIMEOUT);
    }

    private static LockFacts facts(Fields<LockFacts> io) {
        return new LockFacts(
                io.text(LockFacts::ip),
                io.text(LockFacts::app),
                io.int64(LockFacts::remainingMillis));
    }
}
