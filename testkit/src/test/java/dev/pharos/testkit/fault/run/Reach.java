package dev.pharos.testkit.fault.run;

/** How a fault affects the contact between providers and nodes. It selects the promises. */
enum Reach {
    /** Every provider stays in contact with its node. */
    NONE,

    /** Nodes fail, pause, or send their clients to other nodes. */
    NODE,

    /**
     * A node pauses for long. The Java client 1.4 waits for it, so all its providers can fall
     * silent.
     */
    PAUSED_NODE,

    /** All nodes are down, so the time of a dead provider starts when they run again. */
    NO_NODE,

    /** All nodes pause for so long that every provider loses contact. */
    ALL_NODES,

    /** The providers behind the proxy lose contact. */
    PROXY,

    /** Nodes lose contact with each other. Such a fault may hide any living provider. */
    PARTITION;

    boolean movesClients() {
        return this == NODE || this == PAUSED_NODE || this == NO_NODE;
    }
}
