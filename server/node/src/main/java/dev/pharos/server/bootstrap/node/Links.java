package dev.pharos.server.bootstrap.node;

import dev.pharos.core.access.AccessState;
import dev.pharos.core.link.LinkState;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.services.NodeServices;
import dev.pharos.server.bootstrap.settings.AuthSettings;
import dev.pharos.server.cluster.query.ForwardedLinkControl;
import dev.pharos.server.remote.link.RemoteConnector;
import dev.pharos.server.service.link.LinkRunners;
import dev.pharos.server.service.link.LinkService;
import dev.pharos.server.service.link.side.LinkLog;
import dev.pharos.server.service.link.side.ThisSide;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.state.StateMachines;
import java.time.Duration;
import java.util.Optional;

/** Assembles the links of a node to other servers. */
final class Links {
    /**
     * How long a stopping node waits for another node to take over. {@code Main} halts the process
     * after 9 s.
     */
    private static final Duration HANDOVER = Duration.ofSeconds(4);

    final LinkRunners runners;
    final LinkService service;
    private final NodeCore node;

    Links(NodeCore node, EventLoops loops) {
        this.node = node;
        NodeRuntime runtime = node.runtime();
        NodeServices services = node.services();
        StateMachines state = node.state();
        // A standalone node has no cluster id. A random id is enough to recognize a link to the
        // node itself.
        String ownId = Long.toHexString(runtime.random().nextLong());
        var connector =
                new RemoteConnector(runtime, loops, node.componentSettings().allowedNetworks());
        node.buffers().add(connector.responses());
        var log = new LinkLog(state.of(LinkState.SUBJECT), node.log().services());
        var here =
                new ThisSide(
                        runtime,
                        connector,
                        log,
                        () -> node.view().now().cluster().orElse(ownId),
                        state.naming(),
                        services.instances(),
                        state.configs(),
                        services.configs(),
                        services.namespaces(),
                        node.encryption().keys()::fingerprint,
                        () -> state.of(AccessState.SUBJECT).view(),
                        new ThisSide.Logins(
                                node.settings().of(SettingKeys.AUTH_CLIENTS),
                                new AuthSettings(node.settings()).usesSystem("ldap")),
                        node.log().database().isPresent());
        this.runners = new LinkRunners(here, node.view(), node.findings());
        Optional<PeerNetwork> peers = node.cluster().map(ClusterRuntime::network);
        peers.ifPresent(all -> ForwardedLinkControl.serve(all, runners));
        this.service =
                new LinkService(
                        here,
                        node.writer("naming"),
                        runners,
                        id ->
                                peers.isEmpty() || id.equals(node.view().now().self())
                                        ? runners
                                        : new ForwardedLinkControl(peers.get(), id));
    }

    /**
     * Lets another node take over the links, so that the other sides keep their copies while this
     * node stops.
     */
    void handOver() {
        if (runners.isRunning()
                && node.maintenance().isPresent()
                && node.view().now().findSuccessor().isPresent()) {
            try {
                node.maintenance().get().drain();
                runners.awaitHandover(HANDOVER);
            } catch (FaultException _) {
                // No other node can serve clients, so there is nobody to wait for.
            }
        }
    }
}
