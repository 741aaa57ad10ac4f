package dev.pharos.testkit.distribution;

import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.RaftRoles;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Three unpacked nodes on one machine, with the same list of their addresses. */
record ThreeUnpackedNodes(List<UnpackedNode> unpackedNodes) implements AutoCloseable {
    private static final int SIZE = 3;

    /** The leader and its term: on a busy machine another node may lead soon. */
    record Lead(UnpackedNode unpackedNode, long term) {}

    static List<UnpackedDistribution> unpack(Path folder) throws IOException, InterruptedException {
        List<UnpackedDistribution> homes = new ArrayList<>();
        for (int i = 1; i <= SIZE; i++) {
            homes.add(UnpackedDistribution.into(folder.resolve("node" + i).toAbsolutePath()));
        }
        return homes;
    }

    /**
     * Prepares nodes without data in these folders.
     *
     * @param host in each line of the list
     * @param ip address that the nodes resolve it to
     */
    static ThreeUnpackedNodes at(String host, String ip, List<UnpackedDistribution> homes)
            throws IOException {
        int first = FreePorts.forNodes(SIZE);
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < SIZE; i++) {
            lines.add(host + ":" + (first + i));
        }
        List<UnpackedNode> unpackedNodes = new ArrayList<>();
        for (int i = 0; i < SIZE; i++) {
            UnpackedDistribution home = homes.get(i);
            home.deleteData();
            Path conf = home.folder().resolve("conf");
            Files.writeString(
                    conf.resolve("application.properties"), "server.port=" + (first + i) + "\n");
            Files.write(conf.resolve("cluster.conf"), lines);
            String address = ip + ":" + (first + i);
            unpackedNodes.add(new UnpackedNode(home, address, new Curl(address)));
        }
        return new ThreeUnpackedNodes(unpackedNodes);
    }

    /** Starts the nodes one after the other, and waits until they form a cluster. */
    void start() throws IOException, InterruptedException {
        start(Map.of());
    }

    /** Like {@link #start()}, with these environment variables. Returns what each start prints. */
    List<String> start(Map<String, String> variables) throws IOException, InterruptedException {
        List<String> printed = new ArrayList<>();
        for (UnpackedNode unpackedNode : unpackedNodes) {
            printed.add(unpackedNode.start(variables));
        }
        for (UnpackedNode unpackedNode : unpackedNodes) {
            await().untilAsserted(
                            () -> unpackedNode.curl().assertInClusterOf(unpackedNodes.size()));
        }
        return printed;
    }

    List<UnpackedNode> others(UnpackedNode unpackedNode) {
        return unpackedNodes.stream().filter(other -> !other.equals(unpackedNode)).toList();
    }

    /** Returns the leader that all these nodes see. */
    static Lead leaderOf(List<UnpackedNode> unpackedNodes) {
        return await().until(() -> findLeader(unpackedNodes), Optional::isPresent).orElseThrow();
    }

    private static Optional<Lead> findLeader(List<UnpackedNode> unpackedNodes) {
        Optional<String> leader =
                RaftRoles.leaderSeenByAll(unpackedNodes.stream().map(UnpackedNode::curl).toList());
        for (UnpackedNode unpackedNode : unpackedNodes) {
            if (leader.equals(Optional.of(unpackedNode.address()))) {
                RaftRoles.Peer self = unpackedNode.self();
                return self.role().equals("LEADER")
                        ? Optional.of(new Lead(unpackedNode, self.term()))
                        : Optional.empty();
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() throws IOException {
        try {
            for (UnpackedNode unpackedNode : unpackedNodes) {
                unpackedNode.stop();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
