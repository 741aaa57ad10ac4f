package dev.pharos.core.lock;

/**
 * The sender of a lock request.
 *
 * @param owner the name that the client gives itself. It is empty for clients up to version 3.2,
 *     which are identified only by their connection.
 */
public record Claimant(String owner, Session session) {
    /**
     * A sequence of lock requests on one connection. A new session begins whenever the client may
     * have missed a response.
     *
     * <p>Lock requests have no ids, so a retried or delayed request looks like a new request.
     * Sessions show when this can happen. Within a session, the client has received every response,
     * so no request is a retry or arrives out of order.
     *
     * @param connection a random number that identifies the connection
     * @param epoch the sequence number of the session within its connection
     * @param since the highest {@link Lock#number} that the node knew when the session began
     */
    public record Session(long connection, long epoch, long since) {}

    /** Returns whether both claimants are the same owner, even if their sessions differ. */
    boolean isSameOwner(Claimant other) {
        return owner.equals(other.owner)
                && (!owner.isEmpty() || session.connection == other.session.connection);
    }
}
