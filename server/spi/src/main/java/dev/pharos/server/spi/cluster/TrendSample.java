package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.NodeId;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * The state and the activity of one node in one minute.
 *
 * @param minute the number of minutes since 1970
 * @param term the Raft term, or 0 if the node knew no leader
 * @param instances the instances of the whole cluster that could receive calls
 * @param connections the gRPC connections of this node
 */
public record TrendSample(
        long minute, long term, long instances, long connections, Activity activity) {
    /** The work that a node has done in {@code millis} milliseconds. */
    public record Activity(long millis, long requests, long pushes, long missedPushes) {
        public static final Activity NONE = new Activity(0, 0, 0, 0);

        public Activity plus(Activity more) {
            return new Activity(
                    millis + more.millis,
                    requests + more.requests,
                    pushes + more.pushes,
                    missedPushes + more.missedPushes);
        }

        public Activity minus(Activity earlier) {
            return new Activity(
                    millis - earlier.millis,
                    requests - earlier.requests,
                    pushes - earlier.pushes,
                    missedPushes - earlier.missedPushes);
        }
    }

    /** Asks another node for its samples. The stage fails if the node does not answer. */
    public interface Peers {
        CompletionStage<List<TrendSample>> since(NodeId node, long firstMinute);
    }

    public static long minuteOf(long epochMillis) {
        return TimeUnit.MILLISECONDS.toMinutes(epochMillis);
    }
}
