package dev.pharos.core.replication;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Content of a replica, to be sent to a node that has said which writes it has seen: entries that
 * it has seen are included only by id.
 *
 * @param versions the writes that the sender has seen
 * @param entries the entries that the receiver has not seen
 * @param known the registrations of all other entries
 * @param order the highest registration order that the sender has ever seen
 */
public record ReplicaState(
        VersionVector versions, List<ReplicatedEntry> entries, Set<WriteId> known, long order) {
    public ReplicaState {
        entries = List.copyOf(entries);
        known = Collections.unmodifiableSet(new LinkedHashSet<>(known));
    }
}
