package dev.pharos.core.replication;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The ephemeral registrations of one node, prepared for sending to another node. To save space, an
 * entry that the receiver already has is sent only as an id.
 *
 * @param versions the writes that the sender has seen
 * @param entries the entries that are new to the receiver
 * @param known the ids of the entries that the receiver has already seen
 * @param order the highest registration sequence number that the sender has seen
 */
public record ReplicaState(
        VersionVector versions, List<ReplicatedEntry> entries, Set<WriteId> known, long order) {
    public ReplicaState {
        entries = List.copyOf(entries);
        known = Collections.unmodifiableSet(new LinkedHashSet<>(known));
    }
}
