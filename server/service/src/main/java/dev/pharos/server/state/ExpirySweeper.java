package dev.pharos.server.state;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.UnconfirmedInstance;
import dev.pharos.core.naming.state.ExpiryCheck;
import dev.pharos.core.naming.state.NamingState;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.naming.ProviderConnections;
import dev.pharos.server.spi.naming.UnconfirmedInstances;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link ExpiryCheck}, and connects it to the clock, the connections and the other nodes.
 */
final class ExpirySweeper implements UnconfirmedInstances {
    private static final Logger LOG = LoggerFactory.getLogger(NamingStateMachine.class);

    /** The pause before an extra check, while a verdict is open. */
    private static final Duration HURRIED = Duration.ofMillis(160);

    /**
     * Extra checks run only while a check is quicker than this, so that they do not delay returning
     * clients.
     */
    private static final long QUICK_MILLIS = 100;

    private final NodeRuntime runtime;
    private final StateSettings settings;
    private final NamingState state;
    private final SingleWriterQueue queue;
    private final NamingReplica replica;
    private final EventRecorder recorder;
    private final LastPause pause;

    private long lastCheckMillis;

    private final AtomicBoolean isHurrying = new AtomicBoolean();
    private volatile boolean isStarted;

    private volatile List<UnconfirmedInstance> unconfirmed = List.of();

    ExpirySweeper(
            NodeRuntime runtime,
            StateSettings settings,
            NamingState state,
            SingleWriterQueue queue,
            NamingReplica replica,
            EventRecorder recorder) {
        this.runtime = runtime;
        this.settings = settings;
        this.state = state;
        this.queue = queue;
        this.replica = replica;
        this.recorder = recorder;
        this.pause = new LastPause(runtime);
    }

    /**
     * Starts the periodic check. All timeouts start now, because the node could not receive
     * heartbeats earlier.
     */
    void start() {
        long now = runtime.steadyMillis();
        var _ = queue.postVoid(() -> state.expiry().startListening(now));
        var _ = pause.take(now);
        isStarted = true;
        runtime.every(settings.sweepInterval(), queue.loop(), this::sweep);
    }

    @Override
    public List<UnconfirmedInstance> list() {
        return unconfirmed;
    }

    @Override
    public CompletionStage<List<UnconfirmedInstance>> remove(Optional<ServiceName> service) {
        long now = runtime.steadyMillis();
        return queue.post(() -> state.expiry().dismiss(service, now))
                .thenCompose(dismissed -> check(now).thenApply(_ -> dismissed));
    }

    /** Schedules an extra check if a verdict is open. Call this only from the queue's writer. */
    void hurryIfUndecided() {
        if (isStarted
                && lastCheckMillis < QUICK_MILLIS
                && state.expiry().isUndecided()
                && isHurrying.compareAndSet(false, true)) {
            runtime.after(
                    HURRIED,
                    queue.loop(),
                    () -> {
                        isHurrying.set(false);
                        long now = runtime.steadyMillis();
                        if (!pause.isResuming(now)) {
                            var _ = check(now);
                        }
                    });
        }
    }

    /**
     * Runs the periodic check. If this process has just been paused, restarts all timeouts instead,
     * because the node could not receive heartbeats.
     */
    private void sweep() {
        long now = runtime.steadyMillis();
        OptionalLong stoodStill = pause.take(now);
        if (stoodStill.isPresent()) {
            LOG.warn(
                    "this node was paused for {} ms and could not receive heartbeats, so it"
                            + " restarts all heartbeat timeouts",
                    stoodStill.getAsLong());
        }
        if (stoodStill.isPresent()
                || pause.isResuming(
                        now)) { // For a few seconds after a pause, the node may ignore heartbeats,
            // because they can be
            // old. Keep restarting the timeouts during that time, so that no live client expires.
            var _ = queue.postVoid(() -> state.expiry().startListening(now));
        } else {
            var _ = check(now).thenAccept(_ -> report(now));
        }
    }

    /** Runs the check, and repeats it until it has made all its changes. */
    private CompletionStage<Boolean> check(long nowMillis) {
        return queue.post(() -> checkOnce(nowMillis))
                .thenCompose(
                        isComplete ->
                                isComplete
                                        ? CompletableFuture.completedStage(true)
                                        : queue.onLoop(() -> check(nowMillis)));
    }

    private boolean checkOnce(long nowMillis) {
        long startMillis = runtime.steadyMillis();
        if (state.isSweepComplete()) {
            markSilentConnections(nowMillis);
            state.expiry().witnesses().acceptOwn(replica.witnesses(state.expiry().rollCall()));
        }
        replica.apply(new EphemeralCommand.Sweep(nowMillis));
        if (state.isSweepComplete()) {
            finishCheck();
        }
        lastCheckMillis = runtime.steadyMillis() - startMillis;
        return state.isSweepComplete();
    }

    private void markSilentConnections(long nowMillis) {
        Map<ClientId, Long> silentSince = new TreeMap<>();
        replica.connections()
                .map(ProviderConnections::findSilent)
                .orElse(Map.of())
                .forEach((client, time) -> silentSince.put(client, nowMillis - time.toMillis()));
        state.ephemeral().updateSilentConnections(silentSince, nowMillis);
    }

    private void finishCheck() {
        unconfirmed = state.expiry().unconfirmed();
        recorder.recordUnconfirmed(unconfirmed);

        List<ClientId> replaced = state.ephemeral().drainReplacedConnections();
        if (!replaced.isEmpty()) {
            replica.connections().ifPresent(open -> open.closeReplaced(replaced));
        }
        replica.callRoll(state.expiry().rollCall());
    }

    private void report(long nowMillis) {
        var _ = queue.postVoid(() -> replica.reportSilence(state.expiry().reports(nowMillis)));
    }

    /**
     * Returns whether this process has just resumed after a pause. A heartbeat that is read now may
     * have been sent long ago, by a client that has since stopped.
     */
    boolean isResuming() {
        return pause.isResuming(runtime.steadyMillis());
    }

    long maxDelayMillis() {
        return pause.maxDelayMillis(runtime.steadyMillis());
    }
}
