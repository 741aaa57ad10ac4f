package dev.pharos.bench.storm;

import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.server.PharosNodes;
import dev.pharos.bench.server.ThreeMembers;
import dev.pharos.testkit.cluster.NginxProxy;
import io.netty.channel.EventLoopGroup;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Opens the connections of a storm, a limited number at a time. All clients share one event loop;
 * with all handshakes in its queue, each would time out there and begin again, and for a minute no
 * client would reach a node. Thread: any.
 */
final class StormConnector {
    private static final int HANDSHAKES_MAX = 1_000;

    private final EventLoopGroup loops;
    private final List<NginxProxy> proxies;
    private final LongAdder received = new LongAdder();
    private final Semaphore handshakes = new Semaphore(HANDSHAKES_MAX, true);

    /** If there are no proxies, the clients connect to the nodes directly. */
    StormConnector(EventLoopGroup loops, List<NginxProxy> proxies) {
        this.proxies = proxies;
        this.loops = loops;
    }

    /** Returns the number of pushes that all clients have received. */
    long pushes() {
        return received.sum();
    }

    /** Connects to the proxy of a client, or to another node with each attempt. */
    GrpcLoadConnection connect(int client, int attempt, Consumer<byte[]> pushes) throws Exception {
        int port =
                proxies.isEmpty()
                        ? PharosNodes.grpcPort((client + attempt) % ThreeMembers.SIZE)
                        : proxies.get(client % proxies.size()).grpcPort();
        handshakes.acquire();
        try {
            return GrpcLoadConnection.open(loops, port, pushes.andThen(_ -> received.increment()));
        } finally {
            handshakes.release();
        }
    }
}
