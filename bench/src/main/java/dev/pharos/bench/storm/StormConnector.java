package dev.pharos.bench.storm;

import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.server.PharosNodes;
import io.netty.channel.EventLoopGroup;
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
    private final LongAdder received = new LongAdder();
    private final Semaphore handshakes = new Semaphore(HANDSHAKES_MAX, true);

    StormConnector(EventLoopGroup loops) {
        this.loops = loops;
    }

    /** Returns the number of pushes that all clients have received. */
    long pushes() {
        return received.sum();
    }

    GrpcLoadConnection connect(int node, Consumer<byte[]> pushes) throws Exception {
        handshakes.acquire();
        try {
            return GrpcLoadConnection.open(
                    loops, PharosNodes.grpcPort(node), pushes.andThen(_ -> received.increment()));
        } finally {
            handshakes.release();
        }
    }
}
