package dev.pharos.testkit.simulation;

import dev.pharos.core.naming.Instance;
import java.util.BitSet;
import java.util.List;

/**
 * Instances of one client that one process of a node shows, and the registrations that it has shown
 * so far. A simulation asks millions of times, so a list of instances is searched only once.
 */
final class ShownInstances {
    final SimClient client;
    private final BitSet present = new BitSet();
    private final BitSet gone = new BitSet();
    private List<Instance> searched = List.of();
    private List<Instance> shown = List.of();

    ShownInstances(SimClient client) {
        this.client = client;
    }

    /** Takes the immutable list that the node now has of the client's service. */
    @SuppressWarnings("ReferenceEquality") // comparing the contents costs as much as the search
    void see(List<Instance> instances) {
        if (instances != searched) {
            searched = instances;
            shown = instances.stream().filter(one -> one.ip().equals(client.ip)).toList();
        }
    }

    boolean isShown() {
        return !shown.isEmpty();
    }

    boolean isNewestShown() {
        for (Instance instance : shown) {
            if (client.isNewest(instance)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the node has shown the client's latest registration. */
    boolean wasPresent() {
        return present.get(client.registrations());
    }

    void markPresent(boolean isPresent) {
        present.set(client.registrations(), isPresent);
    }

    /** Returns whether the node has removed the client's latest registration for good. */
    boolean isGone() {
        return gone.get(client.registrations());
    }

    void markGone() {
        gone.set(client.registrations());
    }
}
