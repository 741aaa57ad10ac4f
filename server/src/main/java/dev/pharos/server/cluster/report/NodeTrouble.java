package dev.pharos.server.cluster.report;

/**
 * Reason why a node is not fit to lead or to take clients.
 *
 * @param text for operators; empty if the node is fit
 */
public record NodeTrouble(Kind kind, String text) {
    public static final NodeTrouble NONE = new NodeTrouble(Kind.NONE, "");

    /** The part in trouble. The names are part of the reports between nodes. */
    public enum Kind {
        NONE,
        /** An operator has drained the node. */
        DRAIN,
        /** The node refuses writes, but its log works: its database is down, for example. */
        STORE,
        /** The node cannot keep up with the log, or is no member; it must not lead. */
        LOG
    }

    boolean isDrain() {
        return kind == Kind.DRAIN;
    }
}
