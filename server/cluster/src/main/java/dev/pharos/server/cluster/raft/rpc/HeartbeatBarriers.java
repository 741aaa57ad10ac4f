package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.NodeRuntime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Turns Raft's heartbeats into read barriers, so that members stay current without extra messages.
 *
 * <ol>
 *   <li>A follower adds the time of its own clock to each answer.
 *   <li>If a majority has answered heartbeats that were sent at time T or later, no other leader
 *       existed at T. So the leader's commit index covers all writes that were acknowledged before
 *       T.
 *   <li>The next heartbeat carries that index, and T on the follower's clock. A delayed message can
 *       only make T look older.
 * </ol>
 *
 * <p>The values travel in a protobuf field that JRaft ignores. Thread-safe.
 */
public final class HeartbeatBarriers {
    private static final int FIELD = 1_000;

    private final NodeRuntime runtime;
    private final long createdMillis;

    /**
     * A random number that is added to this node's clock in messages. It makes the times of an
     * earlier process invalid.
     */
    private final long origin;

    private final Map<NodeId, Answer> answers = new ConcurrentHashMap<>();
    private volatile Optional<Barrier> latest = Optional.empty();

    /**
     * States that the log entries up to {@code index} contain all writes that were acknowledged
     * before {@code startMillis}, on this node's clock.
     */
    public record Barrier(long startMillis, long index) {}

    /**
     * The last answer of a follower.
     *
     * @param clockOffset the follower's clock minus this node's clock. The travel time of the
     *     answer makes the value too low, but never too high.
     */
    private record Answer(long term, long sentMillis, Optional<Long> clockOffset) {}

    HeartbeatBarriers(NodeRuntime runtime) {
        this.runtime = runtime;
        this.createdMillis = runtime.steadyMillis();
        this.origin = runtime.random().nextLong();
    }

    public Optional<Barrier> latest() {
        return latest;
    }

    /**
     * Derives a new barrier from the answers of the followers. This node must have committed an
     * entry as the leader of {@code term}.
     *
     * @param groups the lists of voters that must each have a majority. There are two different
     *     lists during a membership change.
     */
    public void lead(NodeId self, long term, List<List<NodeId>> groups, LongSupplier commitIndex) {
        long start =
                groups.stream()
                        .mapToLong(voters -> majorityMillis(self, term, voters))
                        .min()
                        .orElseThrow();
        accept(new Barrier(start, commitIndex.getAsLong()));
    }

    private long majorityMillis(NodeId self, long term, List<NodeId> voters) {
        return voters.stream()
                .map(one -> one.equals(self) ? runtime.steadyMillis() : answeredMillis(one, term))
                .sorted(Comparator.reverseOrder())
                .skip(voters.size() / 2)
                .findFirst()
                .orElse(Long.MIN_VALUE);
    }

    private long answeredMillis(NodeId follower, long term) {
        Answer answer = answers.get(follower);
        return answer != null && answer.term == term ? answer.sentMillis : Long.MIN_VALUE;
    }

    private void accept(Barrier barrier) {
        if (barrier.startMillis >= createdMillis && barrier.startMillis <= runtime.steadyMillis()) {
            latest = Optional.of(barrier);
        }
    }

    /** Adds the leader's latest barrier to a heartbeat. Other requests are returned unchanged. */
    AppendEntriesRequest withBarrier(NodeId follower, AppendEntriesRequest request) {
        Answer answer = answers.get(follower);
        Optional<Barrier> barrier = latest;
        if (request.getEntriesCount() > 0
                || barrier.isEmpty()
                || answer == null
                || answer.clockOffset.isEmpty()) {
            return request;
        }
        long start = barrier.get().startMillis + answer.clockOffset.get();
        return request.toBuilder().setUnknownFields(fieldOf(start, barrier.get().index)).build();
    }

    /**
     * Reads the barrier of a heartbeat on a follower, and adds the follower's clock to the
     * response.
     */
    AppendEntriesResponse answer(AppendEntriesRequest request, AppendEntriesResponse response) {
        List<Long> values = valuesIn(request);
        if (values.size() >= 2) {
            accept(new Barrier(values.get(0) - origin, values.get(1)));
        }
        return response.toBuilder()
                .setUnknownFields(fieldOf(origin + runtime.steadyMillis()))
                .build();
    }

    /**
     * Records on the leader that a follower has answered a heartbeat. Other requests are ignored.
     */
    void answered(
            NodeId follower,
            AppendEntriesRequest request,
            long sentMillis,
            AppendEntriesResponse response) {
        if (request.getEntriesCount() == 0 && response.getTerm() == request.getTerm()) {
            Optional<Long> offset =
                    valuesIn(response).stream()
                            .findFirst()
                            .map(clock -> clock - runtime.steadyMillis());
            answers.put(follower, new Answer(request.getTerm(), sentMillis, offset));
        }
    }

    private static List<Long> valuesIn(Message message) {
        return message.getUnknownFields().getField(FIELD).getFixed64List();
    }

    private static UnknownFieldSet fieldOf(long... values) {
        var field = UnknownFieldSet.Field.newBuilder();
        for (long value : values) {
            field.addFixed64(value);
        }
        return UnknownFieldSet.newBuilder().addField(FIELD, field.build()).build();
    }
}
