package dev.pharos.testkit.fault.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.NginxProxy;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.database.AccountMistake;
import dev.pharos.testkit.database.DatabaseServer;
import dev.pharos.testkit.fault.FaultyDisk;
import dev.pharos.testkit.fault.run.Doctors.Expected;
import dev.pharos.testkit.golden.json.JsonReader;
import dev.pharos.testkit.golden.json.JsonValue;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.RealTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes the faults of a run, and says what {@code doctor} must report during each fault. */
record Faults(FaultCluster cluster, Doctors doctors, Random random) {
    static final Duration BRIEF = Duration.ofSeconds(2);

    /**
     * The time in which a Java client returns after a fault. It waits up to 5 s for its next
     * heartbeat or connection, and a gRPC client needs up to 3 s more to register again.
     */
    static final Duration RECONNECT = Duration.ofSeconds(10);

    /** Longer than {@link Writers#KNOWN_AFTER}. */
    private static final Duration LONG = Duration.ofSeconds(8);

    /** Longer than the lease of an instance and a grace period together, which are 30 s each. */
    private static final Duration BEYOND_GRACE = Duration.ofSeconds(70);

    /** The time after which the nodes must have noticed that a client is silent. */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private static final int FLAP_MILLIS_MAX = 1_200;

    /**
     * The findings that are true for a while whenever a fault stops writes, causes an election or
     * disconnects clients.
     */
    static final String INTERRUPTED = "(no-leader|link-not-in-sync|instances-unconfirmed) .*";

    /**
     * Makes a fault, and repairs it. Unless its name says otherwise, the fault hits the leader as
     * often as a follower.
     */
    void inject(FaultKind kind, int leader) throws IOException {
        int follower = (leader + 1 + random.nextInt(FaultCluster.SIZE - 1)) % FaultCluster.SIZE;
        int victim = random.nextBoolean() ? leader : follower;
        switch (kind) {
            case KILL_LEADER -> restart(kill(leader));
            case KILL_FOLLOWER -> restart(kill(follower));
            case KILL_TWO -> restart(kill(victim, (victim + 1) % FaultCluster.SIZE));
            case KILL_ALL -> restart(kill(0, 1, 2));
            case SUSPEND -> suspend(victim, LONG);
            case SHORT_STALLS -> new Slowness(cluster, random).stallAll();
            case STALLS_IN_TURN -> new Slowness(cluster, random).stallInTurn(leader);
            case STARVED_CPU -> new Slowness(cluster, random).starveCpu();
            case CUT_ONE_WAY -> {
                boolean isOutgoing = random.nextBoolean();
                isolate(victim, isOutgoing, !isOutgoing, LONG);
            }
            case CUT_BOTH_WAYS -> isolate(victim, true, true, LONG);
            case CUT_ONE_LINK -> separate(leader, follower);
            case FLAP -> flap(victim);
            case NARROW_LINK -> narrow(victim);
            case FULL_DISK -> {
                cluster.disk(victim).leave(0);
                watchMachine("disk-full", victim);
                cluster.disk(victim).makeRoom();
            }
            case SLOW_DISK -> {
                try (FaultyDisk _ = FaultyDisk.slow(cluster.node(victim), BRIEF)) {
                    watchMachine("disk-slow", victim);
                }
            }
            case HANGING_DISK -> {
                cluster.disk(victim).hang();
                try {
                    watchMachine("disk-slow", victim);
                } finally {
                    cluster.disk(victim).resume();
                }
            }
            case CLOCK_JUMP -> jump(victim, 1, -1, 0);
            case CLOCK_LEAP -> jump(victim, 365, 0);
            case SKEWED_CLOCKS -> killWithSkewedClocks(leader, victim);
            case REPLACE_NODE -> {
                List<NodeProcess> killed = kill(victim);
                Folders.emptied(cluster.disk(victim).folder().resolve("data"));
                restart(killed);
            }
            case ADD_AND_REMOVE_NODE -> addAndRemove();
            case MISSING_KEY_FILE ->
                    hide(cluster.keyFile(victim), () -> watchMachine("key-file-unusable", victim));
            case MISSING_NODE_LIST ->
                    hide(
                            cluster.listFile(),
                            () -> watchAll(BRIEF, new Expected("list-unusable .*", INTERRUPTED)));
            case KILL_DURING_SNAPSHOT -> new DoubleFaults(this).killDuringSnapshot(victim);
            case FULL_DISK_DURING_ELECTION ->
                    new DoubleFaults(this).fillDiskAndKill(follower, leader);
            case SLOW_DISK_WITHOUT_SPARE ->
                    new DoubleFaults(this)
                            .slowDiskAndKill(victim, victim == leader ? follower : leader);
            case KILL_LEADER_DURING_REPLACEMENT ->
                    new DoubleFaults(this).replaceAndKill(follower, leader);
            case RESTART_PROXIES -> restartProxies(cluster.proxies());
            case RESTART_PROVIDERS_PROXY -> restartProxies(List.of(cluster.providersProxy()));
            case LONG_KILL_PROVIDERS_PROXY -> {
                cluster.providersProxy().kill();
                watchLostProviders();
                cluster.providersProxy().restart();
                RealTime.pass(RECONNECT);
            }
            case LONG_SUSPEND_PROVIDERS_PROXY -> suspendProxies(List.of(cluster.providersProxy()));
            case LONG_SUSPEND_PROXIES -> suspendProxies(cluster.proxies());
            case LONG_SUSPEND -> suspend(victim, BEYOND_GRACE);
            case LONG_SUSPEND_ALL -> {
                cluster.nodes().forEach(NodeProcess::freeze);
                RealTime.pass(BEYOND_GRACE);
                cluster.nodes().forEach(NodeProcess::thaw);
                RealTime.pass(RECONNECT);
            }
            case LONG_CUT -> isolate(victim, true, true, BEYOND_GRACE);
            case PROVIDERS_DIE -> RealTime.pass(BRIEF); // FaultRun lets them die
            case RESTART_WITHOUT_DATABASE -> new DoubleFaults(this).restartWithoutDatabase(victim);
            case KILL_DATABASE -> {
                cluster.database().kill();
                watchDatabase(BRIEF, "database-unreachable .*", INTERRUPTED);
                cluster.database().restart();
            }
            case SUSPEND_DATABASE -> {
                cluster.database().freeze();
                watchDatabase(LONG, "database-unreachable .*", INTERRUPTED);
                cluster.database().thaw();
            }
            case REWIND_DATABASE -> rewind();
            case CHANGED_PASSWORD -> refuseConnections(AccountMistake.CHANGED_PASSWORD, "password");
            case EXHAUSTED_CONNECTIONS ->
                    refuseConnections(
                            AccountMistake.EXHAUSTED_CONNECTIONS, "reached its connection limit");
            case REMOVED_ACCOUNT -> {
                AccountMistake.REMOVED_ACCOUNT.make(cluster.database());
                restartDatabase();
                watchDatabase(
                        BRIEF,
                        "database-denied .*",
                        "database-(unreachable|refuses-connections) .*");
                AccountMistake.REMOVED_ACCOUNT.repair(cluster.database());
            }
            case GROUP_PRIMARY_RESTARTS -> new GroupFaults(this).restartPrimary(() -> {});
            case GROUP_PRIMARY_AND_NODE_RESTART ->
                    new GroupFaults(this)
                            .restartPrimary(
                                    () -> {
                                        cluster.node(victim).kill();
                                        cluster.node(victim).restart();
                                    });
            case GROUP_PRIMARY_HANGS -> new GroupFaults(this).suspendPrimary();
            case GROUP_MAJORITY_HANGS -> new GroupFaults(this).suspendSecondaries();
        }
    }

    /** Returns a pattern for the addresses of the nodes at these places. */
    String addresses(int... places) {
        return IntStream.of(places)
                .mapToObj(place -> Pattern.quote(cluster.node(place).address()))
                .collect(Collectors.joining("|", "(", ")"));
    }

    String missing(int... places) {
        return "entry-[a-z]+ " + addresses(places) + ": .*";
    }

    String inTrouble(int... places) {
        return "node-in-trouble " + addresses(places) + ": .*|" + INTERRUPTED;
    }

    private void watchAll(Duration least, Expected expected) {
        doctors.watch(least, _ -> Optional.of(expected));
    }

    private void watchMachine(String code, int place) {
        watchAll(
                LONG,
                new Expected(
                        code + " .*: on " + addresses(place) + ": .*",
                        inTrouble(place)
                                + (code.equals("disk-full") ? "|disk-nearly-full .*" : "")));
    }

    void watchDatabase(Duration least, String first, String further) {
        watchDatabase(least, List.of(first), further);
    }

    private void watchDatabase(Duration least, List<String> faults, String further) {
        watchAll(
                least,
                new Expected(faults, further + "|safeguard-not-stored .*|" + inTrouble(0, 1, 2)));
    }

    List<NodeProcess> kill(int... places) {
        List<NodeProcess> killed = IntStream.of(places).mapToObj(cluster::node).toList();
        killed.forEach(NodeProcess::kill);
        RealTime.pass(BRIEF);
        Expected expected =
                new Expected(
                        places.length == 1 ? missing(places) : "no-majority .*",
                        missing(places) + "|" + INTERRUPTED);
        doctors.watch(
                Duration.ZERO,
                place -> Optional.of(expected).filter(_ -> cluster.node(place).isRunning()));
        return killed;
    }

    static void restart(List<NodeProcess> nodes) {
        nodes.stream()
                .map(node -> CompletableFuture.runAsync(node::restart, Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static void restartProxies(List<NginxProxy> proxies) {
        proxies.forEach(NginxProxy::kill);
        RealTime.pass(BRIEF);
        proxies.forEach(NginxProxy::restart);
        RealTime.pass(RECONNECT);
    }

    private void suspendProxies(List<NginxProxy> proxies) {
        proxies.forEach(NginxProxy::freeze);
        watchLostProviders();
        proxies.forEach(NginxProxy::thaw);
        RealTime.pass(RECONNECT);
    }

    private void watchLostProviders() {
        RealTime.pass(SILENCE);
        watchAll(
                BEYOND_GRACE.minus(SILENCE), new Expected("instances-unconfirmed .*", INTERRUPTED));
    }

    private void suspend(int victim, Duration time) {
        cluster.node(victim).freeze();
        Expected expected = new Expected(missing(victim), INTERRUPTED);
        doctors.watch(time, place -> Optional.of(expected).filter(_ -> place != victim));
        cluster.node(victim).thaw();
    }

    private void isolate(int victim, boolean outgoing, boolean incoming, Duration time) {
        cut(victim, outgoing, incoming);
        Expected inside =
                new Expected(
                        "no-majority .*",
                        missing((victim + 1) % FaultCluster.SIZE, (victim + 2) % FaultCluster.SIZE)
                                + "|"
                                + INTERRUPTED);
        Expected outside = new Expected(missing(victim), INTERRUPTED);
        doctors.watch(time, place -> Optional.of(place == victim ? inside : outside));
        cluster.network().heal();
    }

    private void separate(int one, int other) {
        cluster.network().cut(one, other);
        cluster.network().cut(other, one);
        watchAll(LONG, new Expected(missing(one, other), inTrouble(one, other)));
        cluster.network().heal();
    }

    private void cut(int node, boolean outgoing, boolean incoming) {
        for (int other = 0; other < FaultCluster.SIZE; other++) {
            if (other != node && outgoing) {
                cluster.network().cut(node, other);
            }
            if (other != node && incoming) {
                cluster.network().cut(other, node);
            }
        }
    }

    private void flap(int node) {
        Random pauses = new Random(random.nextLong());
        var watching =
                CompletableFuture.runAsync(
                        () -> watchNetwork(node, inTrouble(node)), Thread::startVirtualThread);
        while (!watching.isDone()) {
            cut(node, true, true);
            RealTime.pass(Duration.ofMillis(1 + pauses.nextInt(FLAP_MILLIS_MAX)));
            cluster.network().heal();
            RealTime.pass(Duration.ofMillis(1 + pauses.nextInt(FLAP_MILLIS_MAX)));
        }
        watching.join();
    }

    private void narrow(int node) {
        cluster.network().narrow(node, 100, Duration.ofMillis(150));
        // The narrow link also carries the node's traffic to the database and to its clients.
        // If the node is the leader, its followers fall behind. The doctor may report them as a
        // consequence, but not as a cause.
        doctors.askLocally(
                node,
                () ->
                        watchNetwork(
                                node,
                                inTrouble(node)
                                        + "|node-in-trouble .*"
                                        + Doctors.CONSEQUENCE
                                        + "|[^:]*(:\\d+)?: on "
                                        + addresses(node)
                                        + ": .*"));
        assertThat(cluster.network().widen(node)).as("dropped packets").isPositive();
    }

    private void watchNetwork(int node, String further) {
        watchAll(
                LONG,
                new Expected(
                        "network-slow .*" + addresses(node) + ".*",
                        // A connection can stay broken for seconds. Its ends then miss each other.
                        missing(node)
                                + "|(entry-[a-z]+|no-majority) .*: on "
                                + addresses(node)
                                + ": .*|"
                                + further));
    }

    private void jump(int node, int... daysAhead) throws IOException {
        for (int days : daysAhead) {
            setClock(node, Duration.ofDays(days));
            if (days != 0) {
                watchAll(BRIEF, new Expected("clock-off " + addresses(node) + ": .*", INTERRUPTED));
            }
        }
    }

    /** One node runs ahead and the next node runs behind, before and after an election. */
    private void killWithSkewedClocks(int leader, int ahead) throws IOException {
        int behind = (ahead + 1) % FaultCluster.SIZE;
        setClock(ahead, Duration.ofHours(2));
        setClock(behind, Duration.ofHours(-3));
        watchAll(BRIEF, new Expected("clock-off .*", INTERRUPTED));
        cluster.node(leader).kill();
        RealTime.pass(BRIEF);
        cluster.node(leader).restart();
        cluster.awaitServing();
        RealTime.pass(LONG);
        setClock(ahead, Duration.ZERO);
        setClock(behind, Duration.ZERO);
    }

    private void setClock(int node, Duration ahead) throws IOException {
        cluster.setClock(node, ahead);
        await("the node shows its clock")
                .until(() -> clockAhead(node).minus(ahead).abs(), error -> error.toMinutes() == 0);
    }

    private static void hide(Path file, Runnable meanwhile) throws IOException {
        Path hidden = Files.move(file, file.resolveSibling("hidden"));
        meanwhile.run();
        Files.move(hidden, file);
    }

    private void refuseConnections(AccountMistake mistake, String words) {
        mistake.make(cluster.database());
        watchDatabase(BRIEF, "database-refuses-connections .*" + words + ".*", INTERRUPTED);
        mistake.repair(cluster.database());
    }

    private void restartDatabase() {
        cluster.database().kill();
        cluster.database().restart();
    }

    private Duration clockAhead(int node) {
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

    private void addAndRemove() throws IOException {
        cluster.list(FaultCluster.SIZE + 1);
        try (NodeProcess fourth = cluster.startFourth()) {
            await("the fourth node votes").until(() -> cluster.votes(fourth));
            cluster.list(FaultCluster.SIZE);
            for (NodeProcess node : cluster.nodes()) {
                await("the fourth node is removed")
                        .until(
                                () -> cluster.http().send(node, "GET", "/v1/ns/raft/state").body(),
                                seen -> !seen.contains(fourth.address()));
            }
        }
    }

    /** Restores an older copy of the tables, as a failover to a lagging replica does. */
    private void rewind() throws IOException {
        DatabaseServer database = cluster.database();
        Path earlier = cluster.folder().resolve("earlier");
        database.kill();
        copy(database.dataFolder(), earlier);
        database.restart();
        cluster.awaitServing();
        RealTime.pass(BRIEF);
        database.kill();
        copy(earlier, database.dataFolder());
        database.restart();
        doctors.allowFromNowOn("changes-lost .*");
        // The older copies can put the link out of sync, and that finding has the higher impact.
        String lost = "(changes-lost|removals-held) .*";
        watchDatabase(
                BRIEF, List.of(lost, lost + "|link-not-in-sync .*"), "database-unreachable .*");
    }

    private static void copy(Path from, Path to) throws IOException {
        Process copy =
                new ProcessBuilder("cp", "-a", from + "/.", Folders.emptied(to).toString())
                        .inheritIO()
                        .start();
        assertThat(copy.onExit().join().exitValue()).isZero();
    }
}
