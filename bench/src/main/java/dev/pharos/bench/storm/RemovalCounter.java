package dev.pharos.bench.storm;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.connection.ResponseBytes;
import dev.pharos.bench.server.PharosNodes;
import dev.pharos.bench.server.ThreeMembers;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Subscribes to all services at every node, and counts the instances that any list has lacked. It
 * bypasses the proxy, so it also sees the removals while the clients have no connection.
 */
final class RemovalCounter {
    private static final String PREFIX = StormClient.SHARED + "-";

    private final int services;
    private final List<GrpcLoadConnection> connections = new ArrayList<>();
    private final Set<Integer> removed = ConcurrentHashMap.newKeySet();

    RemovalCounter(int services) throws Exception {
        this.services = services;
        // The event loop of the clients is overloaded while they reconnect.
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        for (int node = 0; node < ThreeMembers.SIZE; node++) {
            var connection =
                    GrpcLoadConnection.open(loops, PharosNodes.grpcPort(node), this::pushed);
            connections.add(connection);
            for (int service = 0; service < services; service++) {
                connection.require(EncodedRequests.subscribe(PREFIX + service));
            }
        }
    }

    private void pushed(byte[] message) {
        if (!ResponseBytes.isType(message, "NotifySubscriberRequest")) {
            return;
        }
        int service = (int) ResponseBytes.numberAfter(message, PREFIX);
        for (int client = service; client < services * StormClient.INSTANCES; client += services) {
            if (!ResponseBytes.contains(message, '"' + StormClient.ip(client) + '"')) {
                removed.add(client);
            }
        }
    }

    /** Returns the count. Throws if a subscription has ended, because the count may be too low. */
    int removed() {
        if (connections.stream().anyMatch(one -> one.ended().toCompletableFuture().isDone())) {
            throw new IllegalStateException(
                    "a node has closed the connection that counts removals");
        }
        return removed.size();
    }
}
