package dev.pharos.server.state;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceList;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.core.naming.UnconfirmedInstance;
import dev.pharos.core.naming.health.HealthCheckState;
import dev.pharos.core.naming.state.ExpiryDecision;
import dev.pharos.core.naming.state.NamingState;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.naming.AddressFilter;
import dev.pharos.server.spi.naming.EventReason;
import dev.pharos.server.spi.naming.EventReason.Plain;
import dev.pharos.server.spi.naming.InstanceEvent;
import dev.pharos.server.spi.naming.InstanceEvent.Kind;
import dev.pharos.server.spi.naming.InstanceRecords;
import dev.pharos.server.spi.naming.InstanceRecords.Contact;
import dev.pharos.server.spi.naming.InstanceRecords.Removal;
import dev.pharos.server.spi.naming.LastChecks;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the instances of a service before and after a change. Records each difference as an
 * event with a reason, and writes a line to the log file. The cost depends on the number of
 * differences, not on the size of the service.
 *
 * <p>Only the state machine's writer may call this class.
 */
final class EventRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(NamingStateMachine.class);

    /** Events may use at most the maximum heap size divided by this number. */
    private static final int HEAP_DIVISOR = 64;

    private final NodeRuntime runtime;
    private final NamingState state;
    private final PendingRequests requests;
    private final LastChecks checks;
    private final HiddenRegistrations hidden;

    /** The recorded events. Their times are on the monotonic clock. */
    private final EventLog log = new EventLog(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);

    private final UnconfirmedEvents unconfirmed = new UnconfirmedEvents(log);

    /**
     * A change of one service.
     *
     * @param lastHeard the heartbeat times of the addresses that the change has removed
     */
    record Change(
            ChangeSource source,
            ServiceView before,
            ServiceView now,
            Map<ClientId, NamingState.Heartbeats> lastHeard) {}

    EventRecorder(
            NodeRuntime runtime, NamingState state, PendingRequests requests, LastChecks checks) {
        this.runtime = runtime;
        this.state = state;
        this.requests = requests;
        this.checks = checks;
        this.hidden = new HiddenRegistrations(state);
    }

    HiddenRegistrations hidden() {
        return hidden;
    }

    List<InstanceEvent> events(ServiceName service) {
        long offset = wallOffsetMillis();
        return log.of(service).stream().map(event -> event.at(event.atMillis() + offset)).toList();
    }

    List<Removal> removals(AddressFilter filter) {
        long offset = wallOffsetMillis();
        return log.removals(filter, InstanceRecords.REMOVALS_MAX).stream()
                .map(
                        one ->
                                new Removal(
                                        one.service(),
                                        one.event().at(one.event().atMillis() + offset)))
                .toList();
    }

    List<Contact> contacts(ServiceName service, List<Instance.Address> addresses) {
        long offset = wallOffsetMillis();
        List<Contact> all = new ArrayList<>();
        for (Instance.Address address : addresses) {
            Optional<LastChecks.Check> check = checks.find(service, address);
            if (check.isPresent()) {
                Optional<Long> at = Optional.of(check.get().steadyMillis() + offset);
                all.add(new Contact(address, at, Optional.of(check.get().outcome())));
            }
            state.findHeartbeats(service, client(address))
                    .map(heartbeats -> heartbeats.receivedMillis().map(at -> at + offset))
                    .ifPresent(at -> all.add(new Contact(address, at, Optional.empty())));
        }
        return all;
    }

    private long wallOffsetMillis() {
        return runtime.millis() - runtime.steadyMillis();
    }

    /** Records what has changed among the unconfirmed instances since the last expiry check. */
    void recordUnconfirmed(List<UnconfirmedInstance> current) {
        unconfirmed.update(current, runtime.steadyMillis());
    }

    void record(Change change) {
        InstanceList.Difference difference =
                change.before().instances().differenceTo(change.now().instances());
        for (Instance was : difference.before().values()) {
            if (!difference.after().containsKey(was.address())) {
                record(change, Kind.REMOVED, was);
            }
        }
        for (Instance is : difference.after().values()) {
            Instance was = difference.before().get(is.address());
            if (was == null) {
                recordRegistration(change, is);
                continue;
            }
            if (was.healthy() != is.healthy()) {
                record(change, is.healthy() ? Kind.HEALTHY : Kind.UNHEALTHY, is);
            }
            if (was.enabled() != is.enabled()) {
                record(change, is.enabled() ? Kind.ENABLED : Kind.DISABLED, is);
            }
        }
    }

    /**
     * Records a registration. If the new instance is unhealthy or disabled, also records an event
     * for that.
     */
    private void recordRegistration(Change change, Instance instance) {
        EventReason reason = record(change, Kind.REGISTERED, instance);
        if (!instance.healthy()) {
            add(change, Kind.UNHEALTHY, instance, reason);
        }
        if (!instance.enabled()) {
            boolean isOverridden =
                    state.findOverride(change.now().name(), instance.address()).disables();
            if (isOverridden) {
                hidden.add(
                        change.source(),
                        change.now().name(),
                        instance.address(),
                        runtime.steadyMillis());
            }
            add(change, Kind.DISABLED, instance, isOverridden ? Plain.EARLIER_OVERRIDE : reason);
        }
    }

    private EventReason record(Change change, Kind kind, Instance instance) {
        EventReason reason = reason(change, kind, instance);
        add(change, kind, instance, reason);
        if (kind == Kind.REMOVED || kind == Kind.UNHEALTHY) {
            unconfirmed.forget(change.now().name(), instance.address());
        }
        logReason(change.source(), reason)
                .ifPresent(words -> log(kind, instance, words, change.now()));
        return reason;
    }

    private void add(Change change, Kind kind, Instance instance, EventReason reason) {
        log.add(
                change.now().name(),
                new InstanceEvent(runtime.steadyMillis(), instance.address(), kind, reason));
    }

    private EventReason reason(Change change, Kind kind, Instance instance) {
        return switch (change.source()) {
            case ChangeSource.Applied(EphemeralCommand.Sweep _) when kind == Kind.REGISTERED ->
                    Plain.NODE_IN_REACH;
            case ChangeSource.Applied(var command) -> reason(command, change, instance);
            case ChangeSource.Committed(var command) ->
                    requests.find(command).orElseGet(() -> reason(command, change.now()));
            case ChangeSource.Replicated source ->
                    findForwarded(change, kind, instance)
                            .orElseGet(() -> reason(source, change, kind, instance));
            case ChangeSource.Answered(var from) ->
                    findForwarded(change, kind, instance)
                            .orElseGet(() -> new EventReason.Replicated(from, false));
            case ChangeSource.Liveness(_, var gone) ->
                    kind == Kind.REGISTERED
                            ? Plain.NODE_IN_REACH
                            : new EventReason.NodeOutOfReach(gone);
            case ChangeSource.Past _ ->
                    throw new IllegalArgumentException("replayed changes must not create events");
        };
    }

    /**
     * Guesses whether another node made this change because of missing heartbeats. Replicated
     * writes do not include a reason. The guess is useful when the node that knows the real reason
     * is down.
     */
    private boolean looksSilent(Change change, Kind kind, Instance instance) {
        return (kind == Kind.UNHEALTHY || kind == Kind.REMOVED)
                && !instance.healthy()
                && findHeartbeats(change, instance).isPresent();
    }

    private EventReason reason(EphemeralCommand command, Change change, Instance instance) {
        return switch (command) {
            case EphemeralCommand.Register _, EphemeralCommand.Deregister _ ->
                    requests.find(command).orElse(Plain.REQUEST_ELSEWHERE);
            case EphemeralCommand.Renew _ -> Plain.HEARTBEAT;
            case EphemeralCommand.Disconnect gone ->
                    new EventReason.ConnectionEnded(gone.client().value());
            case EphemeralCommand.Sweep _ ->
                    findDecision(change, instance)
                            .filter(ExpiryDecision::wasUnconfirmed)
                            .flatMap(EventRecorder::endOfProtection)
                            .or(() -> findHeartbeats(change, instance).map(this::silence))
                            .or(() -> findDecision(change, instance).map(EventRecorder::reason))
                            .orElse(Plain.CLIENT_NOT_BACK);
        };
    }

    private Optional<EventReason> findForwarded(Change change, Kind kind, Instance instance) {
        return requests.findForwarded(change.now().name(), instance, kind == Kind.REMOVED);
    }

    /**
     * Returns why an unconfirmed instance is no longer kept, unless its usual timeout explains
     * that.
     */
    private static Optional<EventReason> endOfProtection(ExpiryDecision decision) {
        return switch (decision.verdict()) {
            case TIME_OVER -> Optional.of(Plain.UNCONFIRMED_TOO_LONG);
            case DISMISSED -> Optional.of(Plain.REMOVED_BY_OPERATOR);
            case ENOUGH_CONFIRMED -> Optional.of(Plain.ENOUGH_CONFIRMED);
            case DEAD, OBSOLETE, NOT_DUE, UNDECIDED, KEEP -> Optional.empty();
        };
    }

    private Optional<ExpiryDecision> findDecision(Change change, Instance instance) {
        return state.expiry().findDecision(change.now().name(), instance.address());
    }

    private static EventReason reason(ExpiryDecision decision) {
        return switch (decision.cause()) {
            case CONNECTION_BROKE, CONNECTION_TIMED_OUT ->
                    new EventReason.ConnectionEnded(decision.client().value());
            case NODE_AWAY, NODE_UNREACHABLE ->
                    new EventReason.NodeOutOfReach(List.of(decision.home()));
            case NO_HEARTBEAT, CONNECTION_SILENT, RECONNECTING, NODE_RESTARTED ->
                    Plain.CLIENT_NOT_BACK;
        };
    }

    private EventReason reason(
            ChangeSource.Replicated source, Change change, Kind kind, Instance instance) {
        return !source.isWholeState() && looksSilent(change, kind, instance)
                ? new EventReason.ProbablyNoHeartbeat(source.from())
                : new EventReason.Replicated(source.from(), source.isWholeState());
    }

    private EventReason silence(NamingState.Heartbeats heartbeats) {
        return new EventReason.NoHeartbeat(
                runtime.steadyMillis() - heartbeats.silentSinceMillis(),
                heartbeats.isSilentSinceContact());
    }

    /** Finds the heartbeat times of an instance, even if the change has removed the instance. */
    private Optional<NamingState.Heartbeats> findHeartbeats(Change change, Instance instance) {
        ClientId client = client(instance.address());
        return Optional.ofNullable(change.lastHeard().get(client))
                .or(() -> state.findHeartbeats(change.now().name(), client));
    }

    /**
     * Returns the reason for a change that no client requested from this node. The reason is either
     * a health check, or a request to another node.
     */
    private EventReason reason(PersistentCommand command, ServiceView service) {
        if (!(command instanceof PersistentCommand.MarkHealth mark)
                || !service.cluster(mark.target().cluster()).hasHealthCheck()) {
            return Plain.REQUEST_ELSEWHERE;
        }
        return checks.find(mark.service(), mark.target())
                .map(LastChecks.Check::outcome)
                .filter(
                        outcome ->
                                (outcome.result() == HealthCheckState.Result.ALIVE)
                                        == mark.healthy())
                .<EventReason>map(EventReason.Checked::new)
                .orElse(Plain.CHECK_ELSEWHERE);
    }

    private static ClientId client(Instance.Address address) {
        return ClientId.address(address.ip(), address.port(), true);
    }

    /**
     * Returns the reason to write to the log file. Returns empty for a client request, because the
     * code that handles the request already logs it.
     */
    private static Optional<String> logReason(ChangeSource source, EventReason reason) {
        return switch (source) {
            case ChangeSource.Applied(EphemeralCommand.Sweep _) ->
                    Optional.of(
                            switch (reason) {
                                case EventReason.ConnectionEnded(var connection) ->
                                        "connection ended: " + connection;
                                case EventReason.NodeOutOfReach(var nodes) ->
                                        "node out of reach: " + nodes;
                                case Plain.NODE_IN_REACH -> "node in reach";
                                case Plain.UNCONFIRMED_TOO_LONG -> "unconfirmed for too long";
                                case Plain.REMOVED_BY_OPERATOR ->
                                        "unconfirmed, removed by an operator";
                                case Plain.ENOUGH_CONFIRMED -> "enough confirmed instances";
                                default -> "silent";
                            });
            case ChangeSource.Applied(EphemeralCommand.Disconnect gone) ->
                    Optional.of("connection ended: " + gone.client());
            case ChangeSource.Applied(EphemeralCommand.Renew renew) ->
                    Optional.of("beats again: " + renew.client());
            case ChangeSource.Replicated(var from, _) -> Optional.of("told by node " + from);
            case ChangeSource.Liveness(var living, _) -> Optional.of("nodes in reach: " + living);
            case ChangeSource.Applied _,
                    ChangeSource.Committed _,
                    ChangeSource.Answered _,
                    ChangeSource.Past _ ->
                    Optional.empty();
        };
    }

    private static void log(Kind kind, Instance instance, String reason, ServiceView now) {
        if (kind != Kind.ENABLED && kind != Kind.DISABLED) {
            LOG.info(
                    "{} service={} instance={}:{} reason=\"{}\" instances={} healthy={}",
                    kind == Kind.REGISTERED ? "added" : kind.name().toLowerCase(Locale.ROOT),
                    now.name(),
                    instance.ip(),
                    instance.port(),
                    reason,
                    now.instances().size(),
                    now.instances().healthy());
        }
    }
}
