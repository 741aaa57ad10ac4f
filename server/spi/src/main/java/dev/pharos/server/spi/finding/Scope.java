package dev.pharos.server.spi.finding;

/** The part of the cluster that a finding is about. */
public enum Scope {
    /** The finding is true for the whole cluster, whichever node reports it. */
    CLUSTER,
    /**
     * The finding is true for the node that reports it. Other nodes may report the same problem,
     * such as an unreachable database.
     */
    OBSERVER,
    /** The finding is about the machine of the node that reports it, such as its disk. */
    MACHINE
}
