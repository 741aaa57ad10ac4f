package dev.pharos.core.replication;

import dev.pharos.core.model.Invariant;
import dev.pharos.core.replication.Delta.Put;
import dev.pharos.core.replication.Delta.Removal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A replicated map of registrations, built as an observed-remove CRDT. Each node writes to its own
 * copy, and all copies become equal once the nodes have exchanged their writes, in any order. If a
 * key has two values, the value with the higher timestamp wins.
 *
 * <p>Suppose that node A has an entry and node B does not. If B has seen the write that created the
 * entry, then B has removed the entry. Otherwise the entry has not reached B yet.
 *
 * <p>See Shapiro, Preguiça, Baquero and Zawirski, "Conflict-free Replicated Data Types", 2011.
 * Removal without tombstones follows Bieniusa et al., "An optimized conflict-free replicated set",
 * 2012.
 */
final class ObservedRemoveMap {
    private static final int REMOVALS_MAX = 1 << 12;

    private final TreeMap<RegistrationKey, ReplicatedEntry> entries = new TreeMap<>();
    private final TreeSet<RegistrationKey> gone = new TreeSet<>();
    private final VersionVector versions = new VersionVector();

    /**
     * The keys that were removed most recently, each with the timestamp of the removed value. If an
     * older value of such a key arrives late, it is rejected.
     */
    private final LinkedHashMap<RegistrationKey, LamportTimestamp> removals = new LinkedHashMap<>();

    private @Nullable NodeIncarnation self;
    private long seq;
    private long count;
    private long order;
    private long hash;
    private List<Delta> written = new ArrayList<>();

    /** A change of one key that was caused by another node's write. */
    record Change(
            RegistrationKey key,
            Optional<ReplicatedEntry> before,
            Optional<ReplicatedEntry> after) {}

    /**
     * Prepares this map for local writes.
     *
     * @param incarnation the current run of this node, which becomes part of each write id
     * @param newest a Lamport counter value. All new writes get higher values.
     */
    void startWriting(NodeIncarnation incarnation, long newest) {
        self = incarnation;
        seq = 0;
        count = Math.max(count, newest);
    }

    Optional<ReplicatedEntry> find(RegistrationKey key) {
        return Optional.ofNullable(entries.get(key));
    }

    Collection<ReplicatedEntry> all() {
        return Collections.unmodifiableCollection(entries.values());
    }

    /**
     * Returns the keys of the registrations that have expired but are only hidden, not yet removed.
     * See {@link ReplicatedEntry.Value#gone}.
     */
    List<RegistrationKey> findGone() {
        return List.copyOf(gone);
    }

    VersionVector versions() {
        return versions;
    }

    long count() {
        return count;
    }

    /**
     * Returns the highest sequence number of any registration seen so far, including removed
     * registrations.
     */
    long order() {
        return order;
    }

    Digest digest() {
        return new Digest(versions.copy(), hash);
    }

    /** Creates or replaces a registration. */
    ReplicatedEntry put(RegistrationKey key, ReplicatedEntry.Value value) {
        WriteId id = next();
        return startWriting(new ReplicatedEntry(key, id, id, ++count, value));
    }

    /**
     * Updates an existing registration. The entry keeps the id of the write that created it ({@code
     * birth}).
     */
    ReplicatedEntry update(RegistrationKey key, ReplicatedEntry.Value value) {
        ReplicatedEntry before = Objects.requireNonNull(entries.get(key), "registered");
        return startWriting(new ReplicatedEntry(key, before.birth(), next(), ++count, value));
    }

    private ReplicatedEntry startWriting(ReplicatedEntry entry) {
        store(entry);
        written.add(new Put(entry));
        return entry;
    }

    void remove(RegistrationKey key) {
        ReplicatedEntry before = entries.get(key);
        if (before != null) {
            delete(key);
            recordRemoval(key, before.timestamp());
            written.add(new Removal(next(), key, before.birth(), before.id(), before.timestamp()));
        }
    }

    /**
     * Removes an entry from this map without sending the removal to other nodes. Another node
     * learns of the removal only when it next merges the whole state of this node.
     */
    void removeLocally(RegistrationKey key) {
        delete(key);
    }

    /** Returns this node's writes since the last call, in order. */
    List<Delta> drain() {
        List<Delta> drained = written;
        written = new ArrayList<>();
        return drained;
    }

    /** Returns the number of writes that {@link #drain} would return. */
    int pendingWrites() {
        return written.size();
    }

    List<Delta> pendingWrites(int from) {
        return List.copyOf(written.subList(from, written.size()));
    }

    /** Applies a write of another node. A duplicate write has no effect. */
    Optional<Change> receive(Delta delta) {
        if (versions.covers(delta.id())) {
            return Optional.empty();
        }
        versions.add(delta.id());
        return switch (delta) {
            case Put(ReplicatedEntry entry) -> adopt(entry, find(entry.key()));
            case Removal removal -> {
                count = Math.max(count, removal.timestamp().count());
                order = Math.max(order, removal.timestamp().order());
                versions.add(removal.birth());
                versions.add(removal.removed());
                recordRemoval(removal.key(), removal.timestamp());
                yield find(removal.key())
                        .filter(before -> isRemovedBy(before, removal))
                        .map(this::without);
            }
        };
    }

    /**
     * Merges the next part of another node's state into this map. After the last part, this map
     * contains everything that the other node had. The merge goes in one direction only, so the
     * other node may still be missing writes from this map.
     *
     * @param max the maximum number of entries to change
     */
    List<Change> merge(StateMerge merge, int max) {
        count = Math.max(count, merge.count());
        order = Math.max(order, merge.remote().order());
        List<Change> changes = new ArrayList<>();
        List<ReplicatedEntry> part = merge.next(max);
        part.forEach(entry -> merge(merge, entry).ifPresent(changes::add));
        int left = max - part.size();
        List<ReplicatedEntry> removed =
                left == 0
                        ? List.of()
                        : entries.values().stream().filter(merge::hasRemoved).limit(left).toList();
        removed.forEach(before -> changes.add(without(before)));
        if (removed.size() < left) {
            // Merge the version vector only after all entries. The vector says which writes this
            // node has seen. If it listed an entry that is still missing here, other nodes would
            // think that this node had removed the entry.
            versions.merge(merge.remote().versions());
            merge.end();
        }
        return changes;
    }

    private Optional<Change> merge(StateMerge merge, ReplicatedEntry entry) {
        Optional<ReplicatedEntry> before = find(entry.key());
        Optional<Change> removal = before.filter(merge::hasRemoved).map(this::without);
        return versions.covers(entry.id()) ? removal : adopt(entry, before).or(() -> removal);
    }

    /**
     * Returns the state to send to another node.
     *
     * @param seen the writes that the other node has already seen
     */
    ReplicaState stateFor(VersionVector seen) {
        List<ReplicatedEntry> fresh = new ArrayList<>();
        Set<WriteId> known = new LinkedHashSet<>();
        for (ReplicatedEntry entry : entries.values()) {
            if (seen.covers(entry.id())) {
                known.add(entry.birth());
            } else {
                fresh.add(entry);
            }
        }
        return new ReplicaState(versions.copy(), fresh, known, order);
    }

    /** Loads a state from disk. Call this before any write is made or received. */
    void restore(ReplicaState state) {
        Invariant.check(entries.isEmpty(), "a snapshot can only be loaded into an empty map");
        versions.merge(state.versions());
        state.entries().stream().filter(ReplicatedEntry::isTagged).forEach(this::store);
        state.entries().forEach(entry -> count = Math.max(count, entry.count()));
    }

    /**
     * Stores an entry from another node, unless the entry is outdated. It is outdated if this map
     * has a newer value, or has already removed the registration.
     */
    private Optional<Change> adopt(ReplicatedEntry entry, Optional<ReplicatedEntry> before) {
        count = Math.max(count, entry.count());
        order = Math.max(order, entry.value().registration().order());
        boolean isSame = before.filter(b -> b.birth().equals(entry.birth())).isPresent();
        boolean isUpdateOfRemoved = !isSame && isUpdate(entry) && versions.covers(entry.birth());
        versions.add(entry.birth());
        boolean loses =
                find(entry.key()).filter(b -> !b.isOlderThan(entry.timestamp())).isPresent()
                        || isOlderThanRemoved(entry);
        if (isUpdateOfRemoved || loses) {
            return Optional.empty();
        }
        store(entry);
        return Optional.of(new Change(entry.key(), before, Optional.of(entry)));
    }

    private boolean isOlderThanRemoved(ReplicatedEntry entry) {
        LamportTimestamp removed = removals.get(entry.key());
        return removed != null && entry.isOlderThan(removed);
    }

    private void recordRemoval(RegistrationKey key, LamportTimestamp removed) {
        removals.merge(key, removed, (one, other) -> one.compareTo(other) > 0 ? one : other);
        if (removals.size() > REMOVALS_MAX) {
            removals.pollFirstEntry();
        }
    }

    private static boolean isUpdate(ReplicatedEntry entry) {
        return !entry.birth().equals(entry.id());
    }

    private static boolean isRemovedBy(ReplicatedEntry entry, Removal removal) {
        return entry.birth().equals(removal.birth()) || entry.isOlderThan(removal.timestamp());
    }

    private Change without(ReplicatedEntry before) {
        delete(before.key());
        return new Change(before.key(), Optional.of(before), Optional.empty());
    }

    private void store(ReplicatedEntry entry) {
        delete(entry.key());
        entries.put(entry.key(), entry);
        hash += hash(entry);
        order = Math.max(order, entry.value().registration().order());
        if (entry.value().gone()) {
            gone.add(entry.key());
        }
    }

    private void delete(RegistrationKey key) {
        ReplicatedEntry before = entries.remove(key);
        if (before != null) {
            hash -= hash(before);
            gone.remove(key);
        }
    }

    private WriteId next() {
        WriteId id =
                new WriteId(
                        Objects.requireNonNull(
                                self, "startWriting() must be called before the first write"),
                        ++seq);
        versions.add(id);
        return id;
    }

    private static long hash(ReplicatedEntry entry) {
        RegistrationKey key = entry.key();
        WriteId id = entry.id();
        return new StableHash()
                .add(key.service().namespace().id())
                .add(key.service().group())
                .add(key.service().name())
                .add(key.client().value())
                .add(id.incarnation().node().value())
                .add(id.incarnation().boot())
                .add(id.seq())
                .value();
    }
}
