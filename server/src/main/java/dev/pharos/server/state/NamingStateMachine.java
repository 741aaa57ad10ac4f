package dev.pharos.server.state;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.GracePeriod;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.NamingOutcome;
import dev.pharos.core.naming.NamingSetting;
import dev.pharos.core.naming.NamingSettings;
import dev.pharos.core.naming.NamingState;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.PublishedService;
import dev.pharos.core.naming.ServiceView;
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
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.ServiceList;
import dev.pharos.server.spi.log.CatchUpStatus;
import dev.pharos.server.spi.naming.AddressFilter;
import dev.pharos.server.spi.naming.EphemeralState;
import dev.pharos.server.spi.naming.InstanceEvent;
import dev.pharos.server.spi.naming.InstanceRecords;
import dev.pharos.server.spi.naming.LastChecks;
import dev.pharos.server.spi.naming.ReplicatedState;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Single writer of services and instances. It applies a batch of commands, creates one new view of
 * each changed service, publishes the views to readers and to the push dispatcher, and then
 * completes the commands.
 *
 * <p>Thread: commands from any thread, applied one after another; views can be read from any
 * thread, without a lock.
 */
public final class NamingStateMachine implements EphemeralState, ReplicatedState, InstanceRecords {
    private static final Logger LOG = LoggerFactory.getLogger(NamingStateMachine.class);

    /** Registrations that a client or node changes at a time: some milliseconds of work. */
    private static final int PART_MAX = 250;

    private static final ChangeSource PAST = new ChangeSource.Past();

    private final NodeRuntime runtime;
    private final StateSettings settings;
    private final NamingState state;
    private final ReplicatedNamingState replicatedNamingState;
    private final PushDispatcher dispatcher;
    private final Executor loop;
    private final SuspensionDetector suspensions;
    private final ServiceViews views = new ServiceViews(this::refMillis);
    private final UnhealthySince unhealthySince = new UnhealthySince();
    private volatile long bytes;
    private volatile long lastReturnMillis;
    private volatile NamingSettings namingSettings = NamingSettings.INITIAL;

    /** Offset of the time that the nodes share for lists from the monotonic clock of this node. */
    private final AtomicLong refOffsetMillis;

    private volatile boolean announcing = true;
    private boolean isGraceProlonged;
    private volatile CatchUpStatus catchUp = CatchUpStatus.CAUGHT_UP;
    private volatile Consumer<List<Delta>> changeListener = _ -> {};
    private volatile Consumer<List<Delta>> writeListener = _ -> {};

    private BiConsumer<ServiceName, Boolean> serviceWatcher = (_, _) -> {};
    private volatile LastChecks lastChecks = LastChecks.NONE;
    private final PendingRequests requests = new PendingRequests();
    private final EventRecorder recorder;
    private Optional<LiveNodes> lastLiveNodes = Optional.empty();

    /** New views of the services that the current batch has changed; empty for a removed one. */
    private final SequencedMap<ServiceName, Optional<ServiceView>> changed = new LinkedHashMap<>();

    private final SingleWriterQueue queue;

    public NamingStateMachine(
            NodeRuntime runtime, StateSettings settings, PushDispatcher dispatcher) {
        this.runtime = runtime;
        this.settings = settings;
        this.state =
                new NamingState(
                        settings.emptyServiceExpiry().toMillis(), settings.removesExpired());
        this.lastReturnMillis = state.ephemeral().lastReturnMillis();
        this.replicatedNamingState = new ReplicatedNamingState(state);
        this.dispatcher = dispatcher;
        this.recorder =
                new EventRecorder(
                        runtime,
                        state,
                        requests,
                        (service, address) -> lastChecks.find(service, address));
        this.loop = runtime.loop("naming");
        this.suspensions = new SuspensionDetector(settings.sweepInterval());
        this.refOffsetMillis = new AtomicLong(runtime.millis() - runtime.steadyMillis());
        this.queue = new SingleWriterQueue("naming", settings.queueCapacity(), loop, this::publish);
    }

    /**
     * Makes this state a replica of a cluster. Order: before anything is restored or submitted.
     *
     * @param incarnation the current run of this node, as far as it is known
     */
    public void joinCluster(NodeIncarnation incarnation) {
        var _ =
                queue.deliver(
                        () -> {
                            replicatedNamingState.joinCluster(
                                    incarnation,
                                    runtime.steadyMillis(),
                                    settings.grace().toMillis());
                            return incarnation;
                        });
    }

    /**
     * Starts to look for clients without heartbeats. Their timeouts begin now, because no heartbeat
     * could arrive before.
     */
    public void start() {
        long now = runtime.steadyMillis();
        var _ = postVoid(() -> restartTimeouts(now));
        var _ = suspensions.tick(now);
        sweepNext();
    }

    /** Restarts the heartbeat timeouts of all clients. */
    private void restartTimeouts(long nowMillis) {
        state.ephemeral().restartTimeouts(nowMillis);
        state.ephemeral().keepRestored(new GracePeriod(nowMillis, settings.grace().toMillis()));
    }

    /** Turns notifications and log lines about changes on or off; initially on. */
    void announceChanges(boolean isOn) {
        announcing = isOn;
        if (isOn) {
            LOG.info("{} services", views.all().size());
        }
    }

    /** Sets the status that tells whether the durable state here is complete. */
    void setCatchUpStatus(CatchUpStatus status) {
        catchUp = status;
    }

    public CatchUpStatus catchUpStatus() {
        return catchUp;
    }

    /** Applies a command of a client that this node owns. */
    public CompletionStage<NamingOutcome> submit(EphemeralCommand command) {
        return switch (command) {
            case EphemeralCommand.Disconnect gone -> disconnect(gone, Optional.empty());
            case EphemeralCommand.Renew _ when isResuming() ->
                    CompletableFuture.completedStage(NamingOutcome.DONE);
            default -> queue.post(() -> apply(command));
        };
    }

    /**
     * Returns whether this process has just stood still. A heartbeat that it reads now may be of a
     * client that has ended since.
     */
    public boolean isResuming() {
        return suspensions.isResuming(runtime.steadyMillis());
    }

    /**
     * Removes the instances of a disconnected client in steps, so that a client with thousands of
     * services does not delay others.
     *
     * @param after the last service that the client was already removed from
     */
    private CompletionStage<NamingOutcome> disconnect(
            EphemeralCommand.Disconnect gone, Optional<ServiceName> after) {
        var part =
                new EphemeralCommand.Disconnect(
                        gone.client(), after, PART_MAX, gone.moves(), gone.atMillis());
        return queue.post(
                        () -> {
                            Optional<ServiceName> last = state.lastServiceOf(part);
                            apply(part);
                            return last;
                        })
                .thenCompose(
                        last ->
                                last.isEmpty()
                                        ? CompletableFuture.completedStage(NamingOutcome.DONE)
                                        : onLoop(() -> disconnect(gone, last)));
    }

    /**
     * Continues on the loop of this state machine, because the calling thread serves other clients
     * too.
     */
    private <T> CompletionStage<T> onLoop(Supplier<CompletionStage<T>> next) {
        return CompletableFuture.supplyAsync(next, loop).thenCompose(stage -> stage);
    }

    private NamingOutcome apply(EphemeralCommand command) {
        return observed(
                new ChangeSource.Applied(command), () -> replicatedNamingState.apply(command));
    }

    /**
     * Runs {@code work}, and records its changes as events. That is not left to the end of the
     * batch, whose tasks have different reasons.
     */
    private <T> T observed(ChangeSource source, Supplier<T> work) {
        collectChanges(PAST);
        T done = work.get();
        collectChanges(source);
        return done;
    }

    private void collectChanges(ChangeSource source) {
        for (ServiceName name : state.drainChanged()) {
            Optional<ServiceView> now = state.view(name);
            Optional<ServiceView> earlier = changed.put(name, now);
            Map<ClientId, NamingState.Heartbeats> lastHeard = state.drainLastHeard(name);
            if (announcing && !source.equals(PAST)) {
                Optional<ServiceView> before =
                        earlier == null ? find(name).map(EncodedValue::value) : earlier;
                recorder.record(
                        new EventRecorder.Change(
                                source, orEmpty(name, before), orEmpty(name, now), lastHeard));
            }
        }
    }

    private static ServiceView orEmpty(ServiceName name, Optional<ServiceView> view) {
        return view.orElseGet(() -> ServiceView.empty(name));
    }

    /** Returns the requests under way, which tell who has caused an event. */
    public PendingRequests requests() {
        return requests;
    }

    /** Sets the health checks of this node, which tell why a persistent instance is unhealthy. */
    public void setLastChecks(LastChecks checks) {
        lastChecks = checks;
    }

    @Override
    public CompletionStage<List<InstanceEvent>> events(ServiceName service) {
        return queue.post(() -> recorder.events(service));
    }

    @Override
    public CompletionStage<List<Removal>> removals(AddressFilter filter) {
        return queue.post(() -> recorder.removals(filter));
    }

    @Override
    public CompletionStage<List<Contact>> contacts(
            ServiceName service, List<Instance.Address> addresses) {
        return queue.post(() -> recorder.contacts(service, addresses));
    }

    /** Applies a committed command. */
    public CompletionStage<NamingOutcome> committed(PersistentCommand command) {
        return queue.deliver(
                () -> {
                    if (isPast(command)) {
                        return state.apply(command);
                    }
                    NamingOutcome outcome =
                            observed(
                                    new ChangeSource.Committed(command),
                                    () -> state.apply(command));
                    if (outcome.equals(NamingOutcome.DONE)) {
                        unhealthySince.record(command, runtime.millis());
                    }
                    return outcome;
                });
    }

    /**
     * Commands that are read from the log at a start, or fetched afterwards, did not happen now.
     */
    private boolean isPast(PersistentCommand command) {
        return !announcing
                || (catchUp.staleReason().isPresent() && requests.find(command).isEmpty());
    }

    /**
     * Returns when a persistent instance was found dead, if this node has seen it. Unit:
     * milliseconds.
     */
    public Optional<Long> unhealthySince(ServiceName service, Instance.Address address) {
        return unhealthySince.find(service, address);
    }

    /** Returns the overrides of the addresses of a service. */
    public CompletionStage<Map<Instance.Address, InstanceOverride>> overrides(ServiceName service) {
        return queue.post(() -> state.overrides(service));
    }

    /** Applies all commands that {@code commits} passes in as one batch. */
    void batch(Runnable commits) {
        queue.batch(commits);
    }

    /**
     * Returns the current instance list for a client; an empty one if the service is not known
     * here.
     */
    public ServiceList list(ServiceName name) {
        return views.list(name);
    }

    /** Returns the current view on this node; empty if the service is not known here. */
    public Optional<EncodedValue<ServiceView>> find(ServiceName name) {
        return views.find(name);
    }

    /**
     * Returns the current view; empty if the service does not exist.
     *
     * <p>Fails: as {@link CatchUpStatus#findConclusively}, if the service is not found or may be
     * incomplete here. A service with ephemeral instances is returned even before this node has
     * caught up, because those are complete from the start; its persistent instances may be missing
     * then.
     */
    public Optional<EncodedValue<ServiceView>> findConclusively(ServiceName name) {
        // Read before the search, because the node may catch up in between.
        Optional<Fault> staleReason = catchUp.staleReason();
        Optional<EncodedValue<ServiceView>> found = find(name);
        return staleReason.isPresent()
                        && found.filter(view -> hasEphemeral(view.value())).isPresent()
                ? found
                : catchUp.findConclusively(() -> find(name));
    }

    private static boolean hasEphemeral(ServiceView view) {
        return view.instances().stream().anyMatch(Instance::ephemeral);
    }

    /** Fails: as {@link CatchUpStatus#requireCaughtUp}, thrown until this node has caught up. */
    public void requireCaughtUp() {
        catchUp.requireCaughtUp();
    }

    /**
     * Tells the one watcher for each service whether it has instances: for all services until the
     * stage completes, and from then on whenever that changes. The watcher must not block.
     */
    public CompletionStage<?> watchServices(BiConsumer<ServiceName, Boolean> watcher) {
        return queue.deliver(
                () -> {
                    serviceWatcher = watcher;
                    for (EncodedValue<ServiceView> view : views.all()) {
                        watcher.accept(view.value().name(), !view.value().instances().isEmpty());
                    }
                    return NamingOutcome.DONE;
                });
    }

    /** Returns the services of a namespace, ordered by group and name. */
    public Collection<EncodedValue<ServiceView>> services(Namespace namespace) {
        return views.between(
                new ServiceName(namespace, "", ""),
                new ServiceName(new Namespace(namespace.id() + '\0'), "", ""));
    }

    /** Returns all services, ordered by namespace, group and name. */
    public Collection<EncodedValue<ServiceView>> services() {
        return views.all();
    }

    @Override
    public long refMillis() {
        return runtime.steadyMillis() + refOffsetMillis.get();
    }

    @Override
    public long lastReturnMillis() {
        return lastReturnMillis;
    }

    @Override
    public void raiseRefMillis(long refMillis) {
        refOffsetMillis.accumulateAndGet(refMillis - runtime.steadyMillis(), Math::max);
    }

    /**
     * Returns the commands that remove overrides of long unused addresses; they must be appended to
     * the log.
     */
    public CompletionStage<List<PersistentCommand.RemoveOverrides>> unusedOverrides(
            InstanceOverride.Retention retention) {
        return queue.post(() -> state.unusedOverrides(retention, runtime.steadyMillis()));
    }

    /** Returns the number of addresses on this node that send heartbeats. */
    public CompletionStage<Integer> heartbeatClients() {
        return queue.post(state.ephemeral()::heartbeatClients);
    }

    /** Returns what each client has registered as ephemeral instances. */
    public CompletionStage<List<PublishedService>> published() {
        return queue.post(state.ephemeral()::published);
    }

    /** Returns the durable state, after the commands passed in so far. */
    CompletionStage<NamingState.Snapshot> snapshot() {
        return queue.deliver(state::snapshot);
    }

    /** Replaces the durable state by the snapshot. */
    CompletionStage<NamingOutcome> restore(NamingState.Snapshot snapshot) {
        return queue.deliver(
                () -> {
                    state.restore(snapshot);
                    unhealthySince.clear();
                    return NamingOutcome.DONE;
                });
    }

    @Override
    public CompletionStage<EphemeralSnapshot> ephemeralSnapshot() {
        return queue.post(() -> replicatedNamingState.snapshot(refMillis()));
    }

    @Override
    public CompletionStage<Void> restore(EphemeralSnapshot ephemeralSnapshot) {
        return postVoid(
                () -> {
                    raiseRefMillis(ephemeralSnapshot.refMillis());
                    replicatedNamingState.restore(
                            ephemeralSnapshot, runtime.steadyMillis(), settings.grace().toMillis());
                });
    }

    @Override
    public CompletionStage<NodeIncarnation> incarnation() {
        return queue.post(replicatedNamingState::incarnation);
    }

    @Override
    public CompletionStage<AppliedCommand> applyForwarded(EphemeralCommand command) {
        return queue.post(
                () ->
                        observed(
                                new ChangeSource.Applied(command),
                                () -> replicatedNamingState.applyForwarded(command)));
    }

    @Override
    public CompletionStage<Optional<WriteId>> findRegistration(RegistrationKey key) {
        return queue.post(() -> replicatedNamingState.findRegistration(key));
    }

    @Override
    public CompletionStage<NamingOutcome> deregister(
            Deregister command, Optional<WriteId> registered) {
        return queue.post(
                () ->
                        observed(
                                new ChangeSource.Applied(command),
                                () -> replicatedNamingState.deregister(command, registered)));
    }

    @Override
    public CompletionStage<Boolean> applyInOrder(List<Delta> others) {
        ChangeSource source =
                writer(others)
                        .<ChangeSource>map(node -> new ChangeSource.Replicated(node, false))
                        .orElse(PAST);
        return queue.post(
                () ->
                        observed(
                                source,
                                () ->
                                        replicatedNamingState.applyInOrder(
                                                others, runtime.steadyMillis())));
    }

    @Override
    public CompletionStage<Void> applyOutOfOrder(List<Delta> others) {
        ChangeSource source =
                writer(others).<ChangeSource>map(ChangeSource.Answered::new).orElse(PAST);
        return inParts(
                source,
                () -> {
                    replicatedNamingState.applyOutOfOrder(others, runtime.steadyMillis());
                    return true;
                });
    }

    private static Optional<NodeId> writer(List<Delta> writes) {
        return writes.stream().findFirst().map(write -> write.id().incarnation().node());
    }

    @Override
    public CompletionStage<Void> merge(NodeId other, ReplicaState theirs) {
        StateMerge merge = new StateMerge(theirs);
        return inParts(
                new ChangeSource.Replicated(other, true),
                () -> replicatedNamingState.merge(merge, PART_MAX, runtime.steadyMillis()));
    }

    /** Repeats some work until it says that it is done; commands of clients come in between. */
    private CompletionStage<Void> inParts(ChangeSource source, Supplier<Boolean> part) {
        return queue.post(() -> observed(source, part))
                .thenCompose(
                        isDone ->
                                isDone
                                        ? CompletableFuture.completedStage(null)
                                        : onLoop(() -> inParts(source, part)));
    }

    @Override
    public void compactVersions(Set<NodeId> known, List<VersionVector> others) {
        var _ = postVoid(() -> replicatedNamingState.compactVersions(known, others));
    }

    @Override
    public CompletionStage<ReplicaState> stateFor(VersionVector seen) {
        return queue.post(() -> replicatedNamingState.stateFor(seen));
    }

    @Override
    public CompletionStage<Digest> digest() {
        return queue.post(replicatedNamingState::digest);
    }

    @Override
    public CompletionStage<Set<NodeId>> updateLiveNodes(LiveNodes liveNodes) {
        return queue.post(
                        () -> {
                            replicatedNamingState.updateLiveNodes(
                                    liveNodes, runtime.steadyMillis());
                            ChangeSource source =
                                    ChangeSource.Liveness.of(lastLiveNodes, liveNodes);
                            lastLiveNodes = Optional.of(liveNodes);
                            return Map.entry(source, replicatedNamingState.connectionNodes());
                        })
                .thenCompose(begun -> update(begun.getKey()).thenApply(_ -> begun.getValue()));
    }

    private CompletionStage<Void> update(ChangeSource liveness) {
        return inParts(
                liveness, () -> replicatedNamingState.update(PART_MAX, runtime.steadyMillis()));
    }

    @Override
    public void onWrites(Consumer<List<Delta>> listener) {
        this.writeListener = listener;
    }

    private CompletionStage<Void> postVoid(Runnable work) {
        return queue.post(
                        () -> {
                            work.run();
                            return NamingOutcome.DONE;
                        })
                .thenApply(_ -> null);
    }

    @Override
    public void onChange(Consumer<List<Delta>> listener) {
        this.changeListener = listener;
    }

    /** Returns the naming settings in force on this node. */
    public NamingSettings settings() {
        return namingSettings;
    }

    /**
     * Changes a naming setting of this node only, until it restarts or the setting is changed for
     * all nodes.
     */
    public CompletionStage<Void> setLocally(NamingSetting setting, String value) {
        return postVoid(() -> state.setLocally(setting, value));
    }

    /** Returns the memory used by all state. */
    public long bytes() {
        return bytes;
    }

    private void sweepNext() {
        runtime.after(settings.sweepInterval(), loop, this::sweep);
    }

    /**
     * Removes clients without heartbeats. After this node was frozen, their timeouts start anew
     * instead, because it could not receive heartbeats.
     */
    private void sweep() {
        long now = runtime.steadyMillis();
        OptionalLong stoodStill = suspensions.tick(now);
        if (stoodStill.isPresent()) {
            LOG.warn(
                    "this node stood still for {} ms, so all heartbeat timeouts start anew",
                    stoodStill.getAsLong());
        }
        if (suspensions.isResuming(now)) { // heartbeats have no effect yet
            var _ = postVoid(() -> restartTimeouts(now));
        } else {
            sweep(new EphemeralCommand.Sweep(now));
        }
        sweepNext();
    }

    private void sweep(EphemeralCommand.Sweep sweep) {
        var _ =
                queue.post(
                                () -> {
                                    apply(sweep);
                                    logProlongedGrace(sweep.atMillis());
                                    return state.isSweepComplete();
                                })
                        .thenAccept(
                                isSwept -> {
                                    if (!isSwept) {
                                        loop.execute(() -> sweep(sweep));
                                    }
                                });
    }

    private void logProlongedGrace(long nowMillis) {
        boolean wasProlonged = isGraceProlonged;
        isGraceProlonged = state.ephemeral().isRestartGraceProlonged(nowMillis);
        if (isGraceProlonged && !wasProlonged) {
            LOG.info("the restart grace goes on while clients return; dead ones may stay listed");
        }
    }

    private void publish() {
        bytes = state.bytes();
        lastReturnMillis = state.ephemeral().lastReturnMillis();
        namingSettings = state.settings();
        dispatcher.setPushing(namingSettings.isOn(NamingSetting.PUSH));
        collectChanges(PAST);
        List<Delta> written = replicatedNamingState.drain();
        if (!changed.isEmpty()) {
            changeListener.accept(written); // called first, because saving the writes takes longest
        }
        // Entry by entry: clear() would take as long as the largest batch ever was.
        while (!changed.isEmpty()) {
            var change = changed.pollFirstEntry();
            ServiceName name = change.getKey();
            Optional<EncodedValue<ServiceView>> view = change.getValue().map(EncodedValue::new);
            Optional<ServiceView> before = find(name).map(EncodedValue::value);
            if (before.isPresent()
                    && change.getValue().filter(before.get()::isKnownSame).isPresent()) {
                // As when a client returns on a new connection: subscribers need no push.
                continue;
            }
            views.set(name, view);
            boolean existed = before.filter(was -> !was.instances().isEmpty()).isPresent();
            boolean exists = view.filter(now -> !now.value().instances().isEmpty()).isPresent();
            if (existed != exists) {
                serviceWatcher.accept(name, exists);
            }
            if (announcing) {
                EncodedValue<ServiceView> now =
                        view.orElseGet(() -> new EncodedValue<>(ServiceView.empty(name)));
                dispatcher.changed(name, now);
                if (existed != exists) {
                    dispatcher.servicePatterns().changed(name, exists);
                }
            }
        }

        if (!written.isEmpty()) {
            writeListener.accept(written);
        }
    }
}
