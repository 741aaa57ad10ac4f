package dev.pharos.core.replication;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.contact.LossCause;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.state.NamingState;
import dev.pharos.core.naming.state.NamingState.Registrations.Registration;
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
 * Replicates the ephemeral instances of a {@link NamingState} between nodes, without a leader. When
 * a command changes ephemeral instances, this class creates writes for the other nodes. It also
 * applies the writes of the other nodes.
 *
 * <p>A standalone node never calls {@link #joinCluster}. Its writes have no ids, and only keep an
 * {@link EphemeralSnapshot} up to date.
 *
 * <p>Only this node can know that a connection to it is open, or that it has just received a
 * heartbeat. If another node's write contradicts such a fact, this node corrects it with a new
 * write. An explicit deregistration is never reverted.
 *
 * <p>{@code atMillis} is always on the clock of {@link EphemeralCommand#atMillis}. Not thread-safe.
 */
public final class ReplicatedNamingState {
    /**
     * The amount that is added at startup to the counters of writes and registrations. After a
     * crash, the snapshot on disk may be missing the last writes, and the numbers of those writes
     * must not be reused.
     */
    private static final long COUNT_LEAP = 1_000_000;

    /**
     * How long nodes need to exchange their heartbeat information after a network partition has
     * ended.
     */
    private static final long ADDRESS_EXCHANGE_MILLIS = 10_000;

    /**
     * After this time without heartbeats, an instance is removed even during a partial network
     * partition.
     *
     * <p>In such a partition, nodes A and B cannot reach each other, but both can reach node C.
     * This time is long enough for A to learn from C about heartbeats that B receives.
     */
    private static final long GONE_MILLIS = 3_600_000;

    /**
     * The maximum number of expired addresses that one periodic cleanup removes. These addresses
     * are already hidden from clients, so the remaining ones can wait for the next cleanup.
     */
    private static final int REMOVED_MAX = 500;

    /**
     * The boot number of the placeholder that {@link #endedRun} returns. No real start of a node
     * has this number.
     */
    private static final long ENDED_BOOT = 0;

    private final NamingState naming;
    private final ObservedRemoveMap map = new ObservedRemoveMap();

    /**
     * The registrations that commands have changed. The value is true if the registration was
     * removed because its heartbeats stopped.
     *
     * <p>Remove the entries one by one. {@code clear} is slow if the map has ever been large.
     */
    private final SequencedMap<RegistrationKey, Boolean> changed = new LinkedHashMap<>();

    private TreeMap<NodeIncarnation, Presence> presences = new TreeMap<>();

    /**
     * The registrations that {@link #update} still has to process, because the node of their client
     * has become reachable or unreachable.
     */
    private final LinkedHashSet<RegistrationKey> outdated = new LinkedHashSet<>();

    private @Nullable NodeIncarnation incarnation;
    private LiveNodes liveNodes = new LiveNodes(new TreeMap<>(), List.of(), true, 0);
    private RendezvousHash owners = new RendezvousHash(List.of());
    private long addressesKnownMillis;

    /**
     * The time at which all other nodes became reachable, either directly or through a third node.
     */
    private long linkedMillis = Long.MAX_VALUE;

    /**
     * The result of a command, with the writes that it caused.
     *
     * @param writes the writes, which are sent back to the node that forwarded the command, so that
     *     it sees the change immediately
     */
    public record AppliedCommand(Outcome outcome, List<Delta> writes) {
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
     * Starts replication with the other nodes of a cluster. Call this before anything is restored
     * or applied.
     *
     * @param incarnation this node and the number of its current start. The number is raised later
     *     if another node knows a higher number for this node.
     */
    public void joinCluster(NodeIncarnation incarnation, long atMillis) {
        begin(incarnation, 0);
        naming.ephemeral().skipOrders(COUNT_LEAP);
        naming.expiry().startListening(atMillis);
        updateLiveNodes(LiveNodes.alone(incarnation.node()), atMillis);
    }

    /**
     * Returns the id of this node and the number of its current start. Call this after {@link
     * #joinCluster}.
     */
    public NodeIncarnation incarnation() {
        return Objects.requireNonNull(incarnation, "joined");
    }

    private void begin(NodeIncarnation incarnation, long newest) {
        this.incarnation = incarnation;
        map.startWriting(incarnation, newest + COUNT_LEAP);
    }

    public Outcome apply(EphemeralCommand command) {
        Outcome outcome = naming.apply(command);
        if (incarnation != null) {
            writeChanges(command.atMillis());
            if (command instanceof EphemeralCommand.Sweep sweep) {
                removeGone(sweep.atMillis());
            }
        }
        return outcome;
    }

    /**
     * Returns the id of the write that created the registration, or empty if this node does not
     * know the registration.
     */
    public Optional<WriteId> findRegistration(RegistrationKey key) {
        return map.find(key).map(ReplicatedEntry::birth);
    }

    /**
     * Applies a deregistration, unless the client has registered again in the meantime.
     *
     * @param registered the result of an earlier call to {@link #findRegistration}. The
     *     deregistration is skipped if that result has changed.
     */
    public Outcome deregister(Deregister command, Optional<WriteId> registered) {
        return findRegistration(new RegistrationKey(command.service(), command.client()))
                        .equals(registered)
                ? apply(command)
                : Outcome.DONE;
    }

    /**
     * Applies a command that another node has forwarded. Returns the outcome and the writes that
     * the command caused.
     */
    public AppliedCommand applyForwarded(EphemeralCommand command) {
        int before = map.pendingWrites();
        Outcome outcome = apply(command);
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
            Optional<Registration> now = registrationOf(key);
            writes.add(
                    now.isPresent()
                            ? new Delta.Put(ReplicatedEntry.untagged(key, now.get()))
                            : Delta.Removal.untagged(key));
        }
        return writes;
    }

    public Digest digest() {
        return map.digest();
    }

    /**
     * Compacts the version vector. Drops the counters that belong to earlier starts of a node, and
     * to nodes that have left.
     *
     * @param known the nodes that may write, including this node
     * @param others the version vector of each other node
     */
    public void compactVersions(Set<NodeId> known, List<VersionVector> others) {
        map.versions().compact(known, others);
    }

    /**
     * Returns the state to send to another node.
     *
     * @param seenThere the writes that the other node has already seen
     */
    public ReplicaState stateFor(VersionVector seenThere) {
        return map.stateFor(seenThere);
    }

    /** Returns a snapshot of the ephemeral instances; {@code refMillis} is stored with it. */
    public EphemeralSnapshot snapshot(long refMillis) {
        if (incarnation != null) {
            return new EphemeralSnapshot(map.stateFor(new VersionVector()), refMillis);
        }
        List<ReplicatedEntry> all = new ArrayList<>();
        for (var service : naming.registrations().services()) {
            for (Registration registration : service.registrations()) {
                RegistrationKey key = new RegistrationKey(service.name(), registration.client());
                all.add(ReplicatedEntry.untagged(key, registration));
            }
        }
        return new EphemeralSnapshot(
                new ReplicaState(new VersionVector(), all, new TreeSet<>(), 0), refMillis);
    }

    /**
     * Restores ephemeral instances from a snapshot, and gives their clients a grace period to come
     * back.
     *
     * <ul>
     *   <li>An instance of a gRPC client is judged when the period ends. It is removed earlier if a
     *       new connection registers its address.
     *   <li>An instance that sends heartbeats is kept at least until the period ends.
     * </ul>
     *
     * <p>Call this after the durable state is restored, and before any client command is applied.
     */
    public void restore(EphemeralSnapshot ephemeralSnapshot, long atMillis) {
        naming.expiry().startListening(atMillis);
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
            var status =
                    new NamingState.RegistrationStatus(
                            Optional.of(LossCause.NODE_RESTARTED),
                            false,
                            true,
                            ReplicatedEntry.UNTAGGED.incarnation().node());
            for (ReplicatedEntry entry : ephemeralSnapshot.state().entries()) {
                if (!entry.value().gone()) {
                    adopt(entry, status, atMillis);
                }
            }
        }
    }

    /** Adds a registration that was made while this node was standalone. */
    private void adoptUntagged(ReplicatedEntry entry) {
        map.put(entry.key(), new Value(entry.value().registration(), endedRun(), false));
    }

    /**
     * Returns a fake id that looks like this node's process before a restart. A registration gets
     * this id as its {@code home} if it is kept after its connection has closed. The id tells other
     * nodes that the connection is closed, so a new registration of the same address may replace
     * the old registration.
     */
    private NodeIncarnation endedRun() {
        return new NodeIncarnation(incarnation().node(), ENDED_BOOT);
    }

    /** Returns the nodes at which gRPC clients have registered instances. */
    public Set<NodeId> connectionNodes() {
        Set<NodeId> nodes = new TreeSet<>();
        presences.keySet().forEach(home -> nodes.add(home.node()));
        return nodes;
    }

    /**
     * Applies writes of another node, in order.
     *
     * @return false if earlier writes are missing. The caller must then fetch the whole state of
     *     that node.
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
     * Applies the writes in another node's reply to a forwarded command. Unlike {@link
     * #applyInOrder}, this works even if earlier writes of that node have not arrived yet.
     */
    public void applyOutOfOrder(List<Delta> writes, long atMillis) {
        writes.forEach(write -> receive(write, atMillis));
    }

    private void receive(Delta write, long atMillis) {
        Optional<ObservedRemoveMap.Change> change = map.receive(write);
        naming.ephemeral().raiseOrder(map.order());
        change.ifPresent(one -> resolve(one, false, atMillis));
    }

    /**
     * Merges the next part of another node's state into this state.
     *
     * @param max the maximum number of registrations to change
     * @return whether this was the last part
     */
    public boolean merge(StateMerge merge, int max, long atMillis) {
        // Fix an outdated boot number before merging. The other node ignores writes with an
        // outdated number, so its state lacks their registrations. The merge would then delete
        // these registrations here too.
        renumberIfOutdated(merge.remote().versions());
        List<ObservedRemoveMap.Change> changes = map.merge(merge, max);
        naming.ephemeral().raiseOrder(map.order());
        changes.forEach(change -> resolve(change, true, atMillis));
        return merge.isDone();
    }

    /**
     * Gives this node a higher boot number if its number is outdated. This happens after the data
     * folder was lost or restored from an old copy.
     *
     * <p>Other nodes may ignore writes that have an outdated boot number. So this method also
     * repeats this node's writes with the new number.
     *
     * @param known the version vector of another node. It shows that the number is outdated if it
     *     has a higher number for this node, or if {@link VersionVector#compact} has dropped the
     *     number.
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
     * Records which other nodes are reachable now. Afterwards, call {@link #update} until it
     * returns true.
     */
    public void updateLiveNodes(LiveNodes now, long atMillis) {
        if (now.complete() && !liveNodes.complete()) {
            addressesKnownMillis = atMillis + ADDRESS_EXCHANGE_MILLIS;
            naming.expiry().keepSilentUntil(addressesKnownMillis);
        }
        boolean isLinked =
                now.peers().values().stream().noneMatch(one -> one.presence() == Presence.HIDDEN);
        linkedMillis = isLinked ? Math.min(linkedMillis, atMillis) : Long.MAX_VALUE;
        LiveNodes earlier = liveNodes;
        liveNodes = now;
        naming.expiry().recordSilentNodes(now.silentNodes(), atMillis);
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
            Presence is = presences.computeIfAbsent(home, this::presence);
            if (is == Presence.LOST
                    || is != was
                    || now.hasRestarted(home) != earlier.hasRestarted(home)) {
                outdated.add(entry.key());
            }
        }
    }

    /**
     * Updates the registrations of gRPC clients after the status of their node has changed. They
     * are dropped if the node was removed. Otherwise the expiry check learns the new status.
     *
     * @param max the maximum number of registrations to update
     * @return whether all registrations are now up to date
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

    private Presence presence(NodeIncarnation home) {
        NodeIncarnation incarnation = incarnation();
        if (!home.node().equals(incarnation.node())) {
            return liveNodes.of(home);
        }
        return home.equals(incarnation) ? Presence.PRESENT : Presence.AWAY;
    }

    private boolean isOwnerOf(ClientId client) {
        return owners.of(client).equals(incarnation().node());
    }

    /**
     * Creates the writes that tell other nodes about the registrations that commands have changed.
     */
    private void writeChanges(long atMillis) {
        while (!changed.isEmpty()) {
            Map.Entry<RegistrationKey, Boolean> first = changed.pollFirstEntry();
            writeChanges(first.getKey(), first.getValue(), atMillis);
        }
    }

    private void writeChanges(RegistrationKey key, boolean silent, long atMillis) {
        Optional<Registration> now = registrationOf(key);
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
        presences.putIfAbsent(home, presence(home));
    }

    private Value markGone(Value value) {
        return new Value(withHealth(value.registration(), false), incarnation(), true);
    }

    /**
     * Applies a change from another node, unless this node knows that the change is wrong. For
     * example, the change removes an instance whose client is still connected to this node. This
     * node then undoes the change with a new write.
     */
    private void resolve(ObservedRemoveMap.Change change, boolean isMerge, long atMillis) {
        RegistrationKey key = change.key();
        boolean isLive =
                change.before().filter(this::isConnectedHere).isPresent()
                        && registrationOf(key).isPresent();
        if (change.after().isEmpty()) {
            // The client of a silent connection has probably reconnected elsewhere.
            if (isLive && !naming.ephemeral().isOrphaned(key.service(), key.client())) {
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
                && (naming.ephemeral().isAliveHere(key.service(), key.client(), atMillis)
                        || (isMerge
                                && naming.expiry()
                                        .isAliveOnThisSide(
                                                key.service(), key.client(), atMillis)))) {
            Registration well = withHealth(after.value().registration(), true);
            show(map.update(key, new Value(well, incarnation(), false)), false, atMillis);
        } else {
            show(after, false, atMillis);
        }
    }

    /**
     * Returns whether the client is connected to this node. If so, only this node decides when the
     * registration ends.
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
                registration.order(),
                registration.info());
    }

    private void show(ReplicatedEntry entry, boolean restored, long atMillis) {
        Value value = entry.value();
        NodeId home = value.home().node();
        Optional<LossCause> loss =
                value.registration().sendsHeartbeats()
                        ? Optional.of(LossCause.NODE_RESTARTED).filter(_ -> restored)
                        : lossAt(value.home());
        var status =
                new NamingState.RegistrationStatus(
                        loss, value.gone(), home.equals(incarnation().node()), home);
        adopt(entry, status, atMillis);
    }

    /**
     * Returns what has happened to the connections of one process of a node, or empty if they are
     * open.
     */
    private Optional<LossCause> lossAt(NodeIncarnation home) {
        Presence presence = presences.computeIfAbsent(home, this::presence);
        if (presence == Presence.PRESENT) {
            return Optional.empty();
        }
        if (presence == Presence.HIDDEN) {
            return Optional.of(LossCause.NODE_UNREACHABLE);
        }
        if (home.node().equals(incarnation().node())) {
            return Optional.of(LossCause.NODE_RESTARTED);
        }
        if (home.boot() == ENDED_BOOT) {
            return Optional.of(LossCause.CONNECTION_BROKE);
        }
        return Optional.of(
                liveNodes.hasRestarted(home) ? LossCause.NODE_RESTARTED : LossCause.NODE_AWAY);
    }

    private void adopt(
            ReplicatedEntry entry, NamingState.RegistrationStatus status, long atMillis) {
        Registration registration = entry.value().registration();
        naming.ephemeral().adoptRemote(entry.key().service(), registration, status, atMillis);
    }

    /**
     * Removes the instances that expired during a network partition. Until now they were only
     * hidden, because their heartbeats might have been going to an unreachable node.
     *
     * <p>They are removed when all nodes have been connected again for {@link
     * #ADDRESS_EXCHANGE_MILLIS}. For a partition that does not fully heal, see {@link
     * #GONE_MILLIS}.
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

    private Optional<Registration> registrationOf(RegistrationKey key) {
        return naming.ephemeral().findRegistration(key.service(), key.client());
    }
}
