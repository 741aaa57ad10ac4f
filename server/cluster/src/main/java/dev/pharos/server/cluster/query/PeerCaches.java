package dev.pharos.server.cluster.query;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.codec.ConfigFields;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.spi.client.NodeCaches;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Asks another node about the caches of its clients. */
public record PeerCaches(PeerNetwork network, NodeId node) implements NodeCaches {
    private static final Duration HOLDERS_TIMEOUT = Duration.ofSeconds(5);

    /** Leaves the node enough time to wait for two clients that do not answer. */
    private static final Duration CONTENT_TIMEOUT = Duration.ofSeconds(13);

    private static final PeerQuery<List<ConfigKey>, List<Holders>> HOLDERS =
            new PeerQuery<>(
                    PeerNetwork.Topic.CLIENT_CACHES,
                    1,
                    Format.list(ConfigFields.KEY),
                    Format.list(PeerCaches::holdersFormat));

    private static final PeerQuery<Wanted, Optional<String>> CONTENT =
            new PeerQuery<>(
                    PeerNetwork.Topic.CLIENT_CACHES,
                    2,
                    io -> new Wanted(io.field(Wanted::key, ConfigFields.KEY), io.text(Wanted::md5)),
                    io -> io.optional(content -> content, Formats.TEXT));

    /** Starts to answer the queries of other nodes, and returns the way to their caches. */
    public static Function<NodeId, NodeCaches> open(PeerNetwork network, NodeCaches here) {
        PeerQuery.serve(
                network,
                List.of(
                        new PeerQuery.Handler<>(HOLDERS, here::holders),
                        new PeerQuery.Handler<>(CONTENT, here::content)));
        return node -> new PeerCaches(network, node);
    }

    @Override
    public CompletionStage<List<Holders>> holders(List<ConfigKey> keys) {
        return HOLDERS.ask(network, node, keys, HOLDERS_TIMEOUT);
    }

    @Override
    public CompletionStage<Optional<String>> content(Wanted wanted) {
        return CONTENT.ask(network, node, wanted, CONTENT_TIMEOUT);
    }

    private static Holders holdersFormat(Fields<Holders> io) {
        return new Holders(
                io.field(Holders::key, ConfigFields.KEY),
                io.text(Holders::md5),
                io.int32(Holders::count),
                io.flag(Holders::isReturnable),
                io.list(Holders::named, ClientQuery::subscriber));
    }
}
