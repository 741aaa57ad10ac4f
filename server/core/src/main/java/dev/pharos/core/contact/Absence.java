package dev.pharos.core.contact;

/**
 * The absence of one client. It decides what a {@link Witness} proves about that client.
 *
 * @param sinceMillis the start of the absence
 * @param evidenceFromMillis the time from which a fault would have silenced other providers too.
 *     Earlier contacts prove nothing.
 * @param lastReturnMillis the latest return of a provider that was lost together with this client
 */
public record Absence(
        String path,
        LossCause cause,
        long sinceMillis,
        long evidenceFromMillis,
        ReturnTime returnTime,
        long lastReturnMillis) {
    /** Returns whether the client would be back by now, if it were on the path of this witness. */
    public boolean provesPathWorks(Witness witness) {
        return isHeard(witness) && (wasUndisturbed(witness) || hasWaitedOutReturn(witness));
    }

    /** Returns whether the witness has been in contact for the client's time to return. */
    private boolean hasWaitedOutReturn(Witness witness) {
        // Heartbeats do not notice a short restart of a proxy, so they count only from the close.
        long startMillis =
                cause.isClose() && witness.sendsHeartbeats()
                        ? Math.max(witness.sinceMillis(), sinceMillis)
                        : witness.sinceMillis();
        return witness.heardMillis() >= returnEndMillis(startMillis);
    }

    /**
     * Returns whether an instance of the client's service counts as in contact. If that instance
     * may have suffered the same fault, the client first gets its time to return.
     */
    public boolean countsAsInContact(Witness sibling) {
        boolean mayShareFault =
                sibling.hasReturned() || sibling.path().isEmpty() || sibling.path().equals(path);
        // The grace period was the time to return for the clients of an unreachable node.
        return (mayShareFault && cause != LossCause.NODE_UNREACHABLE)
                ? provesPathWorks(sibling)
                : isHeard(sibling);
    }

    /**
     * Returns the end of the time to return, if that time starts at {@code startMillis}. It starts
     * again with each return of another provider, because thousands of reconnects take longer.
     */
    public long returnEndMillis(long startMillis) {
        return Math.max(startMillis, lastReturnMillis) + returnTime.millis();
    }

    /**
     * Returns whether the client has had its time to return, counted from the start of its absence.
     */
    public boolean hasHadReturnTime(long nowMillis) {
        return nowMillis >= returnEndMillis(sinceMillis);
    }

    private boolean isHeard(Witness witness) {
        return witness.heardMillis() >= evidenceFromMillis;
    }

    private boolean wasUndisturbed(Witness witness) {
        // A busy node notices a close late, when other clients have already returned.
        long marginMillis = witness.hasReturned() ? Returns.TOGETHER_MILLIS : 0;
        return witness.sinceMillis() + marginMillis <= sinceMillis
                && !(cause.isClose() && witness.sendsHeartbeats());
    }
}
