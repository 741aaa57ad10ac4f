package dev.pharos.server.state;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.contact.RetentionRule;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.InstanceWithDigest;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.PublishedService;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.core.naming.settings.NamingSetting;
import dev.pharos.core.naming.settings.NamingSettings;
import dev.pharos.core.naming.state.NamingState;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.ServiceList;
import dev.pharos.server.spi.log.CatchUpStatus;
import dev.pharos.server.spi.naming.AddressFilter;
import dev.pharos.server.spi.naming.InstanceEvent;
import dev.pharos.server.spi.naming.InstanceRecords;
import dev.pharos.server.spi.naming.LastChecks;
import dev.pharos.server.spi.naming.ProviderConnections;
import dev.pharos.server.spi.naming.UnconfirmedInstances;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The single writer of services and instances. It applies a batch of commands, creates a new view
 * of each changed service, publishes the views to readers and to the push dispatcher, and then
 * completes the commands.
 *
 * <p>Any thread can submit commands, and they are applied one at a time. Any thread can read the
 * views without a lock.
 */
public final class NamingStateMachine implements InstanceRecords {
    private static final Logger LOG = LoggerFactory.getLogger(NamingStateMachine.class);

    /**
     * The maximum number of registrations that one task changes. This keeps a task to a few
     * milliseconds.
     */
    static final int PART_MAX = 250;

    private final NodeRuntime runtime;
    private final NamingState state;
    private final PushDispatcher dispatcher;
    private final ServiceViews views = new ServiceViews(() -> replica().refMillis());
    private final List<Consumer<PersistentCommand>> commandListeners = new CopyOnWriteArrayList<>();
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
    private final ExpirySweeper sweeper;

    public NamingStateMachine(
            NodeRuntime runtime, StateSettings settings, PushDispatcher dispatcher) {
        this.runtime = runtime;
        this.dispatcher = dispatcher;
        this.state =
                new NamingState(
                        settings.emptyServiceExpiry().toMillis(),
                        settings.removesExpired(),
                        new RetentionRule(
                                settings.unconfirmedMax().toMillis(), settings.grace().toMillis()));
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
        this.sweeper = new ExpirySweeper(runtime, settings, state, queue, replica, recorder);
    }

    /** Returns the ephemeral instances as a replica, for the replication and for snapshots. */
    public NamingReplica replica() {
        return replica;
    }

    /** Starts to check for lost clients. */
    public void start() {
        sweeper.start();
    }

    /** Gives the expiry check access to the connections of providers. */
    public void observe(ProviderConnections connections) {
        replica.observe(connections);
    }

    public UnconfirmedInstances unconfirmed() {
        return sweeper;
    }

    /**
     * Returns whether this process has just resumed after a pause. Heartbeats may then look overdue
     * although the clients are alive.
     */
    public boolean isResuming() {
        return sweeper.isResuming();
    }

    /** Returns how long a request that is read now may have waited during a pause of the node. */
    public long maxDelayMillis() {
        return sweeper.maxDelayMillis();
    }

    /** Turns notifications and log lines about changes on or off. They are on by default. */
    void announceChanges(boolean isOn) {
        publisher.setAnnouncing(isOn);
        if (isOn) {
            LOG.info("loaded {} services", views.all().size());
        }
    }

    /** Sets the status that reports whether the local durable state is up to date. */
    void setCatchUpStatus(CatchUpStatus status) {
        catchUp = status;
    }

    public CatchUpStatus catchUpStatus() {
        return catchUp;
    }

    /** Applies a command of a client that this node is responsible for. */
    public CompletionStage<Outcome> submit(EphemeralCommand command) {
        return switch (command) {
            case EphemeralCommand.Disconnect gone -> disconnect(gone, Optional.empty());
            case EphemeralCommand.Renew _ when isResuming() ->
                    CompletableFuture.completedStage(Outcome.DONE);
            default -> queue.post(() -> replica.apply(command));
        };
    }

    /**
     * Removes the instances of a disconnected client in steps, so that a client with thousands of
     * services does not delay other clients.
     *
     * @param after the last service that the previous step handled
     */
    private CompletionStage<Outcome> disconnect(
            EphemeralCommand.Disconnect gone, Optional<ServiceName> after) {
        var part = gone.step(after, PART_MAX);
        return queue.post(
                        () -> {
                            Optional<ServiceName> last = state.lastServiceOf(part);
                            replica.apply(part);
                            return last;
                        })
                .thenCompose(
                        last ->
                                last.isEmpty()
                                        ? CompletableFuture.completedStage(Outcome.DONE)
                                        : queue.onLoop(() -> disconnect(gone, last)));
    }

    /**
     * Returns the client requests that are in progress. The event log uses them to record which
     * caller caused an event.
     */
    public PendingRequests requests() {
        return requests;
    }

    /**
     * Sets the source of this node's health check results. Events use them to explain why a
     * persistent instance is unhealthy.
     */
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
    public CompletionStage<Outcome> committed(PersistentCommand command) {
        return queue.deliver(() -> apply(command));
    }

    private Outcome apply(PersistentCommand command) {
        if (command instanceof PersistentCommand.IfUnchanged conditional) {
            Outcome checked = state.check(conditional);
            return checked.equals(Outcome.DONE) ? apply(conditional.command()) : checked;
        }
        recorder.hidden().committed(command);
        if (isPast(command)) {
            return state.apply(command);
        }
        boolean removesNothing = state.removesNothing(command);
        Outcome outcome =
                publisher.observed(new ChangeSource.Committed(command), () -> state.apply(command));
        if (outcome.equals(Outcome.DONE) && !removesNothing) {
            unhealthySince.record(command, runtime.millis());
            commandListeners.forEach(listener -> listener.accept(command));
        }
        return outcome;
    }

    /** Adds a listener for the durable commands that succeed. The listener must not block. */
    public void addCommandListener(Consumer<PersistentCommand> listener) {
        commandListeners.add(listener);
    }

    /** Returns whether a command would find its expected version now. */
    public CompletionStage<Outcome> check(PersistentCommand.IfUnchanged command) {
        return queue.post(() -> state.check(command));
    }

    /** Returns the instances at these addresses with their overrides and digests, at one moment. */
    public CompletionStage<List<InstanceWithDigest>> edited(
            ServiceName service, List<Instance> instances) {
        return queue.post(
                () -> {
                    var overrides = state.overrides(service);
                    Optional<ServiceView> view = state.view(service);
                    return instances.stream()
                            .map(
                                    one ->
                                            new InstanceWithDigest(
                                                    view.flatMap(now -> now.find(one.address()))
                                                            .orElse(one),
                                                    Optional.ofNullable(
                                                            overrides.get(one.address())),
                                                    state.digest(service, one.address())))
                            .toList();
                });
    }

    /** See {@link NamingState#withoutNeedlessEnabling}. */
    public CompletionStage<Optional<PersistentCommand>> withoutNeedlessEnabling(
            ServiceName service, Instance.Address address) {
        return queue.post(() -> state.withoutNeedlessEnabling(service, address));
    }

    /** Returns whether a command is being replayed at startup or while this node catches up. */
    private boolean isPast(PersistentCommand command) {
        return !publisher.isAnnouncing()
                || (catchUp.whyUnreadable().isPresent() && requests.find(command).isEmpty());
    }

    /**
     * Returns the time when a health check marked a persistent instance as unhealthy, in
     * milliseconds since 1970. Returns empty if this node did not see that change.
     */
    public Optional<Long> unhealthySince(ServiceName service, Instance.Address address) {
        return unhealthySince.find(service, address);
    }

    /**
     * Returns the weights, enabled states and metadata that operators have set for the instances of
     * a service, by address.
     */
    public CompletionStage<Map<Instance.Address, InstanceOverride>> overrides(ServiceName service) {
        return queue.post(() -> state.overrides(service));
    }

    /**
     * Runs the task {@code commits}. All commands that this task submits are applied as one batch.
     */
    void batch(Runnable commits) {
        queue.batch(commits);
    }

    /**
     * Returns the current instance list for a client. The list is empty if this node does not know
     * the service.
     */
    public ServiceList list(ServiceName name) {
        return views.list(name);
    }

    /** Returns the current view of a service, or empty if this node does not know the service. */
    public Optional<EncodedValue<ServiceView>> find(ServiceName name) {
        return views.find(name);
    }

    /** Works like {@link #find}, but returns the view without its cached encodings. */
    public Optional<ServiceView> view(ServiceName name) {
        return find(name).map(EncodedValue::value);
    }

    /**
     * Returns the instances of a service. The list is empty if this node does not know the service.
     */
    public List<Instance> instances(ServiceName name) {
        return view(name).<List<Instance>>map(ServiceView::instances).orElse(List.of());
    }

    /**
     * Returns the current view of a service, or empty if the service does not exist. Throws a
     * {@code FaultException} if this node is too far behind to trust the result. See {@link
     * CatchUpStatus#findConclusively}.
     *
     * <p>A service with ephemeral instances is returned even before this node has caught up,
     * because ephemeral instances do not depend on the Raft log. The persistent instances of that
     * service may then be missing.
     */
    public Optional<EncodedValue<ServiceView>> findConclusively(ServiceName name) {
        // Read the status first, and then the data. In the opposite order, the node could catch up
        // between the two reads, and old data would be accepted as current.
        boolean isUnreadable = catchUp.whyUnreadable().isPresent();
        Optional<EncodedValue<ServiceView>> found = find(name);
        return isUnreadable && found.filter(view -> hasEphemeral(view.value())).isPresent()
                ? found
                : catchUp.findConclusively(() -> find(name));
    }

    private static boolean hasEphemeral(ServiceView view) {
        return view.instances().stream().anyMatch(Instance::ephemeral);
    }

    /**
     * Throws a {@code FaultException} if this node has not caught up yet. See {@link
     * CatchUpStatus#requireCaughtUp}.
     */
    public void requireCaughtUp() {
        catchUp.requireCaughtUp();
    }

    /**
     * Sets a watcher that is told whether each service has instances, now and whenever that
     * changes. The stage completes when all existing services have been reported. Only one watcher
     * can be set, and it must not block.
     */
    public CompletionStage<?> watchServices(BiConsumer<ServiceName, Boolean> watcher) {
        return queue.deliverVoid(() -> publisher.watch(watcher));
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
     * Returns commands that delete expired overrides. An override is an operator's change to an
     * instance, such as a weight. It expires when the instance has been gone for a long time.
     *
     * <p>The caller must append the commands to the Raft log.
     */
    public CompletionStage<List<PersistentCommand.RemoveOverrides>> unusedOverrides(
            InstanceOverride.Retention retention) {
        return queue.post(() -> state.unusedOverrides(retention, runtime.steadyMillis()));
    }

    /** Returns the instances that are disabled because of an earlier instance at their address. */
    public CompletionStage<List<HiddenRegistrations.Hidden>> hiddenRegistrations() {
        return queue.post(() -> recorder.hidden().current(runtime.steadyMillis()));
    }

    /** Returns how many distinct instance addresses are kept alive by HTTP heartbeats. */
    public CompletionStage<Integer> heartbeatClients() {
        return queue.post(state.ephemeral()::heartbeatClients);
    }

    /** Returns the ephemeral instances that each client has registered. */
    public CompletionStage<List<PublishedService>> published() {
        return queue.post(state.ephemeral()::published);
    }

    /** Returns the durable state after all commands submitted so far. */
    CompletionStage<NamingState.Snapshot> snapshot() {
        return queue.deliver(state::snapshot);
    }

    /** Replaces the durable state with the snapshot. */
    CompletionStage<Void> restore(NamingState.Snapshot snapshot) {
        return queue.deliverVoid(
                () -> {
                    state.restore(snapshot);
                    unhealthySince.clear();
                });
    }

    /** Returns the naming settings that are in effect on this node. */
    public NamingSettings settings() {
        return namingSettings;
    }

    /**
     * Changes a naming setting on this node only. The change lasts until the node restarts, or
     * until the setting is changed for all nodes.
     */
    public CompletionStage<Void> setLocally(NamingSetting setting, String value) {
        return queue.postVoid(() -> state.setLocally(setting, value));
    }

    /** Returns the memory that all services and instances use, in bytes. */
    public long bytes() {
        return bytes;
    }

    private void publish() {
        bytes = state.bytes();
        namingSettings = state.settings();
        dispatcher.setPushing(namingSettings.isOn(NamingSetting.PUSH));
        replica.publishBatch();
        sweeper.hurryIfUndecided();
    }

    /**
     * Sets the listener that is called after each change of a service. The listener must not block.
     */
    public void setChangeListener(Consumer<ServiceName> listener) {
        publisher.setChangeListener(listener);
    }
}
