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
 * @param state the registrations, and the ids of the writes that this node has seen. A cluster
 *     needs the ids to merge the states of its nodes. A standalone node has no write ids.
 * @param refMillis a time in milliseconds since 1970. Before the snapshot, no instance list was
 *     sent to a client with a later timestamp ({@code lastRefTime}).
 */
public record EphemeralSnapshot(ReplicaState state, long refMillis) {
    /** Snapshot of a node without registrations. */
    public static final EphemeralSnapshot EMPTY =
            new EphemeralSnapshot(
                    new ReplicaState(new VersionVector(), List.of(), new TreeSet<>(), 0), 0);

    /**
     * Returns a copy of the snapshot with later writes applied.
     *
     * @param writes the most recent writes, oldest first. The snapshot may already include the
     *     first few of them.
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
