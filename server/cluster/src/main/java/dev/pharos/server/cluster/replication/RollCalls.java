package dev.pharos.server.cluster.replication;

import dev.pharos.core.contact.RetentionRule;
import dev.pharos.core.contact.RollCall;
import dev.pharos.core.contact.Witness;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.cluster.replication.ReplicationMessages.Kind;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.PeerNetwork.Topic;
import dev.pharos.server.spi.naming.EphemeralReplica;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Sends this node's {@link RollCall}s to its peers, and answers their roll calls. Nobody waits for
 * an answer. A missing answer only keeps an instance listed until the next roll call.
 */
final class RollCalls {
    /** With these limits, a roll call and its answer fit into one message. */
    private static final int SERVICES_MAX = 8_000;

    private static final int PATHS_MAX = 40_000;
    private static final int WITNESSES_MAX = 40_000;

    static final Format<RollCall> CALL =
            io ->
                    new RollCall(
                            io.list(
                                    call -> first(call.services(), SERVICES_MAX),
                                    NamingFields.SERVICE),
                            io.list(call -> first(call.paths(), PATHS_MAX), Formats.TEXT));

    private final NodeRuntime runtime;
    private final EphemeralReplica state;
    private final PeerNetwork network;
    private final Executor loop;

    /** The peers that have not answered the last roll call yet. Only the loop uses this set. */
    private final Set<NodeId> asked = new HashSet<>();

    RollCalls(NodeRuntime runtime, EphemeralReplication.Dependencies parts, Executor loop) {
        this.runtime = runtime;
        this.state = parts.state();
        this.network = parts.network();
        this.loop = loop;
    }

    /** Asks the reachable peers. Call this on the loop. */
    void ask(Collection<NodeId> peers, RollCall call) {
        byte[] message = Kind.ROLL_CALL.message(CALL, call);
        for (NodeId peer : peers.stream().filter(network::reaches).toList()) {
            if (asked.add(peer)) {
                ask(peer, message);
            }
        }
    }

    private void ask(NodeId peer, byte[] message) {
        long askedMillis = runtime.steadyMillis();
        Duration timeout = Duration.ofMillis(RetentionRule.ANSWER_MILLIS);
        var _ =
                network.request(peer, Topic.REPLICATION, message, timeout)
                        .whenCompleteAsync((_, _) -> asked.remove(peer), loop)
                        .thenAccept(
                                answer ->
                                        state.acceptWitnesses(
                                                peer,
                                                witnesses(askedMillis, runtime.steadyMillis())
                                                        .decode(ByteBuffer.wrap(answer))));
    }

    CompletionStage<byte[]> answer(ByteReader in) {
        return state.answer(CALL.read(in))
                .thenApply(
                        all -> {
                            long nowMillis = runtime.steadyMillis();
                            return witnesses(nowMillis, nowMillis)
                                    .encode(first(all, WITNESSES_MAX));
                        });
    }

    /**
     * Times are sent relative to the present, because each node has its own clock. The peer
     * measures them between the request and its answer. So the receiver assumes the latest possible
     * start of a contact, and its earliest possible end.
     */
    static Format<List<Witness>> witnesses(long earliestMillis, long latestMillis) {
        return Format.list(io -> witness(io, earliestMillis, latestMillis));
    }

    private static Witness witness(Fields<Witness> io, long earliestMillis, long latestMillis) {
        return new Witness(
                new ClientId(io.text(one -> one.client().value())),
                io.text(Witness::path),
                io.int64(one -> one.sinceMillis() - latestMillis) + latestMillis,
                io.int64(one -> one.heardMillis() - earliestMillis) + earliestMillis,
                io.flag(Witness::hasReturned));
    }

    private static <T> List<T> first(List<T> all, int max) {
        return all.subList(0, Math.min(all.size(), max));
    }
}
