package dev.pharos.testkit.fault.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.machine.RealTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * A cluster under clients, on which faults are made in rounds. The histories are judged after each
 * round.
 */
final class FaultRun implements AutoCloseable {
    /** The time from the start of a fault to the deaths. The shortest fault lasts 2 s. */
    private static final Duration DEATH_DELAY = Duration.ofSeconds(1);

    private final FaultCluster cluster;
    private final Random random;
    private final Duration settling;
    private final int deathsPercent;
    private final ListJudge lists = new ListJudge();
    private final Registrations registrations;
    private final Subscription subscription;
    private final Providers providers;
    private final LinkedServer linked;
    private final Doctors doctors;
    private final List<Writers> earlier = new ArrayList<>();
    private final Set<String> setAside = new HashSet<>();

    /** Result of one fault. */
    record Round(
            FaultKind fault,
            int acknowledged,
            Duration outage,
            List<String> deaths,
            List<Promise.Violation> violations) {}

    /**
     * Starts the clients that live through all faults.
     *
     * @param settling time after the repair of a fault in which nodes and clients must agree
     * @param deathsPercent share of the faults during which providers die
     */
    FaultRun(FaultCluster cluster, Random random, Duration settling, int deathsPercent) {
        this.cluster = cluster;
        this.random = random;
        this.settling = settling;
        this.deathsPercent = deathsPercent;
        this.doctors = new Doctors(cluster);
        this.linked = new LinkedServer(cluster);
        this.registrations = new Registrations(cluster, lists);
        this.subscription = new Subscription(cluster);
        this.providers = new Providers(cluster, lists);
    }

    Round round(FaultKind fault) throws IOException, InterruptedException {
        String name = "round" + earlier.size();
        List<Promise.Violation> found = new ArrayList<>();
        boolean hasDeaths = random.nextInt(100) < deathsPercent || fault == FaultKind.PROVIDERS_DIE;
        if (hasDeaths) {
            providers.awaitCalm(); // the deadlines depend only on the fault of this round
        }
        registrations.register(name + "-leaving");
        Writers writers = new Writers(cluster, name);
        int acknowledged = 0;
        if (fault == FaultKind.REWIND_DATABASE) {
            // The database itself breaks the order of writes; what it loses must be set aside.
            suffer(fault, hasDeaths, name, writers);
            found.addAll(Loops.awaitNone(settling, () -> writers.lost(readSetAside())));
        } else {
            long seed = random.nextLong();
            try (SharedConfigs shared = new SharedConfigs(cluster, name, seed);
                    LockHolders holders = new LockHolders(cluster, name, seed)) {
                suffer(fault, hasDeaths, name, writers);
                found.addAll(holders.judge(settling));
                found.addAll(shared.judge(settling));
                acknowledged = shared.acknowledged();
            }
            found.addAll(Loops.awaitNone(settling, () -> writers.lost(setAside)));
            found.addAll(writers.falseAbsences());
            if (fault.isSlowness()) {
                found.addAll(writers.failedWrites());
            }
        }
        List<String> deaths = List.of();
        if (hasDeaths) {
            Providers.Replacement replacement = providers.replaceDead(settling);
            deaths = replacement.deaths();
            found.addAll(replacement.violations());
        } else {
            found.addAll(providers.awaitLists(settling));
        }
        if (!earlier.isEmpty()) {
            Writers any = earlier.get(random.nextInt(earlier.size()));
            found.addAll(Loops.awaitNone(settling, () -> any.lost(setAside)));
        }
        earlier.add(writers);
        found.addAll(Loops.awaitNone(settling, () -> registrations.remaining(name + "-leaving")));
        subscription.repeatMove();
        found.addAll(Loops.awaitNone(settling, subscription::outdated));
        found.addAll(
                Loops.awaitNone(
                        settling,
                        () -> {
                            if (fault == FaultKind.REWIND_DATABASE) {
                                linked.repairRewind();
                            }
                            return linked.disagreements();
                        }));
        found.addAll(doctors.judge(settling));
        found.addAll(subscription.drainMissing());
        found.addAll(lists.drain());
        return new Round(
                fault,
                acknowledged + writers.acknowledged(),
                writers.longestOutage(),
                deaths,
                found);
    }

    private void suffer(FaultKind fault, boolean hasDeaths, String name, Writers writers)
            throws IOException {
        try (Loops _ = linked.startChanges(earlier.size())) {
            writers.awaitProgress();
            var changes =
                    CompletableFuture.runAsync(
                            () -> {
                                registrations.deregister(name + "-leaving");
                                subscription.move();
                            },
                            Thread::startVirtualThread);
            int leader = cluster.leader();
            writers.beginFault();
            inject(fault, leader, hasDeaths);
            if (fault == FaultKind.REWIND_DATABASE) {
                acceptLossIfHeld();
            }
            cluster.awaitServing();
            lists.endFault(Instant.now());
            changes.join();
            writers.awaitProgress();
        } finally {
            writers.stop();
        }
    }

    private void inject(FaultKind fault, int leader, boolean hasDeaths) throws IOException {
        Random victims = new Random(random.nextLong());
        lists.beginFault(fault.reach(), Instant.now());
        var dying =
                CompletableFuture.runAsync(
                        () -> {
                            if (hasDeaths) {
                                RealTime.pass(DEATH_DELAY);
                                providers.loseSome(victims);
                            }
                        },
                        Thread::startVirtualThread);
        try {
            new Faults(cluster, doctors, random).inject(fault, leader);
        } finally {
            dying.join();
        }
    }

    /**
     * Nodes do not follow a database that has lost more than half of its configurations, until an
     * operator decides.
     */
    private void acceptLossIfHeld() throws IOException {
        NodeProcess node = cluster.node(0);
        String health =
                await("the nodes notice the loss")
                        .until(
                                () -> cluster.http().send(node, "GET", "/actuator/health").body(),
                                now ->
                                        now.contains("removals-held")
                                                || (now.startsWith("{\"status\":\"UP\"")
                                                        && now.contains("changes-lost")));
        if (health.contains("removals-held")) {
            Cli.Result said =
                    Cli.runAsProcess(
                            cluster.network().inside(0),
                            "database",
                            "accept-loss",
                            "--data",
                            node.folder().resolve("data").toString());
            assertThat(said.status()).as(said.text()).isZero();
        }
    }

    /** Returns the data ids of all versions that nodes have set aside. */
    private Set<String> readSetAside() {
        for (NodeProcess node : cluster.nodes()) {
            Path folder = node.folder().resolve("data/set-aside");
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    try (ZipFile zip = new ZipFile(file.toFile())) {
                        zip.stream()
                                .forEach(
                                        entry ->
                                                setAside.add(
                                                        Path.of(entry.getName())
                                                                .getFileName()
                                                                .toString()));
                    }
                }
            } catch (IOException _) { // nothing is set aside yet, or a file is being written
            }
        }
        return setAside;
    }

    /** Returns the writes of all rounds that a node lacks now. */
    List<Promise.Violation> lost() {
        return Loops.awaitNone(
                settling,
                () -> earlier.stream().flatMap(one -> one.lost(setAside).stream()).toList());
    }

    @Override
    public void close() {
        providers.close();
        subscription.close();
        registrations.close();
    }
}
