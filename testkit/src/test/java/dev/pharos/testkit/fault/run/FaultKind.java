package dev.pharos.testkit.fault.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.NodeNetwork;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.database.DatabaseServer;
import dev.pharos.testkit.fault.FaultyDisk;
import dev.pharos.testkit.golden.json.JsonReader;
import dev.pharos.testkit.golden.json.JsonValue;
import dev.pharos.testkit.machine.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** Faults of a run. Each lasts some seconds, and is repaired when {@link #inject} returns. */
enum FaultKind {
    KILL_LEADER("`kill -9` of the leader"),
    KILL_FOLLOWER("`kill -9` of a follower"),
    KILL_TWO("`kill -9` of two nodes"),
    KILL_ALL("`kill -9` of all nodes"),
    SUSPEND("`SIGSTOP` of a node"),
    CUT_ONE_WAY("one-way cut of a node"),
    CUT_BOTH_WAYS("two-way cut of a node"),
    CUT_ONE_LINK("cut between two of three nodes"),
    FLAP("flapping cut of a node"),
    NARROW_LINK("delay and loss at a node"),
    FULL_DISK("full disk"),
    SLOW_DISK("slow disk"),
    HANGING_DISK("hanging disk"),
    CLOCK_JUMP("clock jumps by a day"),
    REPLACE_NODE("a node is replaced by an empty one"),
    ADD_AND_REMOVE_NODE("a fourth node joins and leaves"),
    KILL_DATABASE("`kill -9` of the database"),
    SUSPEND_DATABASE("the database hangs"),
    REWIND_DATABASE("the database goes back in time");

    private static final Duration BRIEF = Duration.ofSeconds(2);

    /** Longer than {@link Writers#KNOWN_AFTER}. */
    private static final Duration LONG = Duration.ofSeconds(8);

    private static final int FLAPS = 5;
    private static final int FLAP_MILLIS_MAX = 1_200;

    private final String title;

    FaultKind(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    boolean needsDatabase() {
        return compareTo(KILL_DATABASE) >= 0;
    }

    /**
     * Makes the fault. Unless its name says otherwise, it hits the leader as often as a follower.
     */
    void inject(FaultCluster cluster, int leader, Random random) throws IOException {
        int follower = (leader + 1 + random.nextInt(FaultCluster.SIZE - 1)) % FaultCluster.SIZE;
        int victim = random.nextBoolean() ? leader : follower;
        int next = (victim + 1) % FaultCluster.SIZE;
        NodeNetwork network = cluster.network();
        switch (this) {
            case KILL_LEADER -> kill(List.of(cluster.node(leader)));
            case KILL_FOLLOWER -> kill(List.of(cluster.node(follower)));
            case KILL_TWO -> kill(List.of(cluster.node(victim), cluster.node(next)));
            case KILL_ALL -> kill(cluster.nodes());
            case SUSPEND -> during(cluster.node(victim)::freeze, LONG, cluster.node(victim)::thaw);
            case CUT_ONE_WAY -> {
                boolean isOutgoing = random.nextBoolean();
                during(() -> cut(network, victim, isOutgoing, !isOutgoing), LONG, network::heal);
            }
            case CUT_BOTH_WAYS ->
                    during(() -> cut(network, victim, true, true), LONG, network::heal);
            case CUT_ONE_LINK ->
                    during(
                            () -> {
                                network.cut(leader, follower);
                                network.cut(follower, leader);
                            },
                            LONG,
                            network::heal);
            case FLAP -> flap(network, victim, random);
            case NARROW_LINK -> narrow(network, victim);
            case FULL_DISK -> {
                cluster.disk(victim).leave(0);
                Loops.pass(LONG);
                cluster.disk(victim).makeRoom();
            }
            case SLOW_DISK -> {
                try (FaultyDisk _ = FaultyDisk.slow(cluster.node(victim), BRIEF)) {
                    Loops.pass(LONG);
                }
            }
            case HANGING_DISK -> {
                cluster.disk(victim).hang();
                try {
                    Loops.pass(LONG);
                } finally {
                    cluster.disk(victim).resume();
                }
            }
            case CLOCK_JUMP -> jump(cluster, victim);
            case REPLACE_NODE -> {
                cluster.node(victim).kill();
                Folders.emptied(cluster.disk(victim).folder().resolve("data"));
                cluster.node(victim).restart();
            }
            case ADD_AND_REMOVE_NODE -> addAndRemove(cluster);
            case KILL_DATABASE ->
                    during(cluster.database()::kill, BRIEF, cluster.database()::restart);
            case SUSPEND_DATABASE ->
                    during(cluster.database()::freeze, LONG, cluster.database()::thaw);
            case REWIND_DATABASE -> rewind(cluster);
        }
    }

    private static void during(Runnable begin, Duration time, Runnable end) {
        begin.run();
        Loops.pass(time);
        end.run();
    }

    private static void kill(List<NodeProcess> nodes) {
        nodes.forEach(NodeProcess::kill);
        Loops.pass(BRIEF);
        nodes.stream()
                .map(node -> CompletableFuture.runAsync(node::restart, Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static void cut(NodeNetwork network, int node, boolean outgoing, boolean incoming) {
        for (int other = 0; other < FaultCluster.SIZE; other++) {
            if (other != node && outgoing) {
                network.cut(node, other);
            }
            if (other != node && incoming) {
                network.cut(other, node);
            }
        }
    }

    private static void flap(NodeNetwork network, int node, Random random) {
        for (int i = 0; i < FLAPS; i++) {
            during(
                    () -> cut(network, node, true, true),
                    Duration.ofMillis(1 + random.nextInt(FLAP_MILLIS_MAX)),
                    network::heal);
            Loops.pass(Duration.ofMillis(1 + random.nextInt(FLAP_MILLIS_MAX)));
        }
    }

    private static void narrow(NodeNetwork network, int node) {
        network.narrow(node, 100, Duration.ofMillis(150));
        Loops.pass(LONG);
        assertThat(network.widen(node)).as("dropped packets").isPositive();
    }

    private static void jump(FaultCluster cluster, int node) throws IOException {
        for (long days : List.of(1L, -1L, 0L)) {
            cluster.setClock(node, Duration.ofDays(days));
            await("the node shows its clock")
                    .until(() -> Math.round(clockAhead(cluster, node).toHours() / 24.0) == days);
            Loops.pass(BRIEF);
        }
    }

    private static Duration clockAhead(FaultCluster cluster, int node) {
        String servers =
                cluster.http().send(cluster.node(node), "GET", "/v1/ns/operator/servers").body();
        long shown =
                JsonReader.members(servers).elements("servers").stream()
                        .map(JsonValue.Members.class::cast)
                        .mapToLong(server -> server.number("lastRefTime").orElseThrow().longValue())
                        .max()
                        .orElseThrow();
        return Duration.ofMillis(shown - System.currentTimeMillis());
    }

    private static void addAndRemove(FaultCluster cluster) throws IOException {
        cluster.list(FaultCluster.SIZE + 1);
        try (NodeProcess fourth = cluster.startFourth()) {
            await("the fourth node votes").until(() -> cluster.votes(fourth));
            cluster.list(FaultCluster.SIZE);
            for (NodeProcess node : cluster.nodes()) {
                await("the fourth node is removed")
                        .until(
                                () ->
                                        !cluster.http()
                                                .send(node, "GET", "/v1/ns/raft/state")
                                                .body()
                                                .contains(fourth.address()));
            }
        }
    }

    /** Replaces the tables by those of some seconds ago, as a failover to a late replica does. */
    private static void rewind(FaultCluster cluster) throws IOException {
        DatabaseServer database = cluster.database();
        Path earlier = cluster.folder().resolve("earlier");
        database.kill();
        copy(database.dataFolder(), earlier);
        database.restart();
        cluster.awaitServing();
        Loops.pass(BRIEF);
        database.kill();
        copy(earlier, database.dataFolder());
        database.restart();
    }

    private static void copy(Path from, Path to) throws IOException {
        Process copy =
                new ProcessBuilder("cp", "-a", from + "/.", Folders.emptied(to).toString())
                        .inheritIO()
                        .start();
        assertThat(copy.onExit().join().exitValue()).isZero();
    }
}
