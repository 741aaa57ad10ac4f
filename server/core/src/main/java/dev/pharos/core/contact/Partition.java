package dev.pharos.core.contact;

/**
 * Whether nodes that this node cannot reach may still be serving clients. A node that refuses
 * connections has stopped, so it does not count.
 */
public enum Partition {
    NONE,

    /** Some nodes do not answer, but they are too few to form a majority. */
    PARTIAL,

    /** A majority of the nodes does not answer, so this node is probably cut off. */
    CUT_OFF
}
