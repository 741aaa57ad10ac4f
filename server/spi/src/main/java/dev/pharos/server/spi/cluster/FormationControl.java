package dev.pharos.server.spi.cluster;

/** Lets an operator control a cluster that has not been formed yet. Thread-safe. */
public interface FormationControl {
    /**
     * Forms the cluster without waiting for the given nodes. They can be added later, when they
     * start. Blocks while it asks these nodes over HTTP.
     *
     * <p>Throws a {@code FaultException} if the list is invalid, the cluster is already founded, or
     * this node is standalone. It also throws if one of the nodes is running and may have data.
     *
     * @param nodes the nodes, in the format of the node list
     */
    void formWithout(String nodes);
}
