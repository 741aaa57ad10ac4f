package dev.pharos.core.naming.state;

import dev.pharos.core.contact.Evidence;
import dev.pharos.core.contact.Loss;
import dev.pharos.core.contact.LossCause;
import dev.pharos.core.contact.LostProvider;
import dev.pharos.core.contact.RetentionRule;
import dev.pharos.core.contact.RollCall;
import dev.pharos.core.contact.Verdict;
import dev.pharos.core.contact.Witness;
import dev.pharos.core.contact.Witnesses;
import dev.pharos.core.memory.SizedMap;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.HeartbeatPolicy;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.SilentClient;
import dev.pharos.core.naming.UnconfirmedInstance;
import dev.pharos.core.naming.UnconfirmedInstance.Reason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds the registrations whose clients are lost, and carries out the verdicts of {@link
 * RetentionRule}. Times are on the clock of {@link EphemeralCommand#atMillis}.
 */
public final class ExpiryCheck {
    /**
     * The maximum number of registrations that one step changes. Other commands can run between the
     * steps.
     */
    private static final int CHANGES_MAX = 500;

    private final SizedMap<ServiceName, ServiceState> services;
    private final EphemeralServices ephemeral;
    private final RetentionRule rule;
    private final boolean removesExpired;
    private final Witnesses witnesses = new Witnesses();
    private Map<Place, ExpiryDecision> decisions = new LinkedHashMap<>();

    /** The lost registrations that the last check has found. */
    private List<LostRegistration> lost = List.of();

    /** The changes that the last check has decided, but has not made yet. */
    private final Deque<Change> pending = new ArrayDeque<>();

    private RollCall rollCall = RollCall.NONE;
    private boolean isUndecided;
    private long noRemovalUntilMillis = Long.MIN_VALUE;

    private record Place(ServiceName service, Instance.Address address) {}

    /** A hidden gRPC registration whose node is reachable again. */
    private record Hidden(ServiceState service, ClientId client, ClientRegistration registration) {}

    private record Change(LostRegistration lost, Verdict verdict) {}

    ExpiryCheck(
            SizedMap<ServiceName, ServiceState> services,
            EphemeralServices ephemeral,
            RetentionRule rule,
            boolean removesExpired) {
        this.services = services;
        this.ephemeral = ephemeral;
        this.rule = rule;
        this.removesExpired = removesExpired;
    }

    public Witnesses witnesses() {
        return witnesses;
    }

    /** Returns this node's witnesses for a roll call. */
    public List<Witness> answer(RollCall call, long nowMillis) {
        return Witnesses.answer(call, new ProviderDirectory(services, nowMillis));
    }

    /** Returns the question whose answers the next check needs. */
    public RollCall rollCall() {
        return rollCall;
    }

    /**
     * Starts all timeouts again. Call this after a start or a pause of this node, because its
     * clients could not reach it.
     */
    public void startListening(long nowMillis) {
        ephemeral.restartTimeouts(nowMillis);
        rule.startListening(nowMillis);
    }

    /** Records how many nodes do not answer, although they may still be serving clients. */
    public void recordSilentNodes(int count, long nowMillis) {
        rule.recordSilentNodes(count, nowMillis);
    }

    /**
     * Returns whether an HTTP client is in contact on this side of a current or recent partition.
     * The other side has missed its heartbeats, and may have given it up.
     */
    public boolean isAliveOnThisSide(ServiceName name, ClientId client, long nowMillis) {
        ServiceState service = services.get(name);
        ClientRegistration known = service == null ? null : service.ephemeral.get(client);
        return service != null
                && known != null
                && rule.isPartitioned(nowMillis)
                && !known.contact.isRestored()
                && known.isInContact(service, nowMillis);
    }

    /**
     * Until {@code endMillis}, an instance without heartbeats is only marked as unhealthy, and is
     * not removed. Used after a network partition, when other nodes may still report heartbeats for
     * the instance.
     */
    public void keepSilentUntil(long endMillis) {
        noRemovalUntilMillis = endMillis;
    }

    /** Returns whether a verdict is open, so that the next check should run soon. */
    public boolean isUndecided() {
        return isUndecided || ephemeral.hasUncheckedLoss();
    }

    /** Returns whether the last check has made all its changes. */
    boolean isComplete() {
        return pending.isEmpty();
    }

    /** Returns why the last check has removed an instance, or has marked it as unhealthy. */
    public Optional<ExpiryDecision> findDecision(ServiceName service, Instance.Address address) {
        return Optional.ofNullable(decisions.get(new Place(service, address)));
    }

    /** Returns the instances that were unconfirmed at the last check, ordered by service. */
    public List<UnconfirmedInstance> unconfirmed() {
        Map<Place, UnconfirmedInstance> all = new LinkedHashMap<>();
        lost.stream()
                .filter(one -> one.isCurrent() && one.registration().isInService())
                .flatMap(LostRegistration::unconfirmed)
                .forEach(one -> all.put(new Place(one.service(), one.address()), one));
        return List.copyOf(all.values());
    }

    /** Returns what the other nodes need to know about this node's silent clients. */
    public List<SilentClient> reports(long nowMillis) {
        return lost.stream()
                .filter(one -> one.registration().owned || one.contact().isHandingOver(nowMillis))
                .filter(one -> isNews(one, nowMillis))
                .map(LostRegistration::toReport)
                .toList();
    }

    /**
     * Leaves out closed connections, which are replicated as writes. Also leaves out instances that
     * stay unhealthy forever because removals are turned off.
     */
    private boolean isNews(LostRegistration one, long nowMillis) {
        return one.contact().kept != null
                || one.loss().cause() == LossCause.CONNECTION_SILENT
                || (one.loss().cause() == LossCause.NO_HEARTBEAT
                        && (removesExpired || !isExpired(one, nowMillis)));
    }

    /**
     * Makes the next check remove the unconfirmed instances that this node may remove, and returns
     * these instances.
     *
     * @param service the only service to change, or empty for all services
     */
    public List<UnconfirmedInstance> dismiss(Optional<ServiceName> service, long nowMillis) {
        List<LostRegistration> chosen =
                findLost(_ -> {}, nowMillis).stream()
                        .filter(one -> one.isRemovableHere() && one.kept().isPresent())
                        .filter(one -> one.registration().isInService())
                        .filter(one -> service.map(one.service().name::equals).orElse(true))
                        .toList();
        chosen.forEach(one -> pending.add(new Change(one, Verdict.DISMISSED)));
        return chosen.stream().flatMap(LostRegistration::unconfirmed).toList();
    }

    /**
     * Makes the next pending changes. If no changes are pending, first checks all registrations.
     */
    void run(long nowMillis) {
        decisions = new LinkedHashMap<>();
        if (pending.isEmpty()) {
            judgeAll(nowMillis);
        }
        for (int i = 0; i < CHANGES_MAX && !pending.isEmpty(); i++) {
            Change change = pending.remove();
            if (isStillLost(change.lost(), nowMillis)) {
                recordDecision(change.lost(), change.verdict(), nowMillis);
            }
        }
    }

    private void judgeAll(long nowMillis) {
        isUndecided = false;
        lost = new ArrayList<>();
        List<LostRegistration> inService = new ArrayList<>();
        List<Hidden> hidden = new ArrayList<>();
        for (LostRegistration one : findLost(hidden::add, nowMillis)) {
            if (one.isJudgedHere() && isObsolete(one, nowMillis)) {
                pending.add(new Change(one, Verdict.OBSOLETE));
            } else if (one.registration().isInService()) {
                inService.add(one);
            }
            if (!one.registration().hidden) {
                lost.add(one);
            }
        }
        rollCall =
                (inService.isEmpty() && hidden.isEmpty())
                        ? RollCall.NONE
                        : judge(inService, hidden, nowMillis);
        if (rollCall.isEmpty()) {
            witnesses.clear();
        }
        rule.returns().forgetOld(nowMillis);
    }

    /** Returns the roll call for the instances that are due, but are still listed. */
    private RollCall judge(List<LostRegistration> inService, List<Hidden> hidden, long nowMillis) {
        var directory = new ProviderDirectory(services, nowMillis);
        List<LostProvider> providers =
                inService.stream().map(one -> one.toProvider(directory)).toList();
        var evidence = new Evidence(directory, providers, witnesses, rule.returns(), nowMillis);
        Set<ServiceName> asked = new LinkedHashSet<>();
        Set<String> paths = new LinkedHashSet<>();
        for (int i = 0; i < inService.size(); i++) {
            LostRegistration one = inService.get(i);
            if (one.isJudgedHere() && awaitsEvidence(one, providers.get(i), evidence, nowMillis)) {
                asked.add(one.service().name);
                paths.add(one.contact().path);
            }
        }
        for (Hidden one : hidden) {
            asked.add(one.service().name);
            long lostMillis = one.registration().contact.firstLossMillis;
            if (witnesses
                    .find(one.client())
                    .filter(it -> it.heardMillis() > lostMillis)
                    .isPresent()) {
                ephemeral.setHidden(one.service(), one.client(), one.registration(), false);
            }
        }
        paths.remove("");
        return new RollCall(List.copyOf(asked), List.copyOf(paths));
    }

    /** Records the verdict, and returns whether the instances stay although they are due. */
    private boolean awaitsEvidence(
            LostRegistration one, LostProvider provider, Evidence evidence, long nowMillis) {
        Verdict verdict = rule.judge(provider, evidence, nowMillis);
        long dueMillis = rule.dueMillis(provider);
        isUndecided |= verdict == Verdict.UNDECIDED;
        if (verdict == Verdict.KEEP) {
            one.contact().kept =
                    new SilentClient.Kept(
                            reason(one.loss().cause(), nowMillis), dueMillis + rule.maxMillis());
        } else if (!verdict.keepsListed()) {
            pending.add(new Change(one, verdict));
        }
        return verdict.keepsListed() && nowMillis >= dueMillis;
    }

    private Reason reason(LossCause cause, long nowMillis) {
        if (rule.isPartitioned(nowMillis) && cause != LossCause.CONNECTION_BROKE) {
            return Reason.NODE_UNREACHABLE;
        }
        return switch (cause) {
            case NO_HEARTBEAT, CONNECTION_SILENT, CONNECTION_TIMED_OUT -> Reason.CLIENTS_SILENT;
            case CONNECTION_BROKE, RECONNECTING -> Reason.CONNECTIONS_BROKE;
            case NODE_RESTARTED -> Reason.NODE_RESTARTED;
            case NODE_AWAY, NODE_UNREACHABLE -> Reason.NODE_UNREACHABLE;
        };
    }

    private static boolean isStillLost(LostRegistration one, long nowMillis) {
        return one.isRemovableHere()
                && one.isCurrent()
                && one.loss().equals(one.registration().findLoss(one.service(), nowMillis));
    }

    private boolean isObsolete(LostRegistration one, long nowMillis) {
        if (one.registration().hidden) {
            // The client's node was unreachable, and has now restarted without the connection.
            return one.loss().cause() == LossCause.NODE_RESTARTED;
        }
        return one.registration().isInService() ? one.isTakenOver() : mayRemove(one, nowMillis);
    }

    private List<LostRegistration> findLost(Consumer<Hidden> hidden, long nowMillis) {
        List<LostRegistration> found = new ArrayList<>();
        for (ServiceState service : services.values()) {
            service.ephemeral.forEach(
                    (client, registration) -> {
                        Loss loss = registration.findLoss(service, nowMillis);
                        if (loss != null) {
                            found.add(new LostRegistration(service, client, registration, loss));
                        } else if (registration.hidden && !registration.sendsHeartbeats) {
                            hidden.accept(new Hidden(service, client, registration));
                        }
                    });
        }
        return found;
    }

    /** Takes the instances out of service, and remembers why. */
    private void recordDecision(LostRegistration one, Verdict verdict, long nowMillis) {
        ClientContact contact = one.contact();
        ClientRegistration registration = one.registration();
        ClientId client = one.client();
        var decision =
                new ExpiryDecision(
                        client, one.loss().cause(), verdict, one.kept().isPresent(), contact.home);
        registration
                .addresses()
                .forEach(at -> decisions.put(new Place(one.service().name, at), decision));
        contact.kept = null;

        if (one.loss().cause() == LossCause.NODE_UNREACHABLE) {
            ephemeral.setHidden(one.service(), client, registration, true);
        } else if (!registration.sendsHeartbeats) {
            ephemeral.removeOrphan(one.service().name, client, registration);
        } else if (verdict == Verdict.DISMISSED || mayRemove(one, nowMillis)) {
            ephemeral.withdraw(client, one.service().name, true);
        } else {
            ephemeral.setHealthy(one.service(), client, registration, false);
        }
    }

    private boolean mayRemove(LostRegistration one, long nowMillis) {
        return removesExpired
                && isExpired(one, nowMillis)
                && nowMillis >= noRemovalUntilMillis
                && (!one.contact().isRestored() || nowMillis >= rule.restartGraceEndMillis());
    }

    private static boolean isExpired(LostRegistration one, long nowMillis) {
        HeartbeatPolicy policy = one.policy();
        return nowMillis >= one.contact().deadlineMillis(policy)
                && policy.status(one.contact().lastHeardMillis, nowMillis)
                        == HeartbeatPolicy.Status.EXPIRED;
    }
}
