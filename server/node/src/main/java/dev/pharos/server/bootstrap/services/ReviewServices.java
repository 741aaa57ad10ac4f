package dev.pharos.server.bootstrap.services;

import dev.pharos.core.config.ContentMapping;
import dev.pharos.core.review.ReviewState;
import dev.pharos.core.sync.SyncState;
import dev.pharos.server.api.config.ConfigBodies;
import dev.pharos.server.api.endpoint.Operation;
import dev.pharos.server.api.review.DeliveryEndpoints;
import dev.pharos.server.api.review.GrayEndpoints;
import dev.pharos.server.api.review.ProtectionEndpoints;
import dev.pharos.server.api.review.RequestEndpoints;
import dev.pharos.server.api.review.RollbackEndpoints;
import dev.pharos.server.api.review.SyncEndpoints;
import dev.pharos.server.api.transfer.ConfigTransfers;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.service.CommandWriter;
import dev.pharos.server.service.DecisionLog;
import dev.pharos.server.service.ServicesByAddress;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.PastStates;
import dev.pharos.server.service.config.edit.ApprovedChanges;
import dev.pharos.server.service.config.namespace.NamespaceService;
import dev.pharos.server.service.effect.DeliveryService;
import dev.pharos.server.service.effect.EffectService;
import dev.pharos.server.service.review.ChangePlanner;
import dev.pharos.server.service.review.GrayService;
import dev.pharos.server.service.review.LeftoverGrays;
import dev.pharos.server.service.review.NamespaceGuard;
import dev.pharos.server.service.review.ProtectionService;
import dev.pharos.server.service.review.RequestGray;
import dev.pharos.server.service.review.RequestPublisher;
import dev.pharos.server.service.review.RequestService;
import dev.pharos.server.service.review.ReviewLog;
import dev.pharos.server.service.review.SafeguardCopy;
import dev.pharos.server.service.rollback.RollbackPlanner;
import dev.pharos.server.service.sync.SyncService;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.store.DatabaseControl;
import dev.pharos.server.state.StateMachines;
import java.util.List;

/**
 * The application services for change requests, protected namespaces, syntax checks and gray
 * releases.
 */
public record ReviewServices(
        RequestService requests,
        ProtectionService protections,
        GrayService grays,
        RollbackPlanner rollbacks,
        SyncService syncs) {

    /**
     * The operator is warned only after this many checks in a row have found a problem. A single
     * check could see a temporary state in the middle of an operation.
     */
    private static final int LASTING_CHECKS = 2;

    static NamespaceGuard guard(
            NodeRuntime runtime,
            DurableLog log,
            StateMachines stateMachines,
            AccountServices accounts,
            ContentMapping decryption) {
        CommandWriter commands =
                new CommandWriter(log.services(), accounts.access(), new DecisionLog("config"));
        ReviewLog reviews =
                new ReviewLog(runtime, commands, stateMachines.of(ReviewState.SUBJECT), decryption);
        return new NamespaceGuard(
                reviews,
                new SafeguardCopy(reviews, log.database().map(DatabaseControl::safeguards)),
                () ->
                        log.member().status().get().flatMap(RaftStatus::leader).isPresent()
                                && log.member().refusal().get().isEmpty());
    }

    static ReviewServices of(
            NamespaceGuard guard,
            ConfigService configs,
            NamespaceService namespaces,
            PastStates past,
            StateMachines stateMachines,
            boolean hasDatabase) {
        ReviewLog log = guard.log();
        ApprovedChanges approved = new ApprovedChanges(configs.editor());
        ChangePlanner planner = new ChangePlanner(configs, configs.editor().rules());
        RequestPublisher publisher = new RequestPublisher(log, planner, approved);
        RequestGray gray = new RequestGray(log, approved);
        return new ReviewServices(
                new RequestService(log, guard, planner, approved, publisher, gray, namespaces),
                new ProtectionService(log, guard, namespaces, hasDatabase),
                new GrayService(configs, approved, guard),
                new RollbackPlanner(past, planner, approved),
                new SyncService(
                        log.commands(),
                        stateMachines.of(SyncState.SUBJECT),
                        guard,
                        configs.editor().rules()));
    }

    /**
     * Starts two periodic checks.
     *
     * <ul>
     *   <li>One copies the protection and syntax check settings of namespaces to the database, and
     *       warns if such settings were lost.
     *   <li>One warns about leftover gray releases, whose configuration was removed or whose change
     *       request was closed.
     * </ul>
     */
    public List<FindingWatch> watch(NodeRuntime runtime, Findings findings) {
        requests.guard().copy().awaitFirstRead();
        LeftoverGrays leftovers =
                new LeftoverGrays(grays.configs().editor().rules().stateMachine(), requests.gray());
        return List.of(
                FindingWatch.start(
                        runtime, findings, LASTING_CHECKS, requests.guard().copy()::check),
                FindingWatch.start(runtime, findings, LASTING_CHECKS, leftovers::check));
    }

    public List<Operation> operations(
            EffectService effects,
            ClientDirectory clients,
            ServicesByAddress services,
            ConfigTransfers transfers,
            ConfigBodies bodies) {
        return Operation.of(
                "Changing safely",
                new RequestEndpoints(requests, transfers, bodies),
                new RollbackEndpoints(rollbacks, bodies),
                new ProtectionEndpoints(protections),
                new GrayEndpoints(grays),
                new SyncEndpoints(syncs),
                new DeliveryEndpoints(
                        new DeliveryService(effects.configs(), clients, effects, services),
                        requests));
    }
}
