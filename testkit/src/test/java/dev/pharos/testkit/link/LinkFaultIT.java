package dev.pharos.testkit.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A link of three nodes survives the loss of the node that runs it. See {@link LinkedPair} for
 * {@code -Dlink.other}.
 */
final class LinkFaultIT {
    private static final Path HOME = Path.of("target", "link");

    @Test
    void anotherNodeTakesOverAfterADrainAStopAndAKill(@TempDir Path folder) throws Exception {
        try (LinkedPair pair = new LinkedPair(folder);
                NodeCluster cluster = NodeCluster.start(HOME, 3)) {
            Site there = pair.there;
            there.register("orders", 81);
            there.register("orders", 83);
            at(
                    cluster.follower(),
                    there,
                    site -> {
                        site.register("orders", 82);
                        site.linkOk(
                                "add",
                                "old",
                                "--to",
                                there.address,
                                "--namespaces",
                                there.namespace,
                                "--apply");
                        site.awaitStatus("old: in sync", "2 copied from old, 1 copied to old");
                    });
            String[] all = {"81", "82 from pharos", "83"};
            there.awaitPorts("orders", all);

            NodeProcess drained = cluster.awaitLeader();
            assertThat(
                            listsDuring(
                                    there,
                                    () -> {
                                        assertThat(Cli.runAt(drained.address(), "drain").text())
                                                .contains("the node can be stopped");
                                        drained.kill();
                                        drained.restart();
                                    }))
                    .containsOnly(List.of(all));
            awaitAllMembers(cluster);

            NodeProcess stopped = cluster.awaitLeader();
            Set<List<String>> duringStop = listsDuring(there, stopped::stop);
            // On a busy machine, the new leader may be too slow. The stopping node must then say
            // so.
            if (!stopped.output().contains("no other node has taken over")) {
                assertThat(duringStop).containsOnly(List.of(all));
            }
            stopped.restart();
            awaitAllMembers(cluster);

            NodeProcess killed = cluster.awaitLeader();
            killed.kill();
            long killedNanos = System.nanoTime();
            there.deregister("orders", 83);
            there.register("orders", 84);
            at(
                    cluster.otherThan(killed),
                    there,
                    site -> {
                        await().until(
                                        () -> site.ports("orders"),
                                        observed -> observed.contains("84 from old"));
                        there.awaitPorts("orders", "81", "82 from pharos", "84");
                        System.out.println(
                                "the link was taken over after "
                                        + (System.nanoTime() - killedNanos) / 1_000_000
                                        + " ms");
                        site.awaitPorts("orders", "81 from old", "82", "84 from old");
                    });

            cluster.awaitLeader().kill();
            there.register("orders", 85);
            at(
                    cluster.running().getFirst(),
                    there,
                    site ->
                            site.awaitPorts(
                                    "orders", "81 from old", "82", "84 from old", "85 from old"));
        }
    }

    private static void at(NodeProcess node, Site other, Consumer<Site> action) {
        try (Site site = new Site(node.address(), other.namespace)) {
            action.accept(site);
        }
    }

    private static void awaitAllMembers(NodeCluster cluster) {
        for (NodeProcess node : cluster.nodes()) {
            try (Curl curl = new Curl(node.address())) {
                await().untilAsserted(() -> curl.assertInClusterOf(3));
            }
        }
    }

    /** Returns every list that the other side has shown while the action ran. */
    private static Set<List<String>> listsDuring(Site there, Runnable action) {
        Set<List<String>> seen = new HashSet<>();
        CompletableFuture<Void> done =
                CompletableFuture.runAsync(action, Thread.ofVirtual()::start);
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(10))
                .until(
                        () -> {
                            seen.add(there.ports("orders"));
                            return done.isDone();
                        });
        done.join();
        return seen;
    }
}
