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
import dev.pharos.server.service.CommandWriter;
import dev.pharos.server.service.DecisionLog;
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
final class Links implements AutoCloseable {
    /**
     * How long a stopping node waits for another node to take over. {@code Main} halts the process
     * after 9 s.
     */
    private static final Duration HANDOVER = Duration.ofSeconds(4);

    private final NodeInfo info;
    private final LinkRunners runners;
    private final LinkService service;

    Links(NodeContext node, NodeCore core, NodeInfo info, EventLoops loops) {
        this.info = info;
        NodeRuntime runtime = node.runtime();
        NodeServices services = core.services();
        StateMachines state = core.stateMachines();
        // A standalone node has no cluster id. A random id is enough to recognize a link to the
        // node itself.
        String ownId = Long.toHexString(runtime.random().nextLong());
        var here =
                new ThisSide(
                        runtime,
                        () -> info.view().now().cluster().orElse(ownId),
                        state.naming(),
                        services.instances(),
                        state.configs(),
                        services.configs(),
                        services.namespaces(),
                        core.encryption().keys()::fingerprint,
                        () -> state.of(AccessState.SUBJECT).view(),
                        new ThisSide.Logins(
                                node.settings().of(SettingKeys.AUTH_CLIENTS),
                                new AuthSettings(node.settings()).usesSystem("ldap")),
                        services.database().isPresent());
        var connector =
                new RemoteConnector(runtime, loops, node.componentSettings().allowedNetworks());
        node.buffers().add(connector.responses());
        var log = new LinkLog(state.of(LinkState.SUBJECT), core.log().services());
        this.runners = new LinkRunners(here, connector, log, info.view(), info.findings());
        Optional<PeerNetwork> peers = node.cluster().map(ClusterRuntime::network);
        peers.ifPresent(all -> ForwardedLinkControl.serve(all, runners));
        this.service =
                new LinkService(
                        here,
                        connector,
                        log,
                        new CommandWriter(
                                log.log(), services.accounts().access(), new DecisionLog("naming")),
                        runners,
                        id ->
                                peers.isEmpty() || id.equals(info.view().now().self())
                                        ? runners
                                        : new ForwardedLinkControl(peers.get(), id));
    }

    LinkService service() {
        return service;
    }

    LinkRunners runners() {
        return runners;
    }

    void start() {
        runners.start();
    }

    /**
     * Lets another node take over the links, so that the other sides keep their copies while this
     * node stops.
     */
    void handOver() {
        if (runners.isRunning()
                && info.maintenance().isPresent()
                && info.view().now().findSuccessor().isPresent()) {
            try {
                info.maintenance().get().drain();
                runners.awaitHandover(HANDOVER);
            } catch (FaultException _) {
                // No other node can serve clients, so there is nobody to wait for.
            }
        }
    }

    @Override
    public void close() {
        runners.close();
    }
}
