package dev.pharos.server.api.rpc;

/**
 * Counts how many redirected clients come back to this node. Not thread-safe.
 *
 * <p>A dead client never comes back, so it looks like a client that has found a better node. This
 * class therefore also judges the repeated redirects alone. A client that has come back is alive.
 */
final class RedirectOutcomes {
    /** Redirects are futile only after this many returns. */
    private static final int FUTILE_RETURNS = 24;

    /** Redirects are futile if at least this share of the redirected clients comes back. */
    private static final double FUTILE_SHARE = 0.9;

    private final Count all = new Count();
    private final Count repeated = new Count();

    private static final class Count {
        private int departed;
        private int returned;

        boolean isFutile() {
            return returned >= FUTILE_RETURNS && returned >= FUTILE_SHARE * departed;
        }
    }

    /** Counts the end of a redirected connection, whose client has come back so often before. */
    void departed(int earlierReturns) {
        all.departed++;
        repeated.departed += earlierReturns > 0 ? 1 : 0;
    }

    /** Counts the return of a redirected client, which has come back so often before. */
    void returned(int earlierReturns) {
        all.returned++;
        repeated.returned += earlierReturns > 0 ? 1 : 0;
    }

    boolean areFutile() {
        return all.isFutile() || repeated.isFutile();
    }
}
