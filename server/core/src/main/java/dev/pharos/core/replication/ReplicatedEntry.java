package dev.pharos.core.replication;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.state.NamingState.Registrations.Registration;

/**
 * A replicated registration, together with the ids of the writes that created and last changed it.
 *
 * @param birth the id of the write that created the registration. A removal applies to all entries
 *     with the same birth, including updates that the removing node has not received yet.
 * @param id the id of the write that set this value
 * @param count the Lamport counter of that write, which is part of its timestamp
 */
public record ReplicatedEntry(
        RegistrationKey key, WriteId birth, WriteId id, long count, Value value) {
    /** Write id used by a standalone node, which does not number its writes. */
    public static final WriteId UNTAGGED = new WriteId(new NodeIncarnation(new NodeId(""), 0), 0);

    /**
     * The part of a registration that is replicated.
     *
     * @param home the id and the boot number of the node that the client is connected to. For an
     *     HTTP client, this is the node that wrote this value.
     * @param gone whether the registration is hidden because its heartbeats stopped while some
     *     nodes were unreachable. It is not removed yet, because the client may be sending its
     *     heartbeats to an unreachable node.
     */
    public record Value(Registration registration, NodeIncarnation home, boolean gone) {}

    /** Returns an entry written by a standalone node. */
    static ReplicatedEntry untagged(RegistrationKey key, Registration registration) {
        Value value = new Value(registration, UNTAGGED.incarnation(), false);
        return new ReplicatedEntry(key, UNTAGGED, UNTAGGED, 0, value);
    }

    public LamportTimestamp timestamp() {
        return new LamportTimestamp(
                value.registration().order(),
                birth.incarnation().node(),
                count,
                id.incarnation().node());
    }

    boolean isTagged() {
        return !id.equals(UNTAGGED);
    }

    boolean isOlderThan(LamportTimestamp other) {
        return timestamp().compareTo(other) < 0;
    }
}
