package dev.pharos.server.bootstrap.services;

import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.config.ContentMapping;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.NamingValidator;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.service.config.CapacityService;
import dev.pharos.server.service.config.ConfigEditor;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.ConfigWriter;
import dev.pharos.server.service.config.EditRules;
import dev.pharos.server.service.config.NamespaceService;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingSettingsService;
import dev.pharos.server.service.naming.NamingWriter;
import dev.pharos.server.service.naming.PatternSubscriptionService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.service.naming.SubscriptionService;
import dev.pharos.server.service.review.NamespaceGuard;
import dev.pharos.server.service.versioned.VersionEndpoints;
import dev.pharos.server.service.versioned.VersionStore;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.RaftControl;
import dev.pharos.server.spi.log.BackupSource;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.naming.EphemeralCommandLog;
import dev.pharos.server.spi.store.DatabaseControl;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.LevelGate;
import dev.pharos.server.state.StateMachines;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The services that all client APIs share. */
public record NodeServices(
        InstanceService instances,
        ServiceCatalogService catalog,
        SubscriptionService subscriptions,
        NamingSettingsService settings,
        ConfigService configs,
        VersionStore versions,
        PatternSubscriptionService<ServiceName> servicePatterns,
        PatternSubscriptionService<ConfigKey> configPatterns,
        CapacityService capacities,
        NamespaceService namespaces,
        AccountServices accounts,
        ReviewServices reviews,
        MemoryMonitor memory,
        BackupSource backups,
        RaftControl raft,
        Optional<DatabaseControl> database,
        Supplier<CompletionStage<Void>> barrier,
        Supplier<CompletionStage<Void>> configBarrier,
        Supplier<Optional<Fault>> refusal,
        Supplier<Optional<Fault>> servicesRefusal,
        Supplier<Optional<Fault>> staleReason) {

    public static NodeServices of(
            NodeRuntime runtime,
            ComponentSettings components,
            Logs logs,
            StateMachines stateMachines,
            PushDispatcher dispatcher,
            MemoryMonitor memory,
            LevelGate gate) {
        CommandLog durable = logs.durable().services();
        CommandLog configs = logs.durable().configs();
        AccountServices accounts =
                AccountServices.of(
                        runtime, durable, stateMachines, gate, components.auth().tokens());
        ConfigStateMachine configStateMachine = stateMachines.configs();
        NamingValidator validator = components.namingValidator();
        ConfigValidator configValidator = components.configValidator();
        NamespaceGuard guard =
                ReviewServices.guard(
                        runtime, logs.durable(), stateMachines, accounts, logs.decryption());
        ConfigWriter configWriter =
                new ConfigWriter(
                        runtime,
                        configs,
                        configStateMachine,
                        components.configMemory(),
                        memory,
                        accounts.access(),
                        guard);
        ConfigService configService =
                new ConfigService(
                        new ConfigEditor(
                                runtime,
                                configWriter,
                                new EditRules(configValidator, configStateMachine),
                                gate),
                        dispatcher);
        NamespaceService namespaces =
                new NamespaceService(
                        runtime, configWriter, configStateMachine, stateMachines.naming());
        NamingWriter writer =
                new NamingWriter(
                        logs.ephemeral(),
                        durable,
                        stateMachines.naming(),
                        components.namingMemory(),
                        memory,
                        accounts.access());
        writer.setGuard(
                (caller, service) -> {
                    if (VersionEndpoints.areIn(service)) {
                        guard.admitEndpoints(caller, service);
                    }
                });
        InstanceService instances =
                new InstanceService(runtime, validator, writer, stateMachines.naming());
        memory.addSubscriptions(dispatcher, components.push().memory());
        return new NodeServices(
                instances,
                new ServiceCatalogService(validator, writer, stateMachines.naming()),
                new SubscriptionService(validator, instances, dispatcher),
                new NamingSettingsService(writer, stateMachines.naming()),
                configService,
                new VersionStore(runtime, configService),
                PatternSubscriptionService.ofServices(
                        accounts.access(),
                        dispatcher,
                        stateMachines.naming(),
                        components.servicePatterns()),
                PatternSubscriptionService.ofConfigs(
                        accounts.access(),
                        dispatcher,
                        configStateMachine,
                        components.configPatterns()),
                new CapacityService(runtime, configValidator, configWriter, configStateMachine),
                namespaces,
                accounts,
                ReviewServices.of(
                        guard, configService, namespaces, logs.durable().database().isPresent()),
                memory,
                logs.durable().backups(),
                logs.durable().raft(),
                logs.durable().database(),
                durable::barrier,
                configs::barrier,
                logs.durable().refusal(),
                logs.durable().servicesRefusal(),
                stateMachines::staleReason);
    }

    /**
     * The logs for ephemeral and durable commands, and the function that decrypts stored contents.
     */
    public record Logs(
            EphemeralCommandLog ephemeral, DurableLog durable, ContentMapping decryption) {}
}
