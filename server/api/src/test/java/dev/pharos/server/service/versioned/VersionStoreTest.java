package dev.pharos.server.service.versioned;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.command.Command;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.ConfigCommand.ChangeSet;
import dev.pharos.core.config.ConfigCommand.Remove;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.naming.NamingValidator;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.ai.AgentDocuments;
import dev.pharos.server.api.json.ai.McpDocuments;
import dev.pharos.server.api.json.ai.McpJson;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.InMemoryCommandLog;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.agent.AgentCard;
import dev.pharos.server.service.agent.AgentCard.Registration;
import dev.pharos.server.service.agent.AgentName;
import dev.pharos.server.service.agent.AgentService;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.Holds;
import dev.pharos.server.service.config.edit.ConfigEditor;
import dev.pharos.server.service.config.edit.ConfigLog;
import dev.pharos.server.service.config.edit.EditRules;
import dev.pharos.server.service.config.edit.WriteGuard;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.service.mcp.McpService;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingWriter;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.MemberLevels.Member;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.LevelGate;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes of MCP servers and agents that overlap, or that meet a node of the last release. */
final class VersionStoreTest {
    private static final long MEMORY = 1 << 24;
    private static final Caller CALLER = new Caller("127.0.0.1", "", "", "");

    private static final AgentName AGENT = new AgentName(Namespace.PUBLIC, "a");
    private static final McpService.Reference SERVER =
            McpService.Reference.named(Namespace.PUBLIC, "a");

    private final SystemRuntime runtime = new SystemRuntime((_, _) -> {});
    private final List<Member> members = new CopyOnWriteArrayList<>();

    /** The next removal waits for this, on its way to the log. */
    private final AtomicReference<@Nullable CompletableFuture<Void>> hold = new AtomicReference<>();

    private final StateMachines state;
    private final McpService servers;
    private final AgentService agents;

    VersionStoreTest() {
        var dispatcher = new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
        var naming = new NamingStateMachine(runtime, StateSettings.STANDARD, dispatcher);
        var configs =
                new ConfigStateMachine(
                        runtime, StateSettings.STANDARD, dispatcher, new InMemoryHistoryStore());
        state = new StateMachines(naming, configs, List.of());
        var gate = new LevelGate(() -> members, state);
        CommandLog log = new HoldingLog(gate.guard(new InMemoryCommandLog(runtime, state)), hold);
        var access = new AccessControl(() -> AccessView.EMPTY);
        var memory = new MemoryMonitor(new FindingRegistry(), () -> StateMemoryLimits.NONE);
        var validator = new ConfigValidator(10_000);
        var writer =
                new ConfigLog(
                        runtime,
                        log,
                        configs,
                        new ConfigLog.Limits("", MEMORY, MEMORY, MEMORY),
                        memory,
                        access,
                        WriteGuard.NONE);
        var store =
                new VersionStore(
                        runtime,
                        new ConfigService(
                                new ConfigEditor(
                                        runtime,
                                        writer,
                                        new EditRules(validator, configs, Layouts.NONE),
                                        gate),
                                dispatcher,
                                Holds.NONE));
        var names = new NamingValidator(1000);
        var namingWriter =
                new NamingWriter(
                        naming::submit,
                        log,
                        naming,
                        new NamingWriter.Limits("", MEMORY, new NamingWriter.Share("", 100)),
                        memory,
                        access);
        var endpoints =
                new VersionEndpoints(
                        new InstanceService(runtime, names, namingWriter, naming),
                        new ServiceCatalogService(names, namingWriter, naming));
        servers = new McpService(access, store, endpoints, new McpDocuments());
        agents = new AgentService(store, endpoints, new AgentDocuments());
    }

    @AfterEach
    void close() {
        runtime.close();
    }

    @ParameterizedTest
    @CsvSource({"mcp,1", "mcp,", "agent,1"})
    void keepsAVersionThatIsPublishedWhileTheLastOneIsRemoved(String kind, @Nullable String named) {
        release(kind, "1").join();
        CompletableFuture<Void> held = new CompletableFuture<>();
        hold.set(held);
        CompletableFuture<Void> removed = remove(kind, Optional.ofNullable(named));
        await().until(() -> hold.get() == null);

        release(kind, "2").join();
        held.complete(null);
        removed.join();

        assertThat(versions(kind)).containsExactly("2");
        assertThat(state.configs().configs(Namespace.PUBLIC)).hasSize(2);
    }

    @Test
    void leavesTheWayBackOpenWhenAnMcpServerIsPublished() {
        release("mcp", "1").join();
        assertThat(state.level()).hasValue(FeatureLevel.BASE.number());
    }

    @Test
    void letsAllInstancesOfAnAgentReleaseItAtOnce() {
        IntStream.range(0, 12)
                .mapToObj(i -> release("agent", Integer.toString(i % 3)))
                .toList()
                .forEach(CompletableFuture::join);
        assertThat(versions("agent")).containsExactlyInAnyOrder("0", "1", "2");
    }

    private CompletableFuture<?> release(String kind, String version) {
        JsonObject json = Json.parse("{\"name\":\"a\",\"version\":\"" + version + "\"}");
        var sent = new McpJson.Sent(json, Optional.empty(), Optional.empty(), Optional.empty());
        var card = new AgentCard("a", version, Registration.URL, json.json());
        CompletionStage<?> done =
                kind.equals("mcp")
                        ? servers.release(
                                CALLER,
                                Namespace.PUBLIC,
                                McpJson.publication(Namespace.PUBLIC, sent))
                        : agents.release(CALLER, Namespace.PUBLIC, card, true);
        return done.toCompletableFuture();
    }

    private CompletableFuture<Void> remove(String kind, Optional<String> version) {
        return (kind.equals("mcp")
                        ? servers.remove(CALLER, SERVER, version)
                        : agents.remove(CALLER, AGENT, version))
                .toCompletableFuture();
    }

    private List<String> versions(String kind) {
        return kind.equals("mcp")
                ? servers.detail(CALLER, SERVER, Optional.empty()).server().versions().numbers()
                : agents.agent(CALLER, AGENT).versions().numbers();
    }

    private record HoldingLog(
            CommandLog log, AtomicReference<@Nullable CompletableFuture<Void>> hold)
            implements CommandLog {
        @Override
        public <O extends Outcome> CompletionStage<O> append(
                Command<O> command, Deadline deadline) {
            Object sent = command;
            boolean removes =
                    sent instanceof Remove
                            || (sent instanceof ChangeSet set
                                    && set.steps().getFirst() instanceof Remove);
            CompletableFuture<Void> held = removes ? hold.getAndSet(null) : null;
            return held == null ? log.append(command) : held.thenCompose(_ -> log.append(command));
        }

        @Override
        public CompletionStage<Void> barrier(Deadline deadline) {
            return log.barrier();
        }

        @Override
        public void close() {
            log.close();
        }
    }
}
