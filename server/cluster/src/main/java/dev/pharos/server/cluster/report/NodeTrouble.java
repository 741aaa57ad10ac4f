package dev.pharos.server.cluster.report;

import dev.pharos.core.model.Phrase;

/**
 * The reason why a node should not be the leader or serve clients.
 *
 * @param text the explanation for operators, which is empty if the node is healthy
 */
public record NodeTrouble(Kind kind, Phrase text) {
    public static final NodeTrouble NONE = new NodeTrouble(Kind.NONE, Phrase.EMPTY);

    /**
     * The kind of problem. Do not rename the constants, because their names are sent to other
     * nodes.
     */
    public enum Kind {
        NONE,
        /** An operator has drained the node. */
        DRAIN,
        /**
         * The node refuses writes although its Raft log works, for example because its database is
         * down.
         */
        STORE,
        /**
         * The node cannot keep up with the Raft log, or is not a member. It must not become the
         * leader.
         */
        LOG
    }

    boolean isDrain() {
        return kind == Kind.DRAIN;
    }
}
