package dev.pharos.core.replication;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * A snapshot of all ephemeral instances, without their heartbeat timers. A restarted node serves
 * these instances until their clients have registered again.
 *
 * @param state the registrations and the ids of the writes seen so far. The ids are needed to merge
 *     the snapshot with the state of other nodes. The writes of a standalone node have no ids.
 * @param refMillis an upper bound for the timestamps of all instance lists that were sent to
 *     clients, in milliseconds since 1970
 */
public record EphemeralSnapshot(ReplicaState state, long refMillis) {
    /** Snapshot of a node without registrations. */
    public static final EphemeralSnapshot EMPTY =
            new EphemeralSnapshot(
                    new ReplicaState(new VersionVector(), List.of(), new TreeSet<>(), 0), 0);

    /**
     * Returns a copy of the snapshot with later writes applied.
     *
     * @param writes this node's writes, in order and up to the latest write. Writes at the start of
     *     the list may already be in the snapshot.
     */
    public EphemeralSnapshot withWrites(List<Delta> writes) {
        ObservedRemoveMap tagged = new ObservedRemoveMap();
        tagged.restore(state);
        Map<RegistrationKey, ReplicatedEntry> untagged = new LinkedHashMap<>();
        state.entries().stream()
                .filter(entry -> !entry.isTagged())
                .forEach(entry -> untagged.put(entry.key(), entry));
        for (Delta write : writes) {
            if (!write.id().equals(ReplicatedEntry.UNTAGGED)) {
                var _ = tagged.receive(write);
                continue;
            }
            tagged.removeLocally(write.key());
            untagged.remove(write.key());
            if (write instanceof Delta.Put(ReplicatedEntry entry)) {
                untagged.put(entry.key(), entry);
            }
        }
        List<ReplicatedEntry> all = new ArrayList<>(tagged.all());
        all.addAll(untagged.values());
        return new EphemeralSnapshot(
                new ReplicaState(tagged.versions().copy(), all, new TreeSet<>(), tagged.order()),
                refMillis);
    }
}
