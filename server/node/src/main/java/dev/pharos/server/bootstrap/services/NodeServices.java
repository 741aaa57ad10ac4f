package dev.pharos.server.bootstrap.services;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.config.ContentMapping;
import dev.pharos.core.hold.HoldState;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.NamingValidator;
import dev.pharos.server.api.json.ai.AgentDocuments;
import dev.pharos.server.api.json.ai.AssetDocuments;
import dev.pharos.server.api.json.ai.JsonLayouts;
import dev.pharos.server.api.json.ai.McpDocuments;
import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.SlowSubscribers;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.CommandWriter;
import dev.pharos.server.service.DecisionLog;
import dev.pharos.server.service.agent.AgentService;
import dev.pharos.server.service.asset.AssetService;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.InternalConfigCheck;
import dev.pharos.server.service.config.OversizeConfigs;
import dev.pharos.server.service.config.PastStates;
import dev.pharos.server.service.config.edit.ConfigEditor;
import dev.pharos.server.service.config.edit.ConfigLog;
import dev.pharos.server.service.config.edit.EditRules;
import dev.pharos.server.service.config.namespace.CapacityService;
import dev.pharos.server.service.config.namespace.NamespaceService;
import dev.pharos.server.service.hold.HeldConfigs;
import dev.pharos.server.service.hold.HoldEndingLog;
import dev.pharos.server.service.hold.HoldService;
import dev.pharos.server.service.hold.StoreKnowledge;
import dev.pharos.server.service.mcp.McpService;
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
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.naming.EphemeralCommandLog;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.LevelGate;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import java.util.Optional;

/** The application services that all client APIs share. */
public record NodeServices(
        InstanceService instances,
        ServiceCatalogService catalog,
        SubscriptionService subscriptions,
        NamingSettingsService settings,
        ConfigService configs,
        HoldService holds,
        VersionStore versions,
        PatternSubscriptionService<ServiceName> servicePatterns,
        PatternSubscriptionService<ConfigKey> configPatterns,
        CapacityService capacities,
        NamespaceService namespaces,
        AccountServices accounts,
        ReviewServices reviews,
        MemoryMonitor memory) {

    public static NodeServices of(
            NodeRuntime runtime,
            ComponentSettings components,
            Logs logs,
            PushDispatcher dispatcher,
            MemoryMonitor memory,
            LevelGate gate,
            PasswordHasher hasher) {
        StateMachines stateMachines = gate.state();
        DurableLog log = logs.durable();
        CommandLog durable = log.services();

        AccountServices accounts =
                AccountServices.of(
                        runtime,
                        durable,
                        stateMachines,
                        components.auth().tokens(),
                        hasher,
                        components.retention().history());
        AccessControl access = accounts.access();
        NamingStateMachine naming = stateMachines.naming();
        ConfigStateMachine configState = stateMachines.configs();
        NamingValidator validator = components.namingValidator();
        ConfigValidator configValidator = components.configValidator();
        NamespaceGuard guard =
                ReviewServices.guard(runtime, log, stateMachines, accounts, logs.decryption());
        var held =
                new HeldConfigs(
                        new StoreKnowledge(runtime, configState, components.holdTime()),
                        stateMachines.of(HoldState.SUBJECT),
                        configValidator);
        ConfigLog configLog =
                new ConfigLog(
                        runtime,
                        new HoldEndingLog(log.configs(), held, access.audit()),
                        configState,
                        components.configMemory(),
                        memory,
                        access,
                        guard);
        memory.addCheck(
                new OversizeConfigs(configValidator, configState, memory.findings())::check);
        EditRules rules = new EditRules(configValidator, configState, JsonLayouts.ALL);
        memory.addCheck(new InternalConfigCheck(rules.internal(), memory.findings())::check);
        ConfigEditor editor = new ConfigEditor(runtime, configLog, rules, gate);
        ConfigService configService = new ConfigService(editor, dispatcher, held);
        NamespaceService namespaces = new NamespaceService(runtime, configLog, configState, naming);
        NamingWriter writer =
                new NamingWriter(
                        logs.ephemeral(),
                        durable,
                        naming,
                        components.namingMemory(),
                        memory,
                        access);
        writer.logConditionsIf(() -> gate.refusal(FeatureLevel.SERVICE_CONDITIONS).isEmpty());
        writer.setGuard(
                (caller, service) -> {
                    if (VersionEndpoints.areIn(service)) {
                        guard.admitEndpoints(caller, service);
                    }
                });
        InstanceService instances = new InstanceService(runtime, validator, writer, naming);
        memory.addCheck(new SlowSubscribers(dispatcher, memory.findings())::check);
        memory.addSubscriptions(dispatcher, components.push().memory());
        return new NodeServices(
                instances,
                new ServiceCatalogService(validator, writer, naming),
                new SubscriptionService(validator, instances, dispatcher),
                new NamingSettingsService(writer, naming),
                configService,
                new HoldService(
                        held, new CommandWriter(durable, access, new DecisionLog("config"))),
                new VersionStore(runtime, configService),
                PatternSubscriptionService.ofServices(
                        access, dispatcher, naming, components.servicePatterns()),
                PatternSubscriptionService.ofConfigs(
                        access, dispatcher, configState, components.configPatterns()),
                new CapacityService(runtime, configValidator, configLog, configState),
                namespaces,
                accounts,
                ReviewServices.of(
                        guard,
                        configService,
                        namespaces,
                        new PastStates(
                                configService.history(),
                                components.retention().history(),
                                components.retention().versions(),
                                () -> began(held.store()),
                                held.store()::joinedMillis),
                        stateMachines,
                        log.database().isPresent()),
                memory);
    }

    /** Returns the time at which the store began with empty or restored data. */
    private static Optional<Long> began(StoreKnowledge store) {
        return Optional.of(store.beganMillis())
                .filter(
                        millis ->
                                millis != StoreKnowledge.ESTABLISHED
                                        && millis != StoreKnowledge.INTACT);
    }

    public McpService mcpServers() {
        return new McpService(
                accounts.access(),
                versions,
                new VersionEndpoints(instances, catalog),
                new McpDocuments());
    }

    public AssetService assets() {
        return new AssetService(versions, new AssetDocuments());
    }

    public AgentService agents() {
        return new AgentService(
                versions, new VersionEndpoints(instances, catalog), new AgentDocuments());
    }

    /**
     * The command logs for ephemeral and for durable data, and the function that decrypts the
     * stored contents of configurations.
     */
    public record Logs(
            EphemeralCommandLog ephemeral, DurableLog durable, ContentMapping decryption) {}
}
