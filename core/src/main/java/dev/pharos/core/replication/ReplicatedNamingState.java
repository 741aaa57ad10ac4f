package dev.pharos.core.replication;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.GracePeriod;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.NamingOutcome;
import dev.pharos.core.naming.NamingState;
import dev.pharos.core.naming.NamingState.Registrations.Registration;
import dev.pharos.core.replication.LiveNodes.Presence;
import dev.pharos.core.replication.ReplicatedEntry.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Naming state as one of several equal replicas: changes of its ephemeral instances by commands
 * become writes for the other nodes, and their writes are applied here.
 *
 * <p>On a standalone node ({@link #joinCluster} is never called) writes have no ids, and serve only
 * to keep a {@link EphemeralSnapshot} up to date.
 *
 * <p>Two facts are decided by this node alone, because only it observes them: that a connection to
 * it is open, and that an address has just sent it a heartbeat. If another node's write contradicts
 * them, a new write restores them; an explicit deregistration, however, stands.
 *
 * <p>Unit: {@code atMillis} is the time of the commands' clock. Thread: one at a time.
 */
public final class ReplicatedNamingState {
    /**
     * Gap left in counters at a start, because the last writes before a kill may be missing in the
     * snapshot on disk.
     */
    private static final long COUNT_LEAP = 1_000_000;

    /**
     * Time after which nodes that are connected again have told each other which addresses they
     * hear. Unit: milliseconds.
     */
    private static final long ADDRESS_EXCHANGE_MILLIS = 10_000;

    /**
     * Silence after which an address counts as gone although some connection between nodes is down:
     * other nodes reach both ends, and would have passed on its heartbeats. Unit: milliseconds.
     */
    private static final long GONE_MILLIS = 3_600_000;

    /** Addresses that one sweep removes at most; nobody sees them, so the others can wait. */
    private static final int REMOVED_MAX = 500;

    /** Number of {@link #endedRun}, which no start has. */
    private static final long ENDED_BOOT = 0;

    private final NamingState naming;
    private final ObservedRemoveMap map = new ObservedRemoveMap();

    /** Emptied entry by entry: {@code clear} would take as long as the largest batch ever was. */
    private final SequencedMap<RegistrationKey, Boolean> changed = new LinkedHashMap<>();

    private TreeMap<NodeIncarnation, Presence> presences = new TreeMap<>();

    /** Registrations that are not yet shown as the liveness of their nodes requires. */
    private final LinkedHashSet<RegistrationKey> outdated = new LinkedHashSet<>();

    private @Nullable NodeIncarnation incarnation;
    private LiveNodes liveNodes = new LiveNodes(new TreeMap<>(), List.of(), true);
    private RendezvousHash owners = new RendezvousHash(List.of());
    private long addressesKnownMillis;

    /** Time since when every other node has been heard, directly or through a node in reach. */
    private long linkedMillis = Long.MAX_VALUE;

    /**
     * Result of a command, with the writes it caused.
     *
     * @param writes sent back to the node that forwarded the command, so that it sees the change at
     *     once
     */
    public record AppliedCommand(NamingOutcome outcome, List<Delta> writes) {
        public AppliedCommand {
            writes = List.copyOf(writes);
        }
    }

    public ReplicatedNamingState(NamingState state) {
        this.naming = state;
        state.ephemeral()
                .setListener(
                        (service, client, silent) ->
                                changed.put(new RegistrationKey(service, client), silent));
    }

    /**
     * Makes this one of several replicas. Order: before anything is restored or applied.
     *
     * @param incarnation this start of the node; renumbered if a later one turns out to be known
     */
    public void joinCluster(NodeIncarnation incarnation, long atMillis, long graceMillis) {
        begin(incarnation, 0);
        naming.ephemeral().skipOrders(COUNT_LEAP);
        naming.ephemeral().keepRestored(new GracePeriod(atMillis, graceMillis));
        updateLiveNodes(LiveNodes.alone(incarnation.node()), atMillis);
    }

    /** Returns the current run of this node. Order: after {@link #joinCluster}. */
    public NodeIncarnation incarnation() {
        return Objects.requireNonNull(incarnation, "joined");
    }

    private void begin(NodeIncarnation incarnation, long newest) {
        this.incarnation = incarnation;
        map.startWriting(incarnation, newest + COUNT_LEAP);
    }

    public NamingOutcome apply(EphemeralCommand command) {
        NamingOutcome outcome = naming.apply(command);
        if (incarnation != null) {
            writeChanges(command.atMillis());
            if (command instanceof EphemeralCommand.Sweep sweep) {
                removeGone(sweep.atMillis());
            }
        }
        return outcome;
    }

    /** Returns the write that created the registration of this key, as known here. */
    public Optional<WriteId> findRegistration(RegistrationKey key) {
        return map.find(key).map(ReplicatedEntry::birth);
    }

    /**
     * Applies a deregistration, unless the client has registered again since {@link
     * #findRegistration} returned {@code registered}.
     */
    public NamingOutcome deregister(Deregister command, Optional<WriteId> registered) {
        return findRegistration(new RegistrationKey(command.service(), command.client()))
                        .equals(registered)
                ? apply(command)
                : NamingOutcome.DONE;
    }

    /** Applies a command on behalf of another node, and returns its writes too. */
    public AppliedCommand applyForwarded(EphemeralCommand command) {
        int before = map.pendingWrites();
        NamingOutcome outcome = apply(command);
        return new AppliedCommand(outcome, map.pendingWrites(before));
    }

    /** Returns this node's writes since the last call, in order. */
    public List<Delta> drain() {
        return incarnation == null ? untagged() : map.drain();
    }

    private List<Delta> untagged() {
        List<Delta> writes = new ArrayList<>();
        while (!changed.isEmpty()) {
            RegistrationKey key = changed.pollFirstEntry().getKey();
            writes.add(
                    naming.ephemeral()
                            .findRegistration(key.service(), key.client())
                            .<Delta>map(now -> new Delta.Put(ReplicatedEntry.untagged(key, now)))
                            .orElseGet(() -> Delta.Removal.untagged(key)));
        }
        return writes;
    }

    public Digest digest() {
        return map.digest();
    }

    /**
     * Compacts the version vector: earlier runs, and nodes that have left, are no longer counted.
     *
     * @param known the nodes that may write, this one included
     * @param others the version vector of each other node
     */
    public void compactVersions(Set<NodeId> known, List<VersionVector> others) {
        map.versions().compact(known, others);
    }

    /** Returns the state to send to a node that has already seen {@code seenThere}. */
    public ReplicaState stateFor(VersionVector seenThere) {
        return map.stateFor(seenThere);
    }

    /** Returns a snapshot of the ephemeral instances; {@code refMillis} is stored with it. */
    public EphemeralSnapshot snapshot(long refMillis) {
        if (incarnation != null) {
            return new EphemeralSnapshot(map.stateFor(new VersionVector()), refMillis);
        }
        NamingState.Registrations registrations = naming.registrations();
        List<ReplicatedEntry> all = new ArrayList<>();
        for (NamingState.Registrations.ServiceRegistrations service : registrations.services()) {
            for (Registration registration : service.registrations()) {
                all.add(
                        ReplicatedEntry.untagged(
                                new RegistrationKey(service.name(), registration.client()),
                                registration));
            }
        }
        return new EphemeralSnapshot(
                new ReplicaState(new VersionVector(), all, new TreeSet<>(), 0), refMillis);
    }

    /**
     * Restores a snapshot, with all its instances unconfirmed. Instances of a connection are
     * removed when a new connection has registered their addresses, or else after the grace period;
     * those that send heartbeats stay at least as long. Order: after the durable state, before any
     * command of a client.
     */
    public void restore(EphemeralSnapshot ephemeralSnapshot, long atMillis, long graceMillis) {
        naming.ephemeral().keepRestored(new GracePeriod(atMillis, graceMillis));
        if (incarnation != null) {
            map.restore(ephemeralSnapshot.state());
            long newest = map.versions().newestBoot(incarnation.node());
            begin(
                    newest < incarnation.boot() ? incarnation : incarnation.renumberedAfter(newest),
                    map.count());
            ephemeralSnapshot.state().entries().stream()
                    .filter(entry -> !entry.isTagged())
                    .forEach(this::adoptUntagged);
            map.all().forEach(entry -> show(entry, true, atMillis));
            naming.ephemeral().skipOrders(COUNT_LEAP);
        } else {
            ephemeralSnapshot.state().entries().stream()
                    .filter(entry -> !entry.value().gone())
                    .forEach(
                            entry ->
                                    naming.ephemeral()
                                            .adoptRemote(
                                                    entry.key().service(),
                                                    entry.value().registration(),
                                                    new NamingState.RegistrationStatus(
                                                            true, false, true, false),
                                                    atMillis));
        }
    }

    /** Takes over a registration from the time when this node was standalone. */
    private void adoptUntagged(ReplicatedEntry entry) {
        map.put(entry.key(), new Value(entry.value().registration(), endedRun(), false));
    }

    /**
     * Returns a run that counts as ended, so that a client that registers one of its addresses at
     * any node takes it over.
     */
    private NodeIncarnation endedRun() {
        return new NodeIncarnation(incarnation().node(), ENDED_BOOT);
    }

    /** Returns the nodes that have registrations from connections. */
    public Set<NodeId> connectionNodes() {
        Set<NodeId> nodes = new TreeSet<>();
        presences.keySet().forEach(home -> nodes.add(home.node()));
        return nodes;
    }

    /**
     * Applies writes of another node, in order.
     *
     * @return whether all were applied; if not, earlier writes are missing, and the node's whole
     *     state is needed
     */
    public boolean applyInOrder(List<Delta> writes, long atMillis) {
        for (Delta write : writes) {
            WriteId id = write.id();
            long upTo = map.versions().upTo(id.incarnation());
            if (id.seq() - 1 > upTo) {
                return false;
            }
            receive(write, atMillis);
        }
        renumberIfOutdated(map.versions());
        return true;
    }

    /**
     * Applies some writes of another node out of order: those that it returned for a forwarded
     * command.
     */
    public void applyOutOfOrder(List<Delta> writes, long atMillis) {
        writes.forEach(write -> receive(write, atMillis));
    }

    private void receive(Delta write, long atMillis) {
        Optional<ObservedRemoveMap.Change> change = map.receive(write);
        naming.ephemeral().raiseOrder(map.order());
        change.ifPresent(one -> resolve(one, atMillis));
    }

    /**
     * Merges the next part of another node's state into this one.
     *
     * @param max number of registrations that are changed at most
     * @return whether it was the last part
     */
    public boolean merge(StateMerge merge, int max, long atMillis) {
        // First: otherwise entries that the other node ignored would look as if removed there.
        renumberIfOutdated(merge.remote().versions());
        List<ObservedRemoveMap.Change> changes = map.merge(merge, max);
        naming.ephemeral().raiseOrder(map.order());
        changes.forEach(change -> resolve(change, atMillis));
        return merge.isDone();
    }

    /**
     * Starts a new run when other nodes know a later one of this node, or count this one as ended.
     * This case occurs after the data folder was lost or restored from an older copy, and means
     * that new writes may be taken for writes that were seen before. All entries of the old run are
     * written again under the new one.
     */
    private void renumberIfOutdated(VersionVector known) {
        NodeIncarnation before = incarnation();
        long newest = known.newestBoot(before.node());
        if (newest <= before.boot() && !known.isCompacted(before)) {
            return;
        }
        begin(before.renumberedAfter(newest), map.count());
        for (ReplicatedEntry entry : List.copyOf(map.all())) {
            Value value = entry.value();
            NodeIncarnation home = value.home().equals(before) ? incarnation() : value.home();
            Value now = new Value(value.registration(), home, value.gone());
            if (entry.birth().incarnation().equals(before)) {
                map.put(entry.key(), now);
            } else if (entry.id().incarnation().equals(before)) {
                map.update(entry.key(), now);
            }
        }
    }

    /**
     * Applies a change in the liveness of other nodes. Afterwards {@link #update} has to be called
     * until nothing is left.
     */
    public void updateLiveNodes(LiveNodes now, long atMillis) {
        if (now.complete() && !liveNodes.complete()) {
            addressesKnownMillis = atMillis + ADDRESS_EXCHANGE_MILLIS;
            naming.ephemeral().keepSilentUntil(addressesKnownMillis);
        }
        boolean isLinked =
                now.peers().values().stream().noneMatch(one -> one.presence() == Presence.HIDDEN);
        linkedMillis = isLinked ? Math.min(linkedMillis, atMillis) : Long.MAX_VALUE;
        liveNodes = now;
        RendezvousHash nodes = new RendezvousHash(now.living());
        if (!nodes.equals(owners)) {
            owners = nodes;
            naming.ephemeral().setOwned(this::isOwnerOf, atMillis);
        }
        TreeMap<NodeIncarnation, Presence> before = presences;
        presences = new TreeMap<>();
        for (ReplicatedEntry entry : List.copyOf(map.all())) {
            NodeIncarnation home = entry.value().home();
            if (entry.value().registration().sendsHeartbeats()) {
                continue;
            }
            Presence was = before.getOrDefault(home, Presence.AWAY);
            Presence is = presences.computeIfAbsent(home, _ -> presence(home, was));
            if (is == Presence.LOST || is != was) {
                outdated.add(entry.key());
            }
        }
    }

    /**
     * Shows, hides or drops registrations of connections to nodes whose liveness has changed.
     *
     * @param max their number at most
     * @return whether none is left
     */
    public boolean update(int max, long atMillis) {
        for (int i = 0; i < max && !outdated.isEmpty(); i++) {
            map.find(outdated.removeFirst())
                    .filter(entry -> !entry.value().registration().sendsHeartbeats())
                    .ifPresent(entry -> update(entry, atMillis));
        }
        return outdated.isEmpty();
    }

    private void update(ReplicatedEntry entry, long atMillis) {
        if (presences.get(entry.value().home()) == Presence.LOST) {
            map.removeLocally(entry.key());
            naming.ephemeral().dropRemote(entry.key().service(), entry.key().client());
        } else {
            show(entry, false, atMillis);
        }
    }

    private Presence presence(NodeIncarnation home, Presence before) {
        NodeIncarnation incarnation = incarnation();
        if (!home.node().equals(incarnation.node())) {
            return liveNodes.of(home, before);
        }
        return home.equals(incarnation) ? Presence.PRESENT : Presence.AWAY;
    }

    private boolean isOwnerOf(ClientId client) {
        return owners.of(client).equals(incarnation().node());
    }

    /** Turns the changes that commands made to the naming state into writes. */
    private void writeChanges(long atMillis) {
        while (!changed.isEmpty()) {
            Map.Entry<RegistrationKey, Boolean> first = changed.pollFirstEntry();
            writeChanges(first.getKey(), first.getValue(), atMillis);
        }
    }

    private void writeChanges(RegistrationKey key, boolean silent, long atMillis) {
        Optional<Registration> now =
                naming.ephemeral().findRegistration(key.service(), key.client());
        Optional<ReplicatedEntry> before = map.find(key);
        if (now.isPresent()) {
            write(key, now.get(), before);
        } else if (silent && before.isPresent() && !liveNodes.complete()) {
            show(map.update(key, markGone(before.get().value())), false, atMillis);
        } else {
            map.remove(key);
        }
    }

    private void write(RegistrationKey key, Registration now, Optional<ReplicatedEntry> before) {
        NodeIncarnation home = incarnation();
        if (!now.sendsHeartbeats() && before.isPresent()) {
            home = before.get().value().home();
        }
        if (home.equals(incarnation())
                && naming.ephemeral().isOrphaned(key.service(), key.client())) {
            home = endedRun();
        }
        Value value = new Value(now, home, false);
        boolean registered =
                before.filter(b -> b.value().registration().order() == now.order()).isEmpty();
        if (registered) {
            map.put(key, value);
        } else {
            map.update(key, value);
        }
        presences.putIfAbsent(home, presence(home, Presence.AWAY));
    }

    private Value markGone(Value value) {
        return new Value(withHealth(value.registration(), false), incarnation(), true);
    }

    /** Applies a change by another node, unless this node knows better; see the class comment. */
    private void resolve(ObservedRemoveMap.Change change, long atMillis) {
        RegistrationKey key = change.key();
        boolean isLive =
                change.before().filter(this::isConnectedHere).isPresent()
                        && naming.ephemeral()
                                .findRegistration(key.service(), key.client())
                                .isPresent();
        if (change.after().isEmpty()) {
            if (isLive) {
                map.put(key, change.before().orElseThrow().value());
            } else {
                naming.ephemeral().dropRemote(key.service(), key.client());
            }
            return;
        }
        ReplicatedEntry after = change.after().get();
        if (isLive) {
            map.update(key, change.before().orElseThrow().value());
        } else if (isConnectedHere(after)) {
            map.remove(key);
        } else if (isUnhealthy(after.value())
                && naming.ephemeral().isAliveHere(key.service(), key.client(), atMillis)) {
            Registration well = withHealth(after.value().registration(), true);
            show(map.update(key, new Value(well, incarnation(), false)), false, atMillis);
        } else {
            show(after, false, atMillis);
        }
    }

    /**
     * Returns whether the client is connected to this node, which alone decides when it is gone.
     */
    private boolean isConnectedHere(ReplicatedEntry entry) {
        return !entry.value().registration().sendsHeartbeats()
                && entry.value().home().equals(incarnation);
    }

    private static boolean isUnhealthy(Value value) {
        return value.registration().sendsHeartbeats()
                && (value.gone()
                        || !value.registration().instances().stream().allMatch(Instance::healthy));
    }

    private static Registration withHealth(Registration registration, boolean healthy) {
        return new Registration(
                registration.client(),
                registration.sendsHeartbeats(),
                registration.instances().stream()
                        .map(instance -> instance.withHealthy(healthy))
                        .toList(),
                registration.order());
    }

    private void show(ReplicatedEntry entry, boolean restored, long atMillis) {
        Value value = entry.value();
        Presence home = Presence.PRESENT;
        if (!value.registration().sendsHeartbeats()) {
            home = presences.computeIfAbsent(value.home(), one -> presence(one, Presence.AWAY));
        }
        naming.ephemeral()
                .adoptRemote(
                        entry.key().service(),
                        value.registration(),
                        new NamingState.RegistrationStatus(
                                restored || home != Presence.PRESENT,
                                value.gone() || home == Presence.HIDDEN,
                                value.home().node().equals(incarnation().node()),
                                value.home().boot() == ENDED_BOOT),
                        atMillis);
    }

    /**
     * Removes addresses marked as gone once no node can still be receiving their heartbeats: all
     * nodes have been connected for a while, or the silence has lasted long enough.
     */
    private void removeGone(long atMillis) {
        boolean addressesKnown = liveNodes.complete() && atMillis >= addressesKnownMillis;
        int removed = 0;
        for (RegistrationKey key : map.findGone()) {
            if (removed < REMOVED_MAX
                    && (addressesKnown || isLongGone(key, atMillis - GONE_MILLIS))
                    && isOwnerOf(key.client())) {
                map.remove(key);
                naming.ephemeral().dropRemote(key.service(), key.client());
                removed++;
            }
        }
    }

    private boolean isLongGone(RegistrationKey key, long sinceMillis) {
        return linkedMillis < sinceMillis
                && naming.ephemeral().isSilentSince(key.service(), key.client(), sinceMillis);
    }
}
