package dev.pharos.core.replication;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The ephemeral registrations of one node, prepared for sending to another node. The receiver has
 * reported which writes it has seen, so entries that it has seen are sent only as an id.
 *
 * @param versions the writes that the sender has seen
 * @param entries the sender's entries that the receiver has not seen
 * @param known the sender's entries that the receiver has seen, each given as the id of the write
 *     that created it
 * @param order the highest sequence number of any registration that the sender has seen
 */
public record ReplicaState(
        VersionVector versions, List<ReplicatedEntry> entries, Set<WriteId> known, long order) {
    public ReplicaState {
        entries = List.copyOf(entries);
        known = Collections.unmodifiableSet(new LinkedHashSet<>(known));
    }
}
