package dev.pharos.core.replication;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.NamingState.Registrations.Registration;

/**
 * A replicated registration, together with the ids of the writes that created and last changed it.
 *
 * @param birth the write that created the registration. Removing an entry removes all updates of
 *     that registration, even updates that the removing node has not seen.
 * @param id the write that set this value
 * @param count the Lamport counter of the write, which is part of its timestamp
 */
public record ReplicatedEntry(
        RegistrationKey key, WriteId birth, WriteId id, long count, Value value) {
    /** Write id used by a standalone node, which does not number its writes. */
    public static final WriteId UNTAGGED = new WriteId(new NodeIncarnation(new NodeId(""), 0), 0);

    /**
     * The part of a registration that is replicated.
     *
     * @param home the node that the client is connected to, with that node's boot number. An HTTP
     *     client has no connection, so its home is the node that wrote this value.
     * @param gone whether the registration expired for missing heartbeats while some nodes were
     *     unreachable. It is then hidden instead of removed, because the client may still be
     *     sending heartbeats to one of the unreachable nodes.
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
