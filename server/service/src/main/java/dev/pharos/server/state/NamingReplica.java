package dev.pharos.server.state;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.contact.Loss;
import dev.pharos.core.contact.RollCall;
import dev.pharos.core.contact.Witness;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.SilentClient;
import dev.pharos.core.naming.state.NamingState;
import dev.pharos.core.replication.Delta;
import dev.pharos.core.replication.Digest;
import dev.pharos.core.replication.EphemeralSnapshot;
import dev.pharos.core.replication.LiveNodes;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.core.replication.RegistrationKey;
import dev.pharos.core.replication.ReplicaState;
import dev.pharos.core.replication.ReplicatedNamingState;
import dev.pharos.core.replication.ReplicatedNamingState.AppliedCommand;
import dev.pharos.core.replication.StateMerge;
import dev.pharos.core.replication.VersionVector;
import dev.pharos.core.replication.WriteId;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.naming.EphemeralReplica;
import dev.pharos.server.spi.naming.EphemeralState;
import dev.pharos.server.spi.naming.ProviderConnections;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * This node's replica of the ephemeral instances. It applies the writes of other nodes, and passes
 * this node's own writes to the replication and to the snapshots.
 *
 * <p>Thread-safe. All work runs in the queue of {@link NamingStateMachine}.
 */
public final class NamingReplica implements EphemeralState, EphemeralReplica {
    /** How late the next report about a silent client may be before the last report expires. */
    private static final long LATE_REPORT_MILLIS = 2_000;

    private final NodeRuntime runtime;
    private final StateSettings settings;
    private final NamingState state;
    private final SingleWriterQueue queue;
    private final ServicePublisher publisher;

    /**
     * Adding this offset to the monotonic clock gives the timestamp for instance lists (Nacos'
     * {@code lastRefTime}). The offset grows when another node reports a later timestamp.
     */
    private final AtomicLong refOffsetMillis;

    private volatile Consumer<List<Delta>> changeListener = _ -> {};

    private volatile Consumer<List<Delta>> writeListener = _ -> {};

    private volatile Consumer<List<SilentClient>> silenceListener = _ -> {};
    private volatile Consumer<RollCall> rollCallListener = _ -> {};
    private volatile Optional<ProviderConnections> connections = Optional.empty();
    private Optional<LiveNodes> lastLiveNodes = Optional.empty();

    private final ReplicatedNamingState replicated;

    /** The writes of other nodes that the current batch has applied. */
    private final List<Delta> received = new ArrayList<>();

    /**
     * Whether the current batch has made a change that {@link #received} does not describe, such as
     * a merge.
     */
    private boolean hasMerged;

    NamingReplica(
            NodeRuntime runtime,
            StateSettings settings,
            NamingState state,
            SingleWriterQueue queue,
            ServicePublisher publisher) {
        this.runtime = runtime;
        this.settings = settings;
        this.state = state;
        this.queue = queue;
        this.publisher = publisher;
        this.replicated = new ReplicatedNamingState(state);

        this.refOffsetMillis = new AtomicLong(runtime.millis() - runtime.steadyMillis());
    }

    /**
     * Applies a command of a client that this node is responsible for. Call this only from a task
     * of the queue.
     */
    Outcome apply(EphemeralCommand command) {
        return publisher.observed(
                new ChangeSource.Applied(command), () -> replicated.apply(command));
    }

    /**
     * Ends a batch of commands. Makes the changed services visible to readers, and passes this
     * node's writes to the listeners. Call this only from the thread that runs the queue's tasks.
     */
    void publishBatch() {
        boolean hasChanges = publisher.endBatch();
        List<Delta> written = replicated.drain();
        // Saving comes first, because it is the slowest step.
        reportChanges(written, hasChanges);
        publisher.publish();
        if (!written.isEmpty()) {
            writeListener.accept(written);
        }
    }

    private void reportChanges(List<Delta> written, boolean hasChanges) {
        List<Delta> all = written;
        if (!received.isEmpty()) {
            received.addAll(written);
            all = List.copyOf(received);
            received.clear();
        }
        if (!all.isEmpty() && (hasChanges || !all.stream().allMatch(NamingReplica::isOverHttp))) {
            changeListener.accept(all);
        }
        if (hasChanges && (all.isEmpty() || hasMerged)) {
            changeListener.accept(List.of());
        }
        hasMerged = false;
    }

    /** A registration over HTTP that changes no service is only a heartbeat, so it is not saved. */
    private static boolean isOverHttp(Delta write) {
        return write instanceof Delta.Put put
                && put.entry().value().registration().sendsHeartbeats();
    }

    /**
     * Starts replication with the other nodes of a cluster. Call this before anything is restored
     * or submitted.
     *
     * @param incarnation this node's id and its boot number, which increases with each start. If
     *     another node remembers a higher boot number for this node, the number is raised later.
     */
    public void joinCluster(NodeIncarnation incarnation) {
        var _ =
                queue.deliverVoid(
                        () -> replicated.joinCluster(incarnation, runtime.steadyMillis()));
    }

    @Override
    public long refMillis() {
        return runtime.steadyMillis() + refOffsetMillis.get();
    }

    @Override
    public void raiseRefMillis(long refMillis) {
        refOffsetMillis.accumulateAndGet(refMillis - runtime.steadyMillis(), Math::max);
    }

    @Override
    public CompletionStage<EphemeralSnapshot> ephemeralSnapshot() {
        return queue.post(() -> replicated.snapshot(refMillis()));
    }

    @Override
    public CompletionStage<Void> restore(EphemeralSnapshot ephemeralSnapshot) {
        return queue.postVoid(
                () -> {
                    raiseRefMillis(ephemeralSnapshot.refMillis());
                    replicated.restore(ephemeralSnapshot, runtime.steadyMillis());
                });
    }

    @Override
    public CompletionStage<NodeIncarnation> incarnation() {
        return queue.post(replicated::incarnation);
    }

    @Override
    public CompletionStage<AppliedCommand> applyForwarded(EphemeralCommand command) {
        return post(new ChangeSource.Applied(command), () -> replicated.applyForwarded(command));
    }

    @Override
    public CompletionStage<Optional<WriteId>> findRegistration(RegistrationKey key) {
        return queue.post(() -> replicated.findRegistration(key));
    }

    @Override
    public CompletionStage<Outcome> deregister(Deregister command, Optional<WriteId> registered) {
        return post(
                new ChangeSource.Applied(command),
                () -> replicated.deregister(command, registered));
    }

    @Override
    public CompletionStage<Boolean> applyInOrder(List<Delta> others) {
        ChangeSource source =
                writer(others)
                        .<ChangeSource>map(node -> new ChangeSource.Replicated(node, false))
                        .orElse(ServicePublisher.PAST);
        return post(
                source,
                () -> {
                    boolean isComplete = replicated.applyInOrder(others, runtime.steadyMillis());
                    if (isComplete) {
                        received.addAll(others);
                    }
                    hasMerged |= !isComplete;
                    return isComplete;
                });
    }

    @Override
    public CompletionStage<Void> applyOutOfOrder(List<Delta> others) {
        ChangeSource source =
                writer(others)
                        .<ChangeSource>map(ChangeSource.Answered::new)
                        .orElse(ServicePublisher.PAST);
        return post(
                        source,
                        () -> {
                            replicated.applyOutOfOrder(others, runtime.steadyMillis());
                            return received.addAll(others);
                        })
                .thenAccept(_ -> {});
    }

    private static Optional<NodeId> writer(List<Delta> writes) {
        return writes.stream().findFirst().map(write -> write.id().incarnation().node());
    }

    @Override
    public CompletionStage<Void> merge(NodeId other, ReplicaState theirs) {
        StateMerge merge = new StateMerge(theirs);
        return inParts(
                new ChangeSource.Replicated(other, true),
                () -> replicated.merge(merge, NamingStateMachine.PART_MAX, runtime.steadyMillis()));
    }

    /**
     * Runs {@code part} repeatedly until it returns true. Client commands can run between the
     * parts.
     */
    private CompletionStage<Void> inParts(ChangeSource source, Supplier<Boolean> part) {
        CompletionStage<Boolean> first =
                post(
                        source,
                        () -> {
                            hasMerged = true;
                            return part.get();
                        });
        return first.thenCompose(
                isDone ->
                        isDone
                                ? CompletableFuture.completedStage(null)
                                : queue.onLoop(() -> inParts(source, part)));
    }

    private <T> CompletionStage<T> post(ChangeSource source, Supplier<T> work) {
        return queue.post(() -> publisher.observed(source, work));
    }

    @Override
    public void compactVersions(Set<NodeId> known, List<VersionVector> others) {
        var _ = queue.postVoid(() -> replicated.compactVersions(known, others));
    }

    @Override
    public CompletionStage<ReplicaState> stateFor(VersionVector seen) {
        return queue.post(() -> replicated.stateFor(seen));
    }

    @Override
    public CompletionStage<Digest> digest() {
        return queue.post(replicated::digest);
    }

    @Override
    public CompletionStage<Set<NodeId>> updateLiveNodes(LiveNodes liveNodes) {
        return queue.post(
                        () -> {
                            replicated.updateLiveNodes(liveNodes, runtime.steadyMillis());
                            ChangeSource source =
                                    ChangeSource.Liveness.of(lastLiveNodes, liveNodes);
                            lastLiveNodes = Optional.of(liveNodes);
                            return Map.entry(source, replicated.connectionNodes());
                        })
                .thenCompose(begun -> update(begun.getKey()).thenApply(_ -> begun.getValue()));
    }

    private CompletionStage<Void> update(ChangeSource liveness) {
        return inParts(
                liveness,
                () -> replicated.update(NamingStateMachine.PART_MAX, runtime.steadyMillis()));
    }

    @Override
    public void onWrites(Consumer<List<Delta>> listener) {
        this.writeListener = listener;
    }

    @Override
    public void onSilence(Consumer<List<SilentClient>> listener) {
        this.silenceListener = listener;
    }

    @Override
    public void onRollCall(Consumer<RollCall> listener) {
        this.rollCallListener = listener;
    }

    @Override
    public CompletionStage<List<Witness>> answer(RollCall call) {
        return queue.post(() -> witnesses(call));
    }

    @Override
    public void acceptWitnesses(NodeId peer, List<Witness> witnesses) {
        var _ = queue.postVoid(() -> state.expiry().witnesses().accept(peer, witnesses));
    }

    void observe(ProviderConnections open) {
        connections = Optional.of(open);
    }

    Optional<ProviderConnections> connections() {
        return connections;
    }

    /**
     * Answers a roll call, and pings the witnesses that have a connection. Their answers count for
     * the next roll call. Call this only from a task of the queue.
     */
    List<Witness> witnesses(RollCall call) {
        if (call.isEmpty()) {
            return List.of();
        }
        long nowMillis = runtime.steadyMillis();
        List<Witness> all = state.expiry().answer(call, nowMillis);
        Set<ClientId> clients = all.stream().map(Witness::client).collect(Collectors.toSet());
        Map<ClientId, Duration> ages = connections.map(open -> open.ping(clients)).orElse(Map.of());
        return all.stream()
                .map(
                        one ->
                                Optional.ofNullable(ages.get(one.client()))
                                        .map(age -> one.heardAt(nowMillis - age.toMillis()))
                                        .orElse(one))
                .filter(one -> one.heardMillis() != Loss.NEVER)
                .toList();
    }

    void callRoll(RollCall call) {
        if (!call.isEmpty()) {
            rollCallListener.accept(call);
        }
    }

    void reportSilence(List<SilentClient> clients) {
        if (!clients.isEmpty()) {
            silenceListener.accept(clients);
        }
    }

    @Override
    public void acceptSilence(List<SilentClient> clients) {
        long expiryMillis =
                runtime.steadyMillis() + settings.sweepInterval().toMillis() + LATE_REPORT_MILLIS;
        var _ =
                queue.postVoid(
                        () ->
                                clients.forEach(
                                        one -> state.ephemeral().acceptReport(one, expiryMillis)));
    }

    @Override
    public void onChange(Consumer<List<Delta>> listener) {
        this.changeListener = listener;
    }
}
