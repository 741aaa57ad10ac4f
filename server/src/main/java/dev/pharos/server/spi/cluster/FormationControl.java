package dev.pharos.server.spi.cluster;

/** Operator control over a cluster that is not founded yet. Thread: any; never blocks. */
public interface FormationControl {
    /**
     * Founds the cluster without waiting for these nodes; they can be added when they start later.
     *
     * @param nodes in the format of the seed list
     *     <p>Throws: {@code FaultException} if the list is invalid, the cluster is already founded,
     *     or this node is standalone.
     */
    void formWithout(String nodes);
}
