package dev.pharos.testkit.cluster;

import dev.pharos.testkit.cluster.NodeProcess.Site;
import dev.pharos.testkit.machine.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/** A cluster of several nodes on this machine, each a process, at adjacent ports. */
public final class NodeCluster implements AutoCloseable {
    /** Timeout. An election takes a second, but a busy machine is slower. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final int PORT = 8848;

    private final List<NodeProcess> nodes;

    private NodeCluster(List<NodeProcess> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    /**
     * Starts nodes without data on the loopback address, all at once, and waits until there is a
     * leader and all accept durable writes. Fails: when that takes more than a minute.
     *
     * @param folder gets a folder for each node
     * @param options further options of each command line
     */
    public static NodeCluster start(Path folder, int size, String... options) {
        return startWith(Collections.nCopies(size, List.of()), folder, options);
    }

    /** Like {@link #start}, with nodes of another build of the server. */
    public static NodeCluster startFrom(
            ServerBuild build, Path folder, int size, String... options) {
        int first = FreePorts.forNodes(size);
        List<Site> sites =
                IntStream.range(0, size).mapToObj(i -> Site.loopback(first + i)).toList();
        return start(build, folder, sites, options);
    }

    /**
     * Like {@link #start}, with JVM flags.
     *
     * @param flags further JVM flags of each node
     */
    public static NodeCluster startWith(List<List<String>> flags, Path folder, String... options) {
        int first = FreePorts.forNodes(flags.size());
        return start(
                folder,
                IntStream.range(0, flags.size())
                        .mapToObj(i -> Site.loopback(first + i).with(flags.get(i)))
                        .toList(),
                options);
    }

    /** Like {@link #start}, with each node in a network namespace; all use the same port. */
    public static NodeCluster start(Path folder, NodeNetwork network, String... options) {
        return start(
                folder,
                IntStream.range(0, network.size())
                        .mapToObj(
                                i ->
                                        new Site(
                                                network.address(i),
                                                PORT,
                                                network.inside(i),
                                                List.of()))
                        .toList(),
                options);
    }

    private static NodeCluster start(Path folder, List<Site> sites, String... options) {
        return start(ServerBuild.current(), folder, sites, options);
    }

    private static NodeCluster start(
            ServerBuild build, Path folder, List<Site> sites, String... options) {
        String list =
                sites.stream()
                        .map(site -> site.host() + ":" + site.port())
                        .collect(Collectors.joining(","));
        List<String> all = new ArrayList<>(List.of(options));
        all.addAll(List.of("--set", "nacos.standalone=false"));
        all.addAll(List.of("--set", "nacos.member.list=" + list));
        List<NodeProcess> nodes = new ArrayList<>();
        for (Site site : sites) {
            Path own = folder.resolve("node" + (nodes.size() + 1));
            nodes.add(NodeProcess.launch(build, own, site, all));
        }
        NodeCluster cluster = new NodeCluster(nodes);
        try {
            nodes.forEach(NodeProcess::awaitReady);
            cluster.awaitLeader();
            nodes.forEach(cluster::awaitMember);
            return cluster;
        } catch (AssertionError | RuntimeException failure) {
            cluster.close();
            throw failure;
        }
    }

    private void awaitMember(NodeProcess node) {
        try (Curl curl = new Curl(node.address())) {
            Awaitility.await(node.address() + " is a member")
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> curl.assertInClusterOf(nodes.size()));
            // A new member opens its database only after another member has confirmed it.
            Awaitility.await(node.address() + " accepts durable writes")
                    .atMost(TIMEOUT)
                    .until(
                            () -> curl.send("GET", "/v1/cs/health").body(),
                            seen -> !seen.startsWith("DOWN"));
        }
    }

    /** Returns all nodes, running or not, in the order of their ports. */
    public List<NodeProcess> nodes() {
        return nodes;
    }

    /** Returns the nodes whose process runs. */
    public List<NodeProcess> running() {
        return nodes.stream().filter(NodeProcess::isRunning).toList();
    }

    /** Waits until all running nodes see the same leader, and returns it. */
    public NodeProcess awaitLeader() {
        return Awaitility.await("one leader, seen by all")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(100))
                .until(this::findLeader, Optional::isPresent)
                .orElseThrow();
    }

    /** Returns a running node that is not the leader. */
    public NodeProcess follower() {
        return otherThan(awaitLeader());
    }

    /**
     * Returns the first running node that is not the given node. Use it in a test that has saved
     * the leader. After an election, {@link #follower} could return that same node.
     */
    public NodeProcess otherThan(NodeProcess excluded) {
        return running().stream().filter(node -> node != excluded).findFirst().orElseThrow();
    }

    private Optional<NodeProcess> findLeader() {
        List<Curl> asked = running().stream().map(node -> new Curl(node.address())).toList();
        try {
            Optional<String> leader = RaftRoles.leaderSeenByAll(asked);
            return running().stream()
                    .filter(node -> leader.equals(Optional.of(node.address())))
                    .findFirst();
        } finally {
            asked.forEach(Curl::close);
        }
    }

    /** Kills the nodes that still run. */
    @Override
    public void close() {
        nodes.forEach(NodeProcess::close);
    }
}
