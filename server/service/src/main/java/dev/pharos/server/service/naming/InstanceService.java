package dev.pharos.server.service.naming;

import dev.pharos.core.contact.ClientInfo;
import dev.pharos.core.contact.ClientInfo.Kind;
import dev.pharos.core.contact.CloseDetails;
import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.core.memory.SharedTexts;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Fault.Topic;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.EphemeralCommand.Disconnect;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.EphemeralCommand.Renew;
import dev.pharos.core.naming.HeartbeatPolicy;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.NamingValidator;
import dev.pharos.core.naming.PersistentCommand.AdjustOverride;
import dev.pharos.core.naming.PersistentCommand.Persist;
import dev.pharos.core.naming.PersistentCommand.Unpersist;
import dev.pharos.core.naming.PublishedService;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.service.NamespaceReads;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.ServiceList;
import dev.pharos.server.state.NamingStateMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers, renews and deregisters instances for all client protocols. It validates the names and
 * sizes in each request, and turns the request into a command with the current time. No other class
 * does this for instances.
 *
 * <p>An invalid request throws a {@code FaultException}, and a later error fails the returned stage
 * with that exception. The class is thread-safe and never blocks.
 */
public final class InstanceService {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceService.class);
    private static final Duration DISCONNECT_RETRY_DELAY = Duration.ofMillis(200);

    /**
     * Dubbo starts only if it can query this service. The service never has instances, so even a
     * node that is behind can answer.
     */
    private static final String DUBBO_PROBE = "Dubbo-Nacos-Test";

    private final NodeRuntime runtime;
    private final NamingValidator validator;
    private final NamingWriter writer;
    private final NamingStateMachine stateMachine;
    private final InstanceIdGenerator ids;
    private final NamespaceReads reads = new NamespaceReads();
    private final Set<ClientId> connections = ConcurrentHashMap.newKeySet();
    private volatile boolean ignoresDisconnects;

    public InstanceService(
            NodeRuntime runtime,
            NamingValidator validator,
            NamingWriter writer,
            NamingStateMachine stateMachine) {
        this.runtime = runtime;
        this.validator = validator;
        this.writer = writer;
        this.stateMachine = stateMachine;
        this.ids = new InstanceIdGenerator(runtime, stateMachine);
    }

    /**
     * Registers an instance. The client of an ephemeral instance must then send heartbeats. If an
     * SDK registers a healthy instance, the registration counts as the first heartbeat. So the
     * instance is protected even if a fault begins at once (decision 0038).
     */
    public CompletionStage<Void> register(Caller caller, ServiceName service, Instance instance) {
        writer.requireWrite(caller, service);
        if (!instance.ephemeral()) {
            return persist(caller, service, instance);
        }
        ClientId client = ClientId.address(instance.ip(), instance.port(), true);
        return register(caller, service, client, List.of(instance), true);
    }

    /**
     * Registers a persistent instance for a Nacos 2.x or 3.x client. As in those Nacos versions,
     * this fails if the service currently has only ephemeral instances. A service without instances
     * is accepted. For registrations over HTTP, see docs/decisions/0012.
     */
    public CompletionStage<Void> registerPersistent(
            Caller caller, ServiceName service, Instance instance) {
        writer.requireWrite(caller, service);
        List<Instance> known = stateMachine.instances(service);
        if (known.stream().allMatch(Instance::ephemeral)
                && !known.stream().allMatch(CopyMark::isCopy)) {
            throw FaultException.failedPrecondition(
                    Topic.SERVICE,
                    service.grouped(),
                    new Phrase(
                            "this service has only ephemeral instances, so you cannot add a"
                                    + " persistent instance; register an ephemeral instance"
                                    + " instead"));
        }
        return persist(caller, service, instance);
    }

    /**
     * Registers instances of a service through a gRPC connection. They replace the instances that
     * this connection has registered for the service before, and they are removed when the
     * connection ends.
     */
    public CompletionStage<Void> register(
            Caller caller, ServiceName service, ClientId connection, List<Instance> instances) {
        writer.requireWrite(caller, service);
        return register(caller, service, connection, instances, false);
    }

    /**
     * Overrides the enabled state, the weight and the metadata for an instance address. The details
     * depend on the caller.
     *
     * <p>For an SDK, this method works like {@link #override}, as in Nacos 2.5.1.
     *
     * <p>For any other caller, it works as in Nacos 1.1.3. A missing instance is registered, unless
     * the request sets {@code enabled=false}. For an existing instance, a request without {@code
     * enabled} also counts as a heartbeat.
     *
     * @param setsEnabled whether the request has the parameter {@code enabled}. If false, an
     *     existing override of the enabled state is kept.
     */
    public CompletionStage<Void> update(
            Caller caller, ServiceName service, Instance instance, boolean setsEnabled) {
        writer.requireWrite(caller, service);
        if (caller.isSdk()) {
            return override(caller, service, instance, setsEnabled);
        }
        Optional<Instance> current =
                findCurrent(service, instance)
                        // A link's copy of a persistent instance is ephemeral. The update must be
                        // refused, and must not register a new instance.
                        .filter(
                                one ->
                                        instance.ephemeral()
                                                || !one.ephemeral()
                                                || CopyMark.isOfLink(one));
        if (current.isPresent() && !setsEnabled) {
            renew(caller, service, current.get());
            if (changesNothing(instance, current.get())) {
                return CompletableFuture.completedStage(null);
            }
        }
        if (current.isPresent() || !instance.enabled()) {
            return overrideAddress(caller, service, instance, setsEnabled);
        }
        // Register the missing instance. It starts as disabled if an operator has disabled its
        // address earlier. If the request says enabled=true, enable the address again.
        return register(caller, service, instance)
                .thenCompose(
                        _ ->
                                !setsEnabled || isEnabled(service, instance)
                                        ? CompletableFuture.completedStage(null)
                                        : overrideAddress(caller, service, instance, true));
    }

    /**
     * Overrides the enabled state, the weight and the metadata of an address. The override also
     * applies to an instance that registers later. Fails with {@code NotFound} if the service does
     * not exist.
     */
    public CompletionStage<Void> override(
            Caller caller, ServiceName service, Instance instance, boolean setsEnabled) {
        writer.requireWrite(caller, service);
        if (stateMachine.findConclusively(service).isEmpty()) {
            throw FaultException.notFound(Topic.SERVICE, service.grouped());
        }
        return overrideAddress(caller, service, instance, setsEnabled);
    }

    private CompletionStage<Void> overrideAddress(
            Caller caller, ServiceName service, Instance instance, boolean setsEnabled) {
        requireValid(caller, service, List.of(instance));
        return appendOverride(
                caller,
                new AdjustOverride(
                                service,
                                instance.address(),
                                setsEnabled ? Optional.of(instance.enabled()) : Optional.empty(),
                                Optional.of(instance.weight()),
                                Optional.of(new TreeMap<>(instance.metadata())))
                        .withShortLived(true));
    }

    /**
     * Returns whether an update leaves the instance unchanged. Some clients send the same update
     * again and again instead of heartbeats. Such updates must not be written to the replicated
     * log.
     */
    private static boolean changesNothing(Instance update, Instance known) {
        return update.weight() == known.weight()
                && known.metadata().entrySet().containsAll(update.metadata().entrySet());
    }

    private boolean isEnabled(ServiceName service, Instance instance) {
        return findCurrent(service, instance).map(Instance::enabled).orElse(true);
    }

    /**
     * Records a heartbeat for the ephemeral instance that has the IP address and port of {@code
     * known}, if there is one.
     *
     * <p>{@code known} itself may be persistent. One address can have both kinds of instance, and a
     * lookup may return the persistent instance.
     */
    private void renew(Caller caller, ServiceName service, Instance known) {
        ClientId client = ClientId.address(known.ip(), known.port(), true);
        writer.append(new Renew(service, client, caller.socketIp(), runtime.steadyMillis()));
    }

    private Optional<Instance> findCurrent(ServiceName service, Instance instance) {
        return stateMachine.view(service).flatMap(view -> view.find(instance.address()));
    }

    /**
     * Overrides the weight, the enabled state or the metadata of an instance. Values that the
     * command does not contain stay unchanged.
     */
    public CompletionStage<Void> adjust(Caller caller, AdjustOverride command) {
        writer.requireWrite(caller, command.service());
        Instance.Address target = command.target();
        Instance known = view(command.service()).value().find(target).orElse(null);
        if (known == null) {
            throw FaultException.notFound(Topic.INSTANCE, target.ip() + ":" + target.port());
        }
        Instance weighted = known.withWeight(command.weight().orElse(known.weight()));
        FaultException.throwIfPresent(
                validator.addedMetadata(weighted, command.metadata().orElseGet(TreeMap::new)));
        CompletionStage<Void> adjusted = appendOverride(caller, command);
        return caller.isOperatorTool() && command.enabled().orElse(false)
                ? adjusted.thenCompose(_ -> followRegistration(caller, command))
                : adjusted;
    }

    /**
     * Ends the override of an instance that an operator has switched on again. The override would
     * otherwise keep the instance on when its client disables it, for example before a shutdown.
     */
    private CompletionStage<Void> followRegistration(Caller caller, AdjustOverride command) {
        return stateMachine
                .withoutNeedlessEnabling(command.service(), command.target())
                .thenCompose(
                        cleanup ->
                                cleanup.map(one -> writer.append(one, caller.deadline()))
                                        .orElse(CompletableFuture.completedStage(null)))
                // The instance is on in any case, and the console shows an override that remains.
                .exceptionally(_ -> null);
    }

    private CompletionStage<Void> appendOverride(Caller caller, AdjustOverride command) {
        writer.requireOriginals(command.service(), List.of(command.target()));
        return writer.append(caller, command);
    }

    /**
     * Deregisters the instance at an address. As in Nacos, this succeeds without effect if the
     * instance does not exist or was registered through a gRPC connection.
     */
    public CompletionStage<Void> deregister(
            Caller caller, ServiceName service, String ip, int port, boolean isEphemeral) {
        writer.requireWrite(caller, service);
        if (!isEphemeral) {
            return writer.append(caller, new Unpersist(service, ip, port));
        }
        ClientId client = ClientId.address(ip, port, true);
        return writer.append(caller, new Deregister(service, client, runtime.steadyMillis()))
                .thenRun(() -> logIfHeldByConnection(caller, service, ip, port));
    }

    private void logIfHeldByConnection(Caller caller, ServiceName service, String ip, int port) {
        Supplier<Optional<Instance>> listed =
                () -> localView(service).value().instances().findEphemeral(ip, port);
        Optional<Instance> kept = listed.get();
        if (kept.isEmpty()) {
            return;
        }
        var contacts = stateMachine.contacts(service, List.of(kept.get().address()));
        var _ =
                contacts.thenAccept(
                        heartbeats -> {
                            if (heartbeats.isEmpty() && listed.get().isPresent()) {
                                LOG.warn(
                                        "the instance was not deregistered, because only the gRPC"
                                                + " client that registered it can deregister it (to"
                                                + " stop calls to the instance, use pharos service"
                                                + " disable): service={} instance={} by={}",
                                        service,
                                        kept.get().address(),
                                        caller);
                            }
                        });
    }

    /**
     * Deregisters the instances of a service that a gRPC connection has registered. Does nothing if
     * there are none.
     *
     * @param addresses the addresses that the client wants to deregister. They are needed after a
     *     restart, when the instances may still belong to the client's previous connection.
     */
    public CompletionStage<Void> deregister(
            Caller caller,
            ServiceName service,
            ClientId connection,
            List<Instance.Address> addresses) {
        // A protected namespace does not block this call, because the client could also remove its
        // instances by closing the connection.
        writer.access().requireWrite(caller, service);

        return writer.append(
                caller, new Deregister(service, connection, addresses, runtime.steadyMillis()));
    }

    /** Allows a connection to register and subscribe. */
    public void connect(ClientId connection) {
        connections.add(connection);
    }

    /** Returns the number of connections that may register and subscribe. */
    public int connectionCount() {
        return connections.size();
    }

    /** Returns the number of addresses that send heartbeats. */
    public CompletionStage<Integer> heartbeatClients() {
        return stateMachine.heartbeatClients();
    }

    /** Returns the wall-clock time of the last contact with a client, in milliseconds. */
    public long heardAt(PublishedService published) {
        return runtime.millis() - runtime.steadyMillis() + published.heardMillis();
    }

    /**
     * Returns the registrations of all clients. A persistent instance has no client, so its address
     * is used as the client id.
     */
    public CompletionStage<List<PublishedService>> published() {
        return stateMachine
                .published()
                .thenApply(
                        ephemeral ->
                                Stream.concat(ephemeral.stream(), persistent().stream()).toList());
    }

    private List<PublishedService> persistent() {
        List<PublishedService> published = new ArrayList<>();
        for (EncodedValue<ServiceView> view : stateMachine.services()) {
            for (Instance instance : view.value().instances()) {
                if (!instance.ephemeral()) {
                    ClientId client = ClientId.address(instance.ip(), instance.port(), false);
                    ServiceName service = view.value().name();
                    published.add(new PublishedService(client, service, List.of(instance), 0));
                }
            }
        }
        return published;
    }

    /** Returns the connections that may register and subscribe. */
    public Set<ClientId> connections() {
        return Set.copyOf(connections);
    }

    /** Stops removing the instances of closed connections. Call this when the node shuts down. */
    public void ignoreDisconnects() {
        ignoresDisconnects = true;
    }

    /** Reports a closed connection about whose client nothing more is known. */
    public void disconnect(ClientId connection, ConnectionEnd end) {
        disconnect(connection, end, CloseDetails.UNKNOWN);
    }

    /**
     * Reports a closed connection to the state machine. Retries until that succeeds, because no
     * client will send this request again.
     */
    public void disconnect(ClientId connection, ConnectionEnd end, CloseDetails details) {
        connections.remove(connection);
        if (ignoresDisconnects) {
            return;
        }
        Runnable retry = () -> disconnect(connection, end, details);
        CompletionStage<Void> done =
                writer.append(new Disconnect(connection, end, details, runtime.steadyMillis()));
        done.exceptionally(
                _ -> {
                    runtime.after(DISCONNECT_RETRY_DELAY, runtime.tasks(), retry);
                    return null;
                });
    }

    /**
     * Handles a heartbeat. If the instance is known, the answer is immediate. If the heartbeat
     * registers an unknown instance, the answer waits until the registration is complete.
     */
    public CompletionStage<HeartbeatRequest.Response> heartbeat(
            Caller caller, ServiceName service, HeartbeatRequest heartbeat) {
        writer.requireRenewal(caller, service);
        Optional<Instance> known =
                stateMachine
                        .view(service)
                        .flatMap(view -> findRenewed(view, heartbeat))
                        .filter(one -> !isCopyOfSender(one, heartbeat));
        // The heartbeat may have waited during a pause, so it must not register an instance.
        // A live client registers again if the answer says that its instance is unknown.
        // After a short pause, the heartbeat still renews a known instance. Another node may own
        // the instance, and the timeout at that node has kept running.
        if (stateMachine.isResuming()) {
            long delayMillis = stateMachine.maxDelayMillis();
            known.filter(one -> HeartbeatPolicy.of(one.metadata()).toleratesDelay(delayMillis))
                    .ifPresent(one -> renew(caller, service, one));
            return CompletableFuture.completedStage(answer(known.isPresent(), known));
        }
        if (known.isPresent()) {
            renew(caller, service, known.get());
            return CompletableFuture.completedStage(answer(true, known));
        }
        if (heartbeat.instance().isEmpty()) {
            return CompletableFuture.completedStage(answer(false, known));
        }
        return register(caller, service, heartbeat.instance().get())
                .thenApply(_ -> answer(true, heartbeat.instance()));
    }

    /**
     * Finds the instance that a heartbeat renews. If the heartbeat's cluster has no such instance,
     * searches all clusters by IP address and port. Some clients send no cluster name in their
     * heartbeats.
     */
    private static Optional<Instance> findRenewed(ServiceView service, HeartbeatRequest heartbeat) {
        Instance.Address at = heartbeat.address();
        return service.find(at).or(() -> service.instances().findEphemeral(at.ip(), at.port()));
    }

    /**
     * Returns whether an application sends a heartbeat for an address at which this cluster has
     * only a link's copy. The node then answers that the instance is unknown, so that the
     * application registers here.
     */
    private static boolean isCopyOfSender(Instance known, HeartbeatRequest heartbeat) {
        String link = CopyMark.linkOf(known);
        return !link.isEmpty()
                && !link.equals(heartbeat.instance().map(CopyMark::linkOf).orElse(""));
    }

    void requireRead(Caller caller, ServiceName service) {
        writer.access().requireRead(caller, service);
    }

    /**
     * Returns the service as this node currently knows it, even if the node may be missing
     * instances. Used for notifying subscribers.
     */
    public EncodedValue<ServiceView> localView(ServiceName service) {
        return orEmpty(service, stateMachine.find(service));
    }

    /**
     * Returns this node's current instance list of a service, for sending to a client. The list is
     * empty if this node does not know the service.
     */
    public ServiceList list(ServiceName service) {
        return stateMachine.list(service);
    }

    /**
     * Returns the current state of a service. If the service does not exist, the result has no
     * instances.
     *
     * <p>Throws a {@code FaultException} while this node may be missing instances of the service.
     */
    public EncodedValue<ServiceView> view(Caller caller, ServiceName service) {
        writer.access().requireRead(caller, service);
        return view(service);
    }

    /** Works like {@link #view(Caller, ServiceName)}, but checks no permission. */
    EncodedValue<ServiceView> view(ServiceName service) {
        return service.name().equals(DUBBO_PROBE)
                ? localView(service)
                : orEmpty(service, stateMachine.findConclusively(service));
    }

    private EncodedValue<ServiceView> orEmpty(
            ServiceName service, Optional<EncodedValue<ServiceView>> known) {
        return known.isPresent() ? known.get() : new EncodedValue<>(ServiceView.empty(service));
    }

    public NamespaceReads reads() {
        return reads;
    }

    public boolean isValidName(ServiceName service) {
        return validator.service(service).isEmpty();
    }

    /**
     * Returns the current instance list of a service for a client's query. The list is empty if the
     * service does not exist.
     *
     * <p>Throws a {@link FaultException} if a name is invalid or too long, or if {@link #view}
     * fails. As an exception, a caller that is not an SDK gets no error for an invalid name in
     * {@code clusters}.
     */
    public ServiceList query(Caller caller, ServiceName service, String clusters) {
        writer.access().requireRead(caller, service);
        reads.record(service.namespace(), caller);
        Optional<Fault> ofClusters =
                validator
                        .clusterList(clusters)
                        .filter(one -> caller.isSdk() || !(one instanceof Fault.Invalid));
        FaultException.throwIfPresent(validator.service(service).or(() -> ofClusters));
        var _ = view(service);
        return list(service);
    }

    /**
     * Returns the current state of a service, or empty if the service does not exist. Throws a
     * {@code FaultException} while this node may be missing instances of the service.
     */
    public Optional<EncodedValue<ServiceView>> find(Caller caller, ServiceName service) {
        writer.access().requireRead(caller, service);
        return stateMachine.findConclusively(service);
    }

    private static HeartbeatRequest.Response answer(boolean known, Optional<Instance> instance) {
        Map<String, String> metadata = instance.isPresent() ? instance.get().metadata() : Map.of();
        OptionalLong interval =
                metadata.containsKey(HeartbeatPolicy.INTERVAL_KEY)
                        ? OptionalLong.of(HeartbeatPolicy.of(metadata).intervalMillis())
                        : OptionalLong.empty();
        return new HeartbeatRequest.Response(known, interval);
    }

    private CompletionStage<Void> register(
            Caller caller,
            ServiceName service,
            ClientId client,
            List<Instance> sent,
            boolean sendsHeartbeats) {
        requireValid(caller, service, sent);
        List<Instance> instances = ids.withIds(service, sent);
        long now = runtime.steadyMillis();
        return writer.append(
                caller,
                new Register(
                        service,
                        client,
                        instances,
                        sendsHeartbeats,
                        info(caller, sendsHeartbeats),
                        now));
    }

    private static ClientInfo info(Caller caller, boolean sendsHeartbeats) {
        if (sendsHeartbeats) {
            return new ClientInfo(
                    caller.isSdk() ? Kind.STANDARD : Kind.SCRIPT,
                    SharedTexts.share(caller.socketIp()));
        }
        if (caller.agent().startsWith("Nacos-Python-Client")) {
            return ClientInfo.PYTHON;
        }
        return caller.agent().startsWith("Nacos-Rust-Client")
                ? ClientInfo.RUST
                : ClientInfo.STANDARD;
    }

    /** Throws if a registration of these instances would be refused as invalid. */
    public void requireValid(Caller caller, ServiceName service, List<Instance> instances) {
        FaultException.throwIfPresent(validator.service(service));
        for (Instance one : instances) {
            FaultException.throwIfPresent(
                    caller.isSdk() ? validator.instanceOfSdk(one) : validator.instance(one));
        }
    }

    private CompletionStage<Void> persist(Caller caller, ServiceName service, Instance instance) {
        requireValid(caller, service, List.of(instance));
        return writer.append(caller, new Persist(service, ids.withIds(service, instance)));
    }
}
