package dev.pharos.core.replication;

import static dev.pharos.core.replication.ReplicatedEntry.UNTAGGED;

/**
 * A single change of an ephemeral registration, in the form in which it is sent to other nodes.
 * This package calls such a change a write.
 */
public sealed interface Delta {
    /** Returns the unique id of this write. */
    WriteId id();

    RegistrationKey key();

    /** Creates or updates the registration of one client for one service. */
    record Put(ReplicatedEntry entry) implements Delta {
        @Override
        public WriteId id() {
            return entry.id();
        }

        @Override
        public RegistrationKey key() {
            return entry.key();
        }
    }

    /**
     * Removes a registration, and any older registration with the same key. A newer registration is
     * kept, for example if the client has moved to another node.
     *
     * @param birth the id of the write that created the registration
     * @param removed the id of the registration's latest write that the removing node knew
     * @param timestamp the timestamp of the write {@code removed}
     */
    record Removal(
            WriteId id,
            RegistrationKey key,
            WriteId birth,
            WriteId removed,
            LamportTimestamp timestamp)
            implements Delta {
        /** Returns a removal by a standalone node, whose writes have no ids. */
        static Removal untagged(RegistrationKey key) {
            return new Removal(UNTAGGED, key, UNTAGGED, UNTAGGED, LamportTimestamp.NONE);
        }
    }
}
