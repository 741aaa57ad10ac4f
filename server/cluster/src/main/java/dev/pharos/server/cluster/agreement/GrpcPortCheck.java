package dev.pharos.server.cluster.agreement;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeDetails;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds members whose gRPC port is unreachable from other members. The members do not use that port
 * to talk to each other. So the cluster can look healthy although Nacos 2 and 3 clients cannot
 * connect to a member.
 *
 * <p>{@link #findings} blocks while it connects, and must not be called concurrently.
 */
final class GrpcPortCheck {
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final long OPEN_INTERVAL_MILLIS = 60_000;
    private static final long CLOSED_INTERVAL_MILLIS = 2_000;

    /**
     * The number of failed connection attempts in a row after which a port counts as unreachable.
     * One failure is not enough, because a member that shuts down closes its port some seconds
     * before it stops sending status reports.
     */
    private static final int FAILURES_NEEDED = 4;

    private final NodeRuntime runtime;

    /**
     * The result of the last connection attempt to each member. The key is the random id that a
     * member gets at each start.
     */
    private volatile Map<Long, Result> results = Map.of();

    private volatile List<NodeId> unreached = List.of();

    private record Result(int failuresInRow, long nextMillis) {}

    GrpcPortCheck(NodeRuntime runtime) {
        this.runtime = runtime;
    }

    /** Returns the members whose gRPC port this node cannot reach. Thread-safe. */
    List<NodeId> unreached() {
        return unreached;
    }

    /** Returns whether the last connection attempt to every member has succeeded. Thread-safe. */
    boolean areAllOpen() {
        return results.values().stream().allMatch(result -> result.failuresInRow() == 0);
    }

    /**
     * Returns a warning for each member whose gRPC port is unreachable from some other member. This
     * node's own port is included.
     */
    List<Finding> findings(ClusterObservation observation) {
        probe(observation);
        List<Finding> all = new ArrayList<>();
        finding(observation, observation.ownAddress(), observation.self()).ifPresent(all::add);
        for (SeedStatus seed : observation.reportingOthers()) {
            finding(observation, seed.seed().address(), seed.handshake().orElseThrow())
                    .ifPresent(all::add);
        }
        return all;
    }

    private Optional<Finding> finding(
            ClusterObservation observation, NodeAddress address, Handshake member) {
        List<NodeAddress> failing = new ArrayList<>();
        if (unreached.contains(member.id())) {
            failing.add(observation.ownAddress());
        }
        for (SeedStatus seed : observation.reportingOthers()) {
            if (seed.details()
                    .filter(its -> its.grpcUnreached().contains(member.id()))
                    .isPresent()) {
                failing.add(seed.seed().address());
            }
        }
        return failing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        FindingKind.MEMBER_GRPC_UNREACHABLE
                                .at(address)
                                .with("port", member.grpcPort())
                                .with("members", Phrase.list(failing)));
    }

    private void probe(ClusterObservation observation) {
        Map<Long, Result> next = new HashMap<>();
        List<NodeId> closed = new ArrayList<>();
        for (SeedStatus seed : observation.reportingOthers()) {
            if (seed.details().filter(NodeDetails::isServing).isEmpty()) {
                continue;
            }
            Handshake member = seed.handshake().orElseThrow();
            Result result = results.getOrDefault(member.boot(), new Result(0, Long.MIN_VALUE));
            if (runtime.steadyMillis() >= result.nextMillis()) {
                result =
                        connects(seed.seed().address().host(), member.grpcPort())
                                ? new Result(0, runtime.steadyMillis() + OPEN_INTERVAL_MILLIS)
                                : new Result(
                                        result.failuresInRow() + 1,
                                        runtime.steadyMillis() + CLOSED_INTERVAL_MILLIS);
            }
            next.put(member.boot(), result);
            if (result.failuresInRow() >= FAILURES_NEEDED) {
                closed.add(member.id());
            }
        }
        results = next;
        unreached = List.copyOf(closed);
    }

    private static boolean connects(String host, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
            return true;
        } catch (IOException | IllegalArgumentException _) {
            // IllegalArgumentException means that the peer reported an invalid port.
            return false;
        }
    }
}
