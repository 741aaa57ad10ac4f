package dev.pharos.server.bootstrap.node;

import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.process.OwnResources;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.cluster.membership.ClusterMaintenance;
import dev.pharos.server.cluster.membership.ClusterMembership;
import dev.pharos.server.cluster.membership.StandaloneCluster;
import dev.pharos.server.cluster.membership.TroubleHandler;
import dev.pharos.server.diagnosis.ClusterDiagnosis;
import dev.pharos.server.push.LocalClients;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.Readiness;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.client.ClientDirectory.NodeResources;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.Maintenance;
import dev.pharos.server.spi.finding.Diagnosis;
import dev.pharos.server.state.StateMachines;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Collects the information that the APIs report about this node and its cluster. */
record NodeInfoFactory(NodeContext node, NodeCore core) {
    /** Creates the {@link NodeInfo}. {@code metrics} returns the metrics page for Prometheus. */
    NodeInfo create(Supplier<HttpResponse> metrics) {
        DurableLog log = core.log();
        StateMachines stateMachines = core.stateMachines();
        PushDispatcher dispatcher = core.dispatcher();
        NodeAddress address = new NodeAddress(node.endpoints().host(), node.endpoints().httpPort());
        var standalone = new StandaloneCluster(address, node.endpoints().grpcPort(), log.status());
        ClusterView view = node.cluster().map(ClusterRuntime::view).orElse(standalone);
        var formation = node.cluster().map(ClusterRuntime::formation).orElse(standalone);
        ConsoleSources console =
                ConsoleSources.of(
                        node.runtime(),
                        stateMachines,
                        node.componentSettings().allowedNetworks(),
                        node.cluster().map(ClusterRuntime::network),
                        new ConsoleSources.Watched(
                                view,
                                log,
                                node.findings(),
                                diagnosis(),
                                dispatcher,
                                node.meters().push()));
        Optional<TroubleHandler> trouble = handleTrouble(log, stateMachines);
        return new NodeInfo(
                node.endpoints(),
                node.settings(),
                view,
                trouble.map(Readiness.class::cast).orElse(Readiness.ALWAYS),
                trouble.map(this::maintenance),
                connections -> clientDirectory(connections, view, console),
                formation,
                node.findings(),
                metrics,
                console);
    }

    private Diagnosis diagnosis() {
        return node.cluster()
                .map(
                        cluster ->
                                new ClusterDiagnosis(
                                        cluster::findingsByNode,
                                        () ->
                                                cluster.membership()
                                                        .currentStatus()
                                                        .observation()
                                                        .notSharingFindings(),
                                        true))
                .orElseGet(() -> ClusterDiagnosis.of(node.findings()::now));
    }

    private Maintenance maintenance(TroubleHandler handler) {
        ClusterMembership membership = node.cluster().orElseThrow().membership();
        return ClusterMaintenance.open(node.runtime(), membership, handler, core.log().raft());
    }

    /** Starts the {@link TroubleHandler}, or returns empty on a standalone node. */
    private Optional<TroubleHandler> handleTrouble(DurableLog log, StateMachines stateMachines) {
        if (node.cluster().isEmpty() || log.health().isEmpty()) {
            return Optional.empty();
        }
        var sources = new TroubleHandler.Sources(log.refusal(), log.health().get(), log.raft());
        TroubleHandler handler = node.cluster().get().handleTrouble(node.runtime(), sources);
        node.onClose(handler::close);
        stateMachines.refuseOutdatedReadsWhile(() -> handler.unreadyReason().isPresent());
        return Optional.of(handler);
    }

    private ClientDirectory clientDirectory(
            ClientDirectory.Connections connections, ClusterView view, ConsoleSources console) {
        Optional<Path> stored = node.components().ephemeralSnapshot();
        Supplier<List<NodeResources>> resources =
                () -> List.of(OwnResources.now(view.now().ownNode().address(), stored));
        ClientDirectory here =
                new LocalClients(
                        core.dispatcher(), connections, resources, console.pushes()::samples);
        return node.cluster().map(cluster -> cluster.clientDirectory(here)).orElse(here);
    }
}
