package dev.pharos.server.spi.cluster;

/**
 * Lets an operator control a cluster that has not been formed yet. Thread-safe and non-blocking.
 */
public interface FormationControl {
    /**
     * Forms the cluster without waiting for the given nodes. They can be added later, when they
     * start.
     *
     * @param nodes the nodes, in the format of the node list
     *     <p>Throws a {@code FaultException} if the list is invalid, the cluster is already
     *     founded, or this node is standalone.
     */
    void formWithout(String nodes);
}
