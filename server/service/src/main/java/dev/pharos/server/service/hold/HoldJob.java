package dev.pharos.server.service.hold;

import dev.pharos.core.hold.Hold;
import dev.pharos.core.hold.HoldCommand;
import dev.pharos.core.hold.HoldOwners;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.state.ConfigStateMachine;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records this node's holds in the Raft log, notifies the listeners of holds that have ended, and
 * reports the finding. The leader also removes ended holds from the Raft log.
 */
public final class HoldJob implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HoldJob.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(3);
    private static final int NAMED_MAX = 10;

    private final NodeRuntime runtime;
    private final HeldConfigs held;
    private final Dependencies node;
    private final RepeatingTimer timer = new RepeatingTimer();
    private final AtomicBoolean isAppending = new AtomicBoolean();

    /** The configurations whose listeners must be notified when the hold ends. */
    private final Set<ConfigKey> silenced = ConcurrentHashMap.newKeySet();

    /**
     * The parts of the node that the job needs.
     *
     * @param log the Raft log
     * @param setting the key of the setting for the time of holds. It is the place of the finding
     *     on all nodes, so that a cluster shows only one finding.
     */
    public record Dependencies(
            CommandLog log,
            ConfigStateMachine configs,
            PushDispatcher dispatcher,
            BooleanSupplier isLeading,
            Findings findings,
            String setting) {}

    public HoldJob(NodeRuntime runtime, HeldConfigs held, Dependencies node) {
        this.runtime = runtime;
        this.held = held;
        this.node = node;
    }

    /** Starts the job. Call this before the node takes clients. */
    public void start() {
        node.configs().setReplacedListener(held.store()::onReplaced);
        node.dispatcher()
                .setHeldListeners(
                        (key, channel) ->
                                held.isInForce(key)
                                        && held.isHeld(key, channel.md5(key))
                                        && !held.store()
                                                .mayHaveNewGray(key, channel.subscriber().ip()));
        held.setBeginListener(
                key -> {
                    silenced.add(key);
                    record();
                });
        timer.start(runtime, INTERVAL, runtime.tasks(), this::isDue, this::run);
    }

    private boolean isDue() {
        return !silenced.isEmpty()
                || !held.recorded().holds().isEmpty()
                || !held.unrecorded().isEmpty()
                || !held.unrecordedOwners().isEmpty();
    }

    private void run() {
        List<Hold> inForce = held.inForce();
        inForce.forEach(hold -> silenced.add(hold.key()));
        report(inForce);
        notifyEnded();
        held.unrecorded().stream().filter(this::hasEnded).forEach(held::forget);
        held.unrecordedOwners().stream()
                .filter(owners -> !held.isInForce(owners.key()))
                .forEach(held::forgetOwners);

        record();
        if (node.isLeading().getAsBoolean()) {
            removeEnded();
        }
    }

    private void record() {
        if (!held.unrecorded().isEmpty() && isAppending.compareAndSet(false, true)) {
            List<Hold> fresh = held.unrecorded().stream().limit(HoldService.BATCH_MAX).toList();
            append(new HoldCommand.Add(fresh), () -> fresh.forEach(held::forget));
        } else if (!held.unrecordedOwners().isEmpty() && isAppending.compareAndSet(false, true)) {
            recordOwners();
        }
    }

    private void recordOwners() {
        List<HoldOwners> fresh =
                held.unrecordedOwners().stream()
                        .filter(owners -> held.recorded().isOpen(owners.key()))
                        .limit(HoldService.BATCH_MAX)
                        .toList();
        if (fresh.isEmpty()) {
            isAppending.set(false);
        } else {
            append(new HoldCommand.AddOwners(fresh), () -> fresh.forEach(held::forgetOwners));
        }
    }

    private void removeEnded() {
        List<ConfigKey> ended =
                held.recorded().holds().values().stream()
                        .filter(this::hasEnded)
                        .map(Hold::key)
                        .limit(HoldService.BATCH_MAX)
                        .toList();
        if (!ended.isEmpty() && isAppending.compareAndSet(false, true)) {
            append(new HoldCommand.Remove(ended), () -> {});
        }
    }

    /**
     * A released hold stays while the store is young, so that a client that was away cannot begin
     * it again.
     */
    private boolean hasEnded(Hold hold) {
        return hold.isReleased() ? !held.store().isYoung() : !held.isInForce(hold.key());
    }

    private void notifyEnded() {
        List<ConfigKey> ended =
                silenced.stream().filter(key -> !held.isInForce(key)).sorted().toList();
        if (!ended.isEmpty()) {
            LOG.info("holds ended count={} configs={}", ended.size(), ConfigKey.brief(ended));
            ended.forEach(silenced::remove);
            ended.forEach(node.dispatcher()::changed);
        }
    }

    /**
     * Appends a command, and then records the holds that have begun meanwhile. If the command
     * fails, the next run repeats it.
     */
    private void append(HoldCommand command, Runnable onDone) {
        var _ =
                node.log()
                        .append(command, Deadline.CLIENT)
                        .thenRun(onDone)
                        .whenComplete((_, _) -> isAppending.set(false))
                        .thenRunAsync(this::record, runtime.tasks());
    }

    private void report(List<Hold> holds) {
        if (holds.isEmpty()) {
            node.findings().withdraw(FindingKind.CONFIGS_HELD, node.setting());
        } else {
            node.findings().report(finding(holds));
        }
    }

    private Findings.Finding finding(List<Hold> holds) {
        List<ConfigKey> named = holds.stream().limit(NAMED_MAX).map(Hold::key).toList();
        Phrase names =
                named.size() == holds.size()
                        ? Phrase.list(named)
                        : new Phrase("{named} and {others} more")
                                .with("named", Phrase.list(named))
                                .with("others", holds.size() - named.size());
        Phrase limit =
                held.hasOverflowed()
                        ? new Phrase(
                                ". The limits of holds were reached, so further"
                                        + " configurations or applications are not protected")
                        : Phrase.EMPTY;
        return describe(holds.size(), names.plus(limit))
                .naming(
                        named.stream().map(Resource::of).toList(),
                        describe(holds.size(), Findings.HIDDEN.plus(limit)));
    }

    private Findings.Finding describe(int count, Phrase configs) {
        return FindingKind.CONFIGS_HELD
                .at(node.setting())
                .with("count", count)
                .with("time", held.store().end().truncatedTo(ChronoUnit.SECONDS))
                .with("configs", configs);
    }

    /**
     * Records the newest holds, so that they survive a restart. Blocks for a few seconds at most.
     */
    @Override
    public void close() {
        timer.close();
        List<Hold> holds = held.unrecorded().stream().limit(HoldService.BATCH_MAX).toList();
        List<HoldOwners> owners =
                held.unrecordedOwners().stream().limit(HoldService.BATCH_MAX).toList();
        try {
            if (!holds.isEmpty()) {
                appendAndWait(new HoldCommand.Add(holds));
            }
            if (!owners.isEmpty()) {
                appendAndWait(new HoldCommand.AddOwners(owners));
            }
        } catch (CompletionException e) {
            LOG.warn("cannot record the newest holds before the stop: {}", e.getMessage());
        }
    }

    private void appendAndWait(HoldCommand command) {
        node.log()
                .append(command, Deadline.CLIENT)
                .toCompletableFuture()
                .orTimeout(CLOSE_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
