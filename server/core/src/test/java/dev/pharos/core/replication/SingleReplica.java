package dev.pharos.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.EphemeralCommand.Sweep;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.core.naming.state.NamingState;
import dev.pharos.core.replication.LiveNodes.Peer;
import dev.pharos.core.replication.LiveNodes.Presence;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Replica with its naming state, without a network. */
final class SingleReplica {
    final NamingState state = new NamingState(60_000, true);
    final ReplicatedNamingState replicatedNamingState = new ReplicatedNamingState(state);

    SingleReplica(NodeId id, long boot) {
        replicatedNamingState.joinCluster(new NodeIncarnation(id, boot), 0);
    }

    SingleReplica register(ClientId client, String... ips) {
        replicatedNamingState.apply(
                new Register(
                        ReplicatedNamingStateTest.ORDERS,
                        client,
                        List.of(ips).stream()
                                .map(ip -> Instance.at(ReplicatedNamingStateTest.ORDERS, ip, 80))
                                .toList(),
                        client.isEphemeralAddress(),
                        0));
        return this;
    }

    /** Sends this node's new writes to the other one. */
    void sendWritesTo(SingleReplica other) {
        assertThat(other.replicatedNamingState.applyInOrder(replicatedNamingState.drain(), 0))
                .isTrue();
    }

    void merge(SingleReplica other, long atMillis) {
        StateMerge merge =
                new StateMerge(
                        other.replicatedNamingState.stateFor(
                                replicatedNamingState.digest().versions()));
        while (!merge.isDone()) {
            replicatedNamingState.merge(merge, 1, atMillis);
        }
    }

    void observe(NodeId other, long boot, Presence presence, boolean complete) {
        observe(other, boot, presence, complete, 0);
    }

    void observe(NodeId other, long boot, Presence presence, boolean complete, long atMillis) {
        NavigableMap<NodeId, Peer> peers = new TreeMap<>();
        peers.put(other, new Peer(boot, presence));
        List<NodeId> living =
                presence == Presence.PRESENT
                        ? List.of(replicatedNamingState.incarnation().node(), other)
                        : List.of(replicatedNamingState.incarnation().node());
        observe(new LiveNodes(peers, living, complete, 0), atMillis);
    }

    void observe(LiveNodes liveNodes, long atMillis) {
        replicatedNamingState.updateLiveNodes(liveNodes, atMillis);
        while (!replicatedNamingState.update(1, atMillis)) {
            // one registration at a time
        }
        if (state.expiry().isUndecided()) {
            replicatedNamingState.apply(new Sweep(atMillis));
        }
    }

    List<Instance> instances() {
        return state.view(ReplicatedNamingStateTest.ORDERS)
                .<List<Instance>>map(ServiceView::instances)
                .orElse(List.of());
    }

    List<String> ips() {
        return instances().stream().map(Instance::ip).sorted().toList();
    }
}
