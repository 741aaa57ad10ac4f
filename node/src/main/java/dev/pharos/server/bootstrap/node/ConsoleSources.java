package dev.pharos.server.bootstrap.node;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.review.ReviewState;
import dev.pharos.server.api.console.ChangeStreams;
import dev.pharos.server.api.console.ClientSearch;
import dev.pharos.server.api.console.CompareEndpoint;
import dev.pharos.server.api.console.ConsoleConfigEndpoints;
import dev.pharos.server.api.console.ConsoleServiceEndpoints;
import dev.pharos.server.api.console.DataAge;
import dev.pharos.server.api.console.DependencyEndpoint;
import dev.pharos.server.api.console.ImportEndpoint;
import dev.pharos.server.api.console.OverviewEndpoints;
import dev.pharos.server.api.console.PushHistory;
import dev.pharos.server.api.console.TextSearchEndpoint;
import dev.pharos.server.api.console.WriteRefusals;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.naming.ServiceHistoryEndpoints;
import dev.pharos.server.api.transfer.ConfigTransfers;
import dev.pharos.server.bootstrap.services.AccountServices;
import dev.pharos.server.bootstrap.services.NodeServices;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.cluster.query.PeerInstanceRecords;
import dev.pharos.server.healthcheck.SocketProber;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.NamespaceNameCheck;
import dev.pharos.server.service.ReadableCounts;
import dev.pharos.server.service.config.ConfigVersionService;
import dev.pharos.server.service.config.search.ConfigCompareService;
import dev.pharos.server.service.config.search.ConfigListService;
import dev.pharos.server.service.config.search.TextSearchService;
import dev.pharos.server.service.naming.DependencyService;
import dev.pharos.server.service.naming.InstanceCheckService;
import dev.pharos.server.service.naming.NodeAddresses;
import dev.pharos.server.service.naming.ServiceHistoryService;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.RaftRole;
import dev.pharos.server.spi.finding.Diagnosis;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.naming.InstanceRecords;
import dev.pharos.server.spi.store.DatabaseControl;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** The sources of the statistics and events that the web console shows. */
public record ConsoleSources(
        NamingStateMachine naming,
        ConfigStateMachine configs,
        Watched watched,
        DataAge dataAge,
        InstanceCheckService checks,
        Function<AccessControl, ServiceHistoryService> histories,
        NodeAddresses nodeAddresses,
        PushHistory pushes,
        ChangeStreams changes) {
    /** The components whose state the web console displays. */
    public record Watched(
            ClusterView cluster,
            DurableLog log,
            Findings findings,
            Diagnosis diagnosis,
            PushDispatcher dispatcher,
            PushMeter pushes) {
        WriteRefusals refusals() {
            return new WriteRefusals(
                    log.database().flatMap(DatabaseControl::refusal),
                    log.refusal().get(),
                    cluster.refusal(),
                    log.database().isPresent());
        }
    }

    /**
     * The parts of a node's status that are watched for changes. When one of these values changes,
     * open web consoles reload the cluster's status.
     */
    private record NodeState(
            NodeAddress address,
            PeerLiveness liveness,
            Optional<RaftRole> role,
            Optional<Long> term,
            Optional<NodeId> leader) {
        static NodeState of(ClusterView.Node node) {
            Optional<RaftStatus> status = node.status();
            return new NodeState(
                    node.address(),
                    node.liveness(),
                    status.map(RaftStatus::role),
                    status.map(RaftStatus::term),
                    status.flatMap(RaftStatus::leader));
        }
    }

    private record ClusterState(
            List<NodeState> nodes,
            List<String> refused,
            List<Diagnosis.Entry> findings,
            boolean lacksLeader,
            boolean lacksDatabase) {}

    /**
     * Creates the data sources of the web console. {@code link} is the connection to the other
     * nodes, or empty on a standalone node.
     */
    public static ConsoleSources of(
            NodeRuntime runtime,
            StateMachines state,
            AllowedNetworks allowed,
            Optional<PeerNetwork> network,
            Watched watched) {
        InstanceRecords here = state.naming();
        Function<NodeId, InstanceRecords> peers =
                network.map(nodes -> PeerInstanceRecords.open(runtime, nodes, here))
                        .orElse(_ -> here);
        ConfigStateMachine configs = state.configs();
        PushMeter meter = watched.pushes();
        NodeAddresses addresses = new NodeAddresses(runtime, watched.cluster());
        DataAge dataAge = new DataAge(runtime, watched::refusals);
        return new ConsoleSources(
                state.naming(),
                configs,
                watched,
                dataAge,
                new InstanceCheckService(
                        state.naming(), new SocketProber(runtime, allowed), allowed),
                access ->
                        new ServiceHistoryService(
                                access, watched.cluster(), addresses, here, peers),
                addresses,
                new PushHistory(
                        runtime,
                        () -> new PushHistory.Totals(meter.arrived(), meter.missing().sum())),
                new ChangeStreams(
                        runtime,
                        Map.of(
                                "services",
                                watched.dispatcher()::serviceChanges,
                                "configs",
                                configs::revision,
                                "requests",
                                state.of(ReviewState.SUBJECT)::view,
                                "cluster",
                                () -> state(watched, dataAge))));
    }

    /**
     * Starts the periodic measurements and checks. The caller must close the returned object when
     * the node stops.
     */
    public FindingWatch start(NodeRuntime runtime, NodeServices services) {
        pushes.start();
        nodeAddresses.start();
        dataAge.start();
        return new NamespaceNameCheck(
                        runtime,
                        configs::namespaces,
                        naming,
                        watched.dispatcher(),
                        List.of(services.configs().reads(), services.instances().reads()))
                .start(watched.findings());
    }

    /**
     * Creates the console endpoints that Nacos does not have. {@code tasks} runs work that may
     * block.
     */
    public Endpoints[] endpoints(
            NodeServices services,
            ClientDirectory clients,
            ConfigTransfers transfers,
            Executor tasks) {
        AccountServices accounts = services.accounts();
        ConfigListService lists =
                new ConfigListService(services.configs(), configs, accounts.access());
        ServiceHistoryService history = histories.apply(accounts.access());
        return new Endpoints[] {
            new OverviewEndpoints(
                    new ReadableCounts(naming, configs, accounts.access()),
                    dataAge,
                    watched.cluster(),
                    watched::refusals,
                    clients,
                    watched.diagnosis(),
                    changes,
                    accounts.accounts()),
            new ConsoleServiceEndpoints(services.catalog(), services.instances(), checks, history),
            new ServiceHistoryEndpoints(history, services.catalog()),
            new ConsoleConfigEndpoints(
                    services.configs(),
                    lists,
                    new ConfigVersionService(services.configs()),
                    clients,
                    transfers),
            new CompareEndpoint(
                    new ConfigCompareService(services.namespaces(), configs, accounts.access())),
            new TextSearchEndpoint(
                    new TextSearchService(services.namespaces(), configs, accounts.access())),
            new DependencyEndpoint(
                    new DependencyService(accounts.access(), clients, services.instances())),
            new ImportEndpoint(transfers, tasks),
            new ClientSearch(clients, services.instances())
        };
    }

    private static ClusterState state(Watched watched, DataAge dataAge) {
        ClusterView.Cluster cluster = watched.cluster().now();
        return new ClusterState(
                cluster.nodes().stream().map(NodeState::of).toList(),
                watched.refusals().changes(),
                watched.diagnosis().shownTo(_ -> true),
                dataAge.withoutLeader().isPresent(),
                dataAge.withoutDatabase().isPresent());
    }
}
