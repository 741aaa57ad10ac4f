package dev.pharos.server.bootstrap.node;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.review.ReviewState;
import dev.pharos.server.api.console.ChangeStreams;
import dev.pharos.server.api.console.ClientSearch;
import dev.pharos.server.api.console.CloneEndpoints;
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
import dev.pharos.server.api.endpoint.Operation;
import dev.pharos.server.api.naming.ServiceHistoryEndpoints;
import dev.pharos.server.api.naming.UnconfirmedEndpoints;
import dev.pharos.server.api.transfer.ConfigTransfers;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.process.OwnResources;
import dev.pharos.server.bootstrap.services.NodeServices;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.cluster.query.ClusterClients;
import dev.pharos.server.cluster.query.PeerInstanceRecords;
import dev.pharos.server.cluster.query.PeerListenPeriods;
import dev.pharos.server.cluster.query.PeerUnconfirmed;
import dev.pharos.server.diagnosis.ClusterDiagnosis;
import dev.pharos.server.healthcheck.SocketProber;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.LocalClients;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.NacosRulesCheck;
import dev.pharos.server.service.NamespaceNameCheck;
import dev.pharos.server.service.ReadableCounts;
import dev.pharos.server.service.account.LoginReportService;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.ConfigVersionService;
import dev.pharos.server.service.config.search.ConfigCompareService;
import dev.pharos.server.service.config.search.ConfigListService;
import dev.pharos.server.service.config.search.TextSearchService;
import dev.pharos.server.service.effect.EffectService;
import dev.pharos.server.service.effect.LostReceiversCheck;
import dev.pharos.server.service.naming.DependencyService;
import dev.pharos.server.service.naming.InstanceCheckService;
import dev.pharos.server.service.naming.NodeAddresses;
import dev.pharos.server.service.naming.ServiceHistoryService;
import dev.pharos.server.service.naming.UnconfirmedCheck;
import dev.pharos.server.service.naming.UnconfirmedService;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.client.ClientDirectory.NodeResources;
import dev.pharos.server.spi.client.ListenPeriod;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.MemberHealth;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.RaftRole;
import dev.pharos.server.spi.finding.Diagnosis;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.naming.InstanceRecords;
import dev.pharos.server.spi.naming.UnconfirmedInstances;
import dev.pharos.server.spi.naming.UnconfirmedRemoval;
import dev.pharos.server.spi.store.DatabaseControl;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Assembles the statistics, events and endpoints that the web console needs. */
final class WebConsole {
    /** The findings of all nodes. */
    final Diagnosis diagnosis;

    final DataAge dataAge;
    final ChangeStreams changes;
    final EffectService effects;
    private final NodeCore node;
    private final NodeAddresses addresses;
    private final ServiceHistoryService history;
    private final PushHistory pushes;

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

    WebConsole(NodeCore node) {
        this.node = node;
        NodeRuntime runtime = node.runtime();
        diagnosis =
                node.cluster()
                        .map(ClusterRuntime::diagnosis)
                        .orElseGet(() -> ClusterDiagnosis.of(node.findings()::now));
        InstanceRecords here = node.state().naming();
        UnconfirmedInstances unconfirmed = node.state().naming().unconfirmed();
        Function<NodeId, InstanceRecords> peers =
                node.cluster()
                        .map(
                                cluster ->
                                        PeerInstanceRecords.open(
                                                runtime, cluster.network(), here, unconfirmed))
                        .orElse(_ -> here);
        addresses = new NodeAddresses(runtime, node.view());
        history =
                new ServiceHistoryService(
                        node.services().accounts().access(), node.view(), addresses, here, peers);
        effects = effects(node);
        dataAge =
                new DataAge(
                        node.log().member().health().map(MemberHealth::freshness),
                        node.log().tables().map(DurableLog.Tables::freshness),
                        this::refusals);
        PushMeter meter = node.meters().push();
        pushes =
                new PushHistory(
                        runtime,
                        () -> new PushHistory.Totals(meter.arrived(), meter.missing().sum()));
        changes =
                new ChangeStreams(
                        runtime,
                        Map.of(
                                "services",
                                () ->
                                        List.of(
                                                node.dispatcher().serviceChanges(),
                                                unconfirmed.list()),
                                "configs",
                                node.state().configs()::revision,
                                "requests",
                                node.state().of(ReviewState.SUBJECT)::view,
                                "cluster",
                                this::clusterState));
    }

    private static EffectService effects(NodeCore node) {
        ConfigService configs = node.services().configs();
        Function<ListenPeriod.Filter, CompletionStage<ListenPeriod.Report>> here =
                filter ->
                        CompletableFuture.supplyAsync(
                                () -> configs.periods().report(filter), node.runtime().tasks());
        Optional<ListenPeriod.Peers> peers =
                node.cluster().map(cluster -> PeerListenPeriods.open(cluster.network(), here));
        return new EffectService(
                node.runtime(),
                configs,
                node.view()::now,
                (id, filter) ->
                        peers.isEmpty() || id.equals(node.view().now().self())
                                ? here.apply(filter)
                                : peers.get().ask(id, filter));
    }

    /** Starts the periodic measurements and checks. */
    void start() {
        pushes.start();
        addresses.start();
        var names =
                new NamespaceNameCheck(
                        node.runtime(),
                        node.state().configs()::namespaces,
                        node.state().naming(),
                        node.dispatcher(),
                        List.of(
                                node.services().configs().reads(),
                                node.services().instances().reads()));
        node.onClose(names.start(node.findings())::close);
        var rules =
                new NacosRulesCheck(
                        node.runtime(),
                        node.state().configs(),
                        node.state().naming(),
                        node.dispatcher());
        node.onClose(rules.start(node.findings())::close);
        var unconfirmed =
                new UnconfirmedCheck(
                        node.runtime(),
                        node.state().naming().unconfirmed(),
                        SettingKeys.UNCONFIRMED_MAX.name());
        node.onClose(unconfirmed.start(node.findings())::close);
        node.onClose(new LostReceiversCheck(effects, node.findings()).start()::close);
    }

    /** Creates the directory of all nodes' clients from the connections of this node. */
    ClientDirectory clientDirectory(ClientDirectory.Connections connections) {
        Supplier<List<NodeResources>> resources =
                () ->
                        List.of(
                                OwnResources.now(
                                        node.address(), node.components().ephemeralSnapshot()));
        var here = new LocalClients(node.dispatcher(), connections, resources, pushes::samples);
        return node.cluster().isEmpty()
                ? here
                : ClusterClients.open(here, node.cluster().get().network(), node.view());
    }

    /** Creates the console endpoints that Nacos does not have. */
    List<Operation> operations(
            ClientDirectory clients, ConfigTransfers transfers, LoginReportService reports) {
        NodeServices services = node.services();
        AccessControl access = services.accounts().access();
        NamingStateMachine naming = node.state().naming();
        ConfigStateMachine configs = node.state().configs();
        AllowedNetworks allowed = node.componentSettings().allowedNetworks();
        var checks =
                new InstanceCheckService(
                        naming, new SocketProber(node.runtime(), allowed), allowed);
        return Operation.of(
                "Web console",
                new OverviewEndpoints(
                        new ReadableCounts(naming, configs, access),
                        dataAge,
                        node.view(),
                        this::refusals,
                        clients,
                        diagnosis,
                        changes,
                        services.accounts().accounts(),
                        node.components().database()),
                new ConsoleServiceEndpoints(
                        services.catalog(),
                        services.instances(),
                        checks,
                        history,
                        unconfirmedService(),
                        this::unreachableLinks),
                new ServiceHistoryEndpoints(
                        history, services.catalog(), effects::at, reports::refusals),
                new UnconfirmedEndpoints(unconfirmedService()),
                new ConsoleConfigEndpoints(
                        services.configs(),
                        new ConfigListService(services.configs(), configs, access),
                        new ConfigVersionService(services.configs()),
                        clients,
                        node.servicesByAddress(),
                        transfers),
                new CompareEndpoint(
                        new ConfigCompareService(services.namespaces(), configs, access)),
                new TextSearchEndpoint(
                        new TextSearchService(services.namespaces(), configs, access)),
                new DependencyEndpoint(
                        new DependencyService(access, clients, services.instances())),
                new CloneEndpoints(transfers),
                new ImportEndpoint(transfers, node.runtime().tasks()),
                new ClientSearch(clients, services.instances()));
    }

    private UnconfirmedService unconfirmedService() {
        UnconfirmedInstances here = node.state().naming().unconfirmed();
        UnconfirmedRemoval.Peers peers =
                node.cluster()
                        .<UnconfirmedRemoval.Peers>map(
                                cluster -> new PeerUnconfirmed(cluster.network()))
                        .orElse(
                                (_, service) ->
                                        here.remove(service).thenApply(UnconfirmedRemoval::of));
        return new UnconfirmedService(
                node.runtime(), node.services().catalog().writer(), node.view(), here, peers);
    }

    private WriteRefusals refusals() {
        return new WriteRefusals(
                node.log().database().flatMap(DatabaseControl::refusal),
                node.log().refusal().get(),
                node.view().refusal(),
                node.log().database().isPresent());
    }

    private ClusterState clusterState() {
        return new ClusterState(
                node.view().now().nodes().stream().map(NodeState::of).toList(),
                refusals().changes(),
                diagnosis.shownTo(_ -> true),
                dataAge.withoutLeader().isPresent(),
                dataAge.withoutDatabase().isPresent());
    }

    private Set<String> unreachableLinks() {
        return diagnosis.shownTo(_ -> false).stream()
                .map(Diagnosis.Entry::finding)
                .filter(
                        one ->
                                one.kind() == FindingKind.LINK_UNREACHABLE
                                        || one.kind() == FindingKind.LINK_LOGIN_REFUSED)
                .map(one -> one.placeText().english())
                .collect(Collectors.toSet());
    }
}
