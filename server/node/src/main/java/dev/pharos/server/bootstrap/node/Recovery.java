package dev.pharos.server.bootstrap.node;

import dev.pharos.core.encryption.EncryptionState;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.review.RecoveryEndpoints;
import dev.pharos.server.bootstrap.services.NodeServices;
import dev.pharos.server.cluster.query.PeerCaches;
import dev.pharos.server.service.recovery.ClusterCaches;
import dev.pharos.server.service.recovery.LocalCaches;
import dev.pharos.server.service.recovery.RecoveryService;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.client.NodeCaches;
import java.util.function.Function;

/** Assembles the recovery of configurations from the caches of applications. */
final class Recovery {
    private Recovery() {}

    /** Starts to answer the queries of other nodes, and returns the endpoints. */
    static Endpoints start(NodeCore node, ClientDirectory clients) {
        NodeCaches here = new LocalCaches(node.runtime(), node.dispatcher());
        Function<NodeId, NodeCaches> peers =
                node.cluster()
                        .map(cluster -> PeerCaches.open(cluster.network(), here))
                        .orElse(_ -> here);
        NodeServices services = node.services();
        services.holds().held().setPendingListeners(clients::pendingListeners);
        return new RecoveryEndpoints(
                new RecoveryService(
                        services.holds(),
                        new ClusterCaches(node.runtime(), node.view(), here, peers),
                        services.reviews().requests(),
                        services.namespaces(),
                        () -> !node.state().of(EncryptionState.SUBJECT).view().key().isEmpty()));
    }
}
