package dev.pharos.server.service.config.edit;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigCommand.CancelPublication;
import dev.pharos.core.config.ConfigCommand.ChangeSet;
import dev.pharos.core.config.ConfigCommand.CreateNamespace;
import dev.pharos.core.config.ConfigCommand.LimitCapacity;
import dev.pharos.core.config.ConfigCommand.Publish;
import dev.pharos.core.config.ConfigCommand.PurgeHistory;
import dev.pharos.core.config.ConfigCommand.Remove;
import dev.pharos.core.config.ConfigCommand.RemoveGray;
import dev.pharos.core.config.ConfigCommand.RemoveNamespace;
import dev.pharos.core.config.ConfigCommand.TrimHistory;
import dev.pharos.core.config.ConfigCommand.UpdateNamespace;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.CommandWriter;
import dev.pharos.server.service.DecisionLog;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.service.memory.MemoryGauge;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Appends changes of configurations and namespaces to the replicated log, after checking that there
 * is enough memory for them. A full configuration history never blocks a change, because the oldest
 * history rows are removed to make room.
 *
 * <p>Errors fail the returned stage with a {@code FaultException}. The class is thread-safe and
 * never blocks.
 */
public final class ConfigLog {
    /**
     * Trimming a full history frees an extra 1/16 of its size limit, so that it need not be trimmed
     * after every change.
     */
    private static final int TRIM_SLACK = 16;

    /**
     * Skills and prompts cannot grow above this usage, so that they leave room for ordinary
     * configurations.
     */
    private static final int ASSETS_MAX_PERCENT = 75;

    private static final int SMALL_GROWTH_BYTES = 1 << 10;

    private final NodeRuntime runtime;
    private final CommandLog log;
    private final ConfigStateMachine stateMachine;
    private final Limits limits;
    private final MemoryMonitor memory;
    private final MemoryGauge gauge;
    private final CommandWriter commands;
    private final WriteGuard guard;
    private final AtomicBoolean trimming = new AtomicBoolean();

    /**
     * The memory limits, in bytes.
     *
     * @param key the name of the setting that defines {@code configs}
     * @param configs the limit for configurations
     * @param historyRows the limit for history rows without their contents
     * @param historyContents the limit for the contents of history rows, in memory or on disk
     */
    public record Limits(String key, long configs, long historyRows, long historyContents) {}

    public ConfigLog(
            NodeRuntime runtime,
            CommandLog log,
            ConfigStateMachine stateMachine,
            Limits limits,
            MemoryMonitor memory,
            AccessControl access,
            WriteGuard guard) {
        this.guard = guard;
        this.commands = new CommandWriter(log, access, new DecisionLog("config"));
        this.runtime = runtime;
        this.log = log;
        this.stateMachine = stateMachine;
        this.limits = limits;
        this.memory = memory;
        var kind = new MemoryGauge.Kind("config", new Phrase("configurations"), limits.key());
        LongSupplier limit = () -> Math.min(limits.configs(), memory.clusterLimits().configs());
        this.gauge = memory.addGauge(kind, stateMachine::bytes, limit);
    }

    public AccessControl access() {
        return commands.access();
    }

    public WriteGuard guard() {
        return guard;
    }

    /**
     * Logs that the write protection or the syntax check of a namespace has refused a change.
     * Returns {@code refused}.
     */
    FaultException logRefused(Caller caller, ConfigKey key, FaultException refused) {
        commands.decisions().logFailure(caller, () -> "change config=" + key, refused);
        return refused;
    }

    /**
     * Appends a caller's command like {@link #append(ConfigCommand)}. It also checks the caller's
     * rights, and writes the log line and the audit entry.
     */
    public CompletionStage<Void> append(Caller caller, ConfigCommand command) {
        return commands.append(caller, command, () -> append(command, caller.deadline()));
    }

    /**
     * Appends a command. Fails with {@code Unavailable} if there is not enough memory. It also
     * fails if the replicated log or the state machine refuses the command.
     */
    public CompletionStage<Void> append(ConfigCommand command) {
        return append(command, Deadline.CLIENT);
    }

    private CompletionStage<Void> append(ConfigCommand command, Deadline deadline) {
        LongSupplier replaced = () -> replacedBytes(command);
        Supplier<CompletionStage<Void>> appending =
                () ->
                        OutcomeStages.of(log.append(command, deadline))
                                .whenComplete((_, _) -> trim());
        return growsAssets(command)
                ? gauge.admit(
                        command.bytes(),
                        replaced,
                        () -> gauge.limit() / 100 * ASSETS_MAX_PERCENT,
                        this::noRoomForAssets,
                        appending)
                : gauge.admit(command.bytes(), replaced, appending);
    }

    /**
     * Ignores a small growth of an index or a state, so that a version can still be taken offline.
     */
    private boolean growsAssets(ConfigCommand command) {
        if (command instanceof ChangeSet set) {
            return set.steps().stream().anyMatch(this::growsAssets);
        }
        return command instanceof Publish publish
                && Layouts.isInBundle(publish.key())
                && (Layouts.isFile(publish.key())
                        || publish.bytes() - replacedBytes(publish) > SMALL_GROWTH_BYTES);
    }

    /** The fault is not {@code Unavailable}, which would stop the rest of an import. */
    private Fault noRoomForAssets(long more) {
        return new Fault.FailedPrecondition(
                new Phrase("memory"),
                limits.key(),
                new Phrase(
                                "cannot store another {more} of skills and prompts."
                                        + " {used} of {limit} are in use, and the last"
                                        + " {percent} % are reserved for other configurations."
                                        + " Delete old versions, or give the node a larger heap")
                        .with("more", MemoryGauge.format(more))
                        .with("used", MemoryGauge.format(gauge.used()))
                        .with("limit", MemoryGauge.format(gauge.limit()))
                        .with("percent", 100 - ASSETS_MAX_PERCENT));
    }

    /** Logs that a requested command is postponed, with the reason. */
    public void logPostponed(Caller caller, ConfigCommand command, String reason) {
        commands.decisions()
                .logPostponed(caller, command.declaration().line().get().toString(), reason);
    }

    /**
     * Completes when this node has applied all commands that were committed before the call. The
     * stage fails if this node cannot catch up.
     */
    public CompletionStage<Void> barrier(Deadline deadline) {
        return log.barrier(deadline);
    }

    /**
     * Returns the part of a command's size, in bytes, that replaces existing data and so needs no
     * additional memory.
     */
    private long replacedBytes(ConfigCommand command) {
        return switch (command) {
            case Publish publish ->
                    stateMachine
                            .view(publish.key())
                            .map(view -> replacedBytes(publish, view))
                            .orElse(0L);
            case ChangeSet set -> set.steps().stream().mapToLong(this::replacedBytes).sum();
            // A namespace's name and description are short, so assume that updating them needs no
            // additional memory.
            case UpdateNamespace update -> isKnown(update.namespace()) ? update.bytes() : 0;
            case CreateNamespace _,
                    CancelPublication _,
                    ConfigCommand.ReplaceContents _,
                    LimitCapacity _,
                    Remove _,
                    RemoveGray _,
                    PurgeHistory _,
                    TrimHistory _,
                    RemoveNamespace _ ->
                    0;
        };
    }

    private boolean isKnown(Namespace namespace) {
        return stateMachine.namespaces().stream()
                .anyMatch(one -> one.namespace().equals(namespace));
    }

    /**
     * Returns how many bytes of a publish command need no additional memory, because they replace
     * the stored version. This is an estimate that ignores the author name.
     */
    private static long replacedBytes(Publish publish, ConfigView view) {
        Optional<Long> growth =
                publish.gray().isPresent()
                        ? view.gray(publish.gray().get().name())
                                .map(known -> growth(publish, known))
                        : view.formal().map(known -> growth(publish, known));
        return growth.map(more -> publish.bytes() - more).orElse(0L);
    }

    private static long growth(Publish publish, Configuration known) {
        ConfigMetadata now = publish.metadata().mergedOver(known.metadata());
        return publish.content().bytes()
                + now.bytes()
                - known.content().bytes()
                - known.metadata().bytes();
    }

    private static long growth(Publish publish, GrayRelease known) {
        return publish.content().bytes()
                + publish.gray().map(GrayRelease.Rule::bytes).orElse(0L)
                + MemorySize.of(publish.metadata().app().orElse(known.app()))
                - known.content().bytes()
                - known.rule().bytes()
                - MemorySize.of(known.app());
    }

    private void trim() {
        boolean tooMuch =
                stateMachine.historyBytes() > historyRows()
                        || stateMachine.historySize() > limits.historyContents();
        if (tooMuch && trimming.compareAndSet(false, true)) {
            TrimHistory trim =
                    new TrimHistory(
                            trimTarget(historyRows()),
                            trimTarget(limits.historyContents()),
                            runtime.millis());
            var _ = log.append(trim).whenComplete((_, _) -> trimming.set(false));
        }
    }

    private long historyRows() {
        return Math.min(limits.historyRows(), memory.clusterLimits().history());
    }

    private static long trimTarget(long limit) {
        return limit - limit / TRIM_SLACK;
    }
}
