package dev.pharos.server.spi.finding;

/** How much a finding harms users. The most harmful impact comes first. */
public enum Impact {
    /** A node refuses or stalls writes, or cannot start. */
    NO_WRITES,
    /** The cluster may accept callers that it should refuse. */
    INSECURE,
    /** Data will be lost unless an operator acts in time. */
    LOSS_AHEAD,

    /** A node cannot be reached, or cannot work with the other nodes. */
    UNREACHABLE,
    /** A feature does not work, or will fail at the next restart or reconnect. */
    BROKEN,
    /** Everything works, but clients may get outdated answers now. */
    DEGRADED,
    /** Data was lost earlier, and everything works again. */
    LOSS,
    /** Everything works, but something has happened or a deadline is near. */
    WARNING,
    /** Everything works, but the set-up has a risk, which stays until an operator changes it. */
    ADVICE
}
