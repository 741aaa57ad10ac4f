package dev.pharos.core.replication;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The content of a replica, prepared for a node that has reported which writes it has seen. For
 * entries that the receiver has already seen, only an id is included.
 *
 * @param versions the writes that the sender has seen
 * @param entries the entries that the receiver has not seen
 * @param known the {@code birth} ids of all other entries
 * @param order the highest sequence number of any registration that the sender has seen
 */
public record ReplicaState(
        VersionVector versions, List<ReplicatedEntry> entries, Set<WriteId> known, long order) {
    public ReplicaState {
        entries = List.copyOf(entries);
        known = Collections.unmodifiableSet(new LinkedHashSet<>(known));
    }
}
