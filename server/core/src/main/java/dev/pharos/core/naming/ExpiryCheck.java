package dev.pharos.core.naming;

import dev.pharos.core.contact.Endpoint;
import dev.pharos.core.contact.Evidence;
import dev.pharos.core.contact.Loss;
import dev.pharos.core.contact.LossCause;
import dev.pharos.core.contact.LossCensus;
import dev.pharos.core.contact.Partition;
import dev.pharos.core.contact.PartitionHistory;
import dev.pharos.core.contact.PortProbes;
import dev.pharos.core.contact.PortState;
import dev.pharos.core.contact.RetentionRule;
import dev.pharos.core.contact.Verdict;
import dev.pharos.core.memory.SizedMap;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.UnconfirmedInstance.Reason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the registrations whose clients are lost, collects the evidence about them, and carries out
 * the verdicts of {@link RetentionRule}. Times are on the clock of {@link
 * EphemeralCommand#atMillis}.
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
    private final LossCensus census;
    private final PartitionHistory partitions;
    private final PortProbes probes = new PortProbes();
    private Map<Place, Release> releases = new LinkedHashMap<>();

    /** The lost registrations that the last check has found. */
    private List<LostRegistration> lost = List.of();

    /** The changes that the last check has decided, but has not made yet. */
    private final Deque<Change> pending = new ArrayDeque<>();

    private boolean isUndecided;
    private long noRemovalUntilMillis = Long.MIN_VALUE;

    /** See {@link #recordPeerWrites}. A standalone node never waits for peers. */
    private long peerWritesUntilMillis = Long.MAX_VALUE;

    private record Place(ServiceName service, Instance.Address address) {}

    private record Change(LostRegistration lost, Verdict verdict) {}

    ExpiryCheck(
            SizedMap<ServiceName, ServiceState> services,
            EphemeralServices ephemeral,
            LossCensus census,
            RetentionRule rule,
            boolean removesExpired) {
        this.services = services;
        this.ephemeral = ephemeral;
        this.census = census;
        this.rule = rule;
        this.removesExpired = removesExpired;
        this.partitions = new PartitionHistory(rule.maxMillis());
    }

    public PartitionHistory partitions() {
        return partitions;
    }

    /** See {@link LossCensus#recordNodeStop}. */
    public void recordNodeStop(long nowMillis) {
        census.recordNodeStop(nowMillis);
    }

    /**
     * Records that this node no longer waits for the writes that its peers made before {@code
     * untilMillis}.
     */
    public void recordPeerWrites(long untilMillis) {
        peerWritesUntilMillis = untilMillis;
    }

    /**
     * Returns whether this node must judge a connection that broke after the start of the last
     * completed wait for the peers' writes.
     */
    public boolean needsPeerWrites() {
        return lost.stream().anyMatch(one -> one.isJudgedHere() && lacksPeerWrites(one.loss()));
    }

    private boolean lacksPeerWrites(Loss loss) {
        return loss.cause() == LossCause.CONNECTION_BROKE
                && loss.sinceMillis() > peerWritesUntilMillis;
    }

    public PortProbes probes() {
        return probes;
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
    public Optional<Release> findRelease(ServiceName service, Instance.Address address) {
        return Optional.ofNullable(releases.get(new Place(service, address)));
    }

    /** Returns the instances that were unconfirmed at the last check, ordered by service. */
    public List<UnconfirmedInstance> unconfirmed(long nowMillis) {
        Map<Place, UnconfirmedInstance> all = new LinkedHashMap<>();
        lost.stream()
                .filter(one -> one.registration().isInService())
                .flatMap(one -> one.unconfirmed(nowMillis))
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
     * Makes the next check remove the unconfirmed instances about which this node decides, and
     * returns these instances.
     *
     * @param service the only service to change, or empty for all services
     */
    public List<UnconfirmedInstance> dismiss(Optional<ServiceName> service, long nowMillis) {
        List<LostRegistration> chosen =
                findLost(nowMillis).stream()
                        .filter(one -> one.isJudgedHere() && one.contact().kept != null)
                        .filter(one -> service.map(one.service().name::equals).orElse(true))
                        .toList();
        chosen.forEach(one -> pending.add(new Change(one, Verdict.DISMISSED)));
        return chosen.stream().flatMap(one -> one.unconfirmed(nowMillis)).toList();
    }

    /**
     * Makes the next pending changes. If no changes are pending, first checks all registrations.
     */
    void run(long nowMillis) {
        releases = new LinkedHashMap<>();
        if (pending.isEmpty()) {
            judgeAll(nowMillis);
        }
        for (int i = 0; i < CHANGES_MAX && !pending.isEmpty(); i++) {
            Change change = pending.remove();
            if (isStillLost(change.lost(), nowMillis)) {
                release(change.lost(), change.verdict(), nowMillis);
            }
        }
    }

    private void judgeAll(long nowMillis) {
        isUndecided = false;
        lost = findLost(nowMillis);
        List<LostRegistration> inService = new ArrayList<>();
        for (LostRegistration one : lost) {
            if (one.isJudgedHere() && isObsolete(one, nowMillis)) {
                pending.add(new Change(one, Verdict.OBSOLETE));
            } else if (one.registration().isInService()) {
                inService.add(one);
            }
        }
        census.startRound();
        inService.forEach(one -> one.addTo(census, nowMillis));
        census.count(this::isListed, nowMillis);
        var counts = new ProviderCounts(services.values(), census, inService);
        for (LostRegistration one : inService) {
            Verdict verdict = one.isJudgedHere() ? judge(one, counts, nowMillis) : Verdict.NOT_DUE;
            isUndecided |= verdict == Verdict.UNDECIDED;
            if (!verdict.keepsListed()) {
                pending.add(new Change(one, verdict));
            }
        }
    }

    private static boolean isStillLost(LostRegistration one, long nowMillis) {
        return one.isJudgedHere()
                && one.registration().equals(one.service().ephemeral.get(one.client()))
                && one.loss().equals(lossOf(one.service(), one.registration(), nowMillis));
    }

    private boolean isObsolete(LostRegistration one, long nowMillis) {
        return one.registration().isInService() ? one.isTakenOver() : mayRemove(one, nowMillis);
    }

    private List<LostRegistration> findLost(long nowMillis) {
        List<LostRegistration> found = new ArrayList<>();
        for (ServiceState service : services.values()) {
            service.ephemeral.forEach(
                    (client, registration) -> {
                        Loss loss = lossOf(service, registration, nowMillis);
                        if (loss != null && !registration.hidden) {
                            found.add(new LostRegistration(service, client, registration, loss));
                        }
                    });
        }
        return found;
    }

    private static @Nullable Loss lossOf(
            ServiceState service, ClientRegistration registration, long nowMillis) {
        ClientContact contact = registration.contact;
        if (!registration.sendsHeartbeats) {
            return contact.loss;
        }
        boolean isSilent =
                registration.owned
                        ? contact.isOverdue(registration.policy(service), nowMillis)
                        : contact.report(nowMillis) != null || contact.isHandingOver(nowMillis);
        return isSilent ? new Loss(LossCause.NO_HEARTBEAT, contact.lastHeardMillis) : null;
    }

    private boolean isListed(ServiceName name, Endpoint at) {
        ServiceState service = services.get(name);
        return service != null
                && service.view()
                        .instances()
                        .findEphemeral(at.ip(), at.port())
                        .filter(Instance::healthy)
                        .isPresent();
    }

    private Verdict judge(LostRegistration one, ProviderCounts counts, long nowMillis) {
        ClientContact contact = one.contact();

        ProviderCounts.OfService service = counts.ofService(one);
        int affected = service.callable() - service.confirmed();
        Evidence evidence =
                new Evidence(
                        one.loss().cause(),
                        rule.dueMillis(
                                one.loss(), deadlineMillis(one), ephemeral.restartGraceEndMillis()),
                        contact.redoDelayMillis,
                        partitions.explaining(one.loss(), nowMillis),
                        census.extent(one.client(), affected, counts::fleet, nowMillis),
                        lacksPeerWrites(one.loss()),
                        service.confirmed(),
                        service.callable());
        boolean isProbed = !contact.isOneOff && rule.needsProbe(evidence, nowMillis);
        Verdict verdict =
                rule.judge(evidence, isProbed ? probe(one) : PortState.UNKNOWN, nowMillis);
        if (verdict == Verdict.KEEP) {
            contact.kept =
                    new SilentClient.Kept(
                            reason(evidence), evidence.dueMillis() + rule.maxMillis());
        }
        return verdict;
    }

    private static long deadlineMillis(LostRegistration one) {
        return one.contact().deadlineMillis(one.registration().policy(one.service()));
    }

    /** Returns the best state among the ports of a registration, which may be a batch. */
    private PortState probe(LostRegistration one) {
        return one.registration().instances.stream()
                .map(instance -> probes.request(instance.endpoint()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static Reason reason(Evidence evidence) {
        if (evidence.partition() != Partition.NONE) {
            return Reason.NODE_UNREACHABLE;
        }
        return switch (evidence.cause()) {
            case NO_HEARTBEAT, CONNECTION_SILENT, CONNECTION_TIMED_OUT -> Reason.CLIENTS_SILENT;
            case CONNECTION_BROKE, RECONNECTING, MOVING -> Reason.CONNECTIONS_BROKE;
            case NODE_RESTARTED -> Reason.NODE_RESTARTED;
            case NODE_AWAY, NODE_UNREACHABLE -> Reason.NODE_UNREACHABLE;
        };
    }

    /** Takes the instances out of service, and remembers why. */
    private void release(LostRegistration one, Verdict verdict, long nowMillis) {

        ClientContact contact = one.contact();
        ClientRegistration registration = one.registration();
        ClientId client = one.client();
        var release =
                new Release(
                        client, one.loss().cause(), verdict, contact.kept != null, contact.home);
        registration
                .addresses()
                .forEach(at -> releases.put(new Place(one.service().name, at), release));
        contact.kept = null;

        if (!registration.owned) {
            ephemeral.hide(one.service(), client, registration);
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
                && (!one.contact().isRestored() || nowMillis >= ephemeral.restartGraceEndMillis());
    }

    private static boolean isExpired(LostRegistration one, long nowMillis) {
        HeartbeatPolicy policy = one.registration().policy(one.service());
        return nowMillis >= deadlineMillis(one)
                && policy.status(one.contact().lastHeardMillis, nowMillis)
                        == HeartbeatPolicy.Status.EXPIRED;
    }
}
