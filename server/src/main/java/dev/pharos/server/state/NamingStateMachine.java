package dev.pharos.server.state;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.NamingOutcome;
import dev.pharos.core.naming.NamingSetting;
import dev.pharos.core.naming.NamingSettings;
import dev.pharos.core.naming.NamingState;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.PublishedService;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.ServiceList;
import dev.pharos.server.spi.log.CatchUpStatus;
import dev.pharos.server.spi.naming.AddressFilter;
import dev.pharos.server.spi.naming.InstanceEvent;
import dev.pharos.server.spi.naming.InstanceRecords;
import dev.pharos.server.spi.naming.LastChecks;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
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
public final class NamingStateMachine implements InstanceRecords {
    private static final Logger LOG = LoggerFactory.getLogger(NamingStateMachine.class);

    /** Registrations that a client or node changes at a time: some milliseconds of work. */
    static final int PART_MAX = 250;

    private final NodeRuntime runtime;
    private final NamingState state;
    private final PushDispatcher dispatcher;
    private final ServiceViews views = new ServiceViews(() -> replica().refMillis());
    private final UnhealthySince unhealthySince = new UnhealthySince();
    private volatile long bytes;
    private volatile NamingSettings namingSettings = NamingSettings.INITIAL;

    private volatile CatchUpStatus catchUp = CatchUpStatus.CAUGHT_UP;

    private volatile LastChecks lastChecks = LastChecks.NONE;
    private final PendingRequests requests = new PendingRequests();
    private final EventRecorder recorder;

    private final SingleWriterQueue queue;
    private final ServicePublisher publisher;
    private final NamingReplica replica;
    private final HeartbeatSweeper sweeper;

    public NamingStateMachine(
            NodeRuntime runtime, StateSettings settings, PushDispatcher dispatcher) {
        this.runtime = runtime;
        this.dispatcher = dispatcher;
        this.state =
                new NamingState(
                        settings.emptyServiceExpiry().toMillis(), settings.removesExpired());
        this.recorder =
                new EventRecorder(
                        runtime,
                        state,
                        requests,
                        (service, address) -> lastChecks.find(service, address));
        this.queue =
                new SingleWriterQueue(
                        "naming", settings.queueCapacity(), runtime.loop("naming"), this::publish);
        this.publisher = new ServicePublisher(state, views, recorder, dispatcher);
        this.replica = new NamingReplica(runtime, settings, state, queue, publisher);
        this.sweeper = new HeartbeatSweeper(runtime, settings, state, queue, replica::apply);
    }

    /** Returns the ephemeral instances as a replica, for the replication and for snapshots. */
    public NamingReplica replica() {
        return replica;
    }

    /** Starts to remove clients whose heartbeats have stopped. */
    public void start() {
        sweeper.start();
    }

    /** Returns whether this process was suspended a moment ago, so that heartbeats may be old. */
    public boolean isResuming() {
        return sweeper.isResuming();
    }

    /** Turns notifications and log lines about changes on or off; initially on. */
    void announceChanges(boolean isOn) {
        publisher.setAnnouncing(isOn);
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
            default -> queue.post(() -> replica.apply(command));
        };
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
                            replica.apply(part);
                            return last;
                        })
                .thenCompose(
                        last ->
                                last.isEmpty()
                                        ? CompletableFuture.completedStage(NamingOutcome.DONE)
                                        : queue.onLoop(() -> disconnect(gone, last)));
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
                            publisher.observed(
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
        return !publisher.isAnnouncing()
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
     * Tells the watcher for each service whether it has instances. The stage completes when all
     * present services have been reported. There is only one watcher, and it must not block.
     */
    public CompletionStage<?> watchServices(BiConsumer<ServiceName, Boolean> watcher) {
        return queue.deliver(
                () -> {
                    publisher.watch(watcher);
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

    /** Returns the naming settings in force on this node. */
    public NamingSettings settings() {
        return namingSettings;
    }

    /**
     * Changes a naming setting of this node only, until it restarts or the setting is changed for
     * all nodes.
     */
    public CompletionStage<Void> setLocally(NamingSetting setting, String value) {
        return queue.postVoid(() -> state.setLocally(setting, value));
    }

    /** Returns the memory used by all state. */
    public long bytes() {
        return bytes;
    }

    private void publish() {
        bytes = state.bytes();
        namingSettings = state.settings();
        dispatcher.setPushing(namingSettings.isOn(NamingSetting.PUSH));
        replica.publishBatch();
    }
}
