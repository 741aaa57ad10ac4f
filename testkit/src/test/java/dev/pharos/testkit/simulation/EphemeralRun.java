package dev.pharos.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.replication.EphemeralSnapshot;
import dev.pharos.core.replication.ReplicaState;
import dev.pharos.core.replication.ReplicatedEntry;
import dev.pharos.core.replication.VersionVector;
import dev.pharos.server.fixtures.VirtualTime;
import dev.pharos.testkit.simulation.SimClient.Wanted;
import dev.pharos.testkit.simulation.SimNode.Folder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One simulation with nodes, clients and faults from one seed, which checks invariants during the
 * run and at its end.
 */
final class EphemeralRun {
    static final int SERVICES = 3;
    private static final int CLIENTS = 12;
    private static final Duration POLL = Duration.ofMillis(100);

    /** Time after the end of all faults until all nodes show the same state. */
    private static final Duration HEALED = Duration.ofSeconds(10);

    /** Time after a registration until all nodes show it, if its node lives. */
    private static final long LATEST = HEALED.toMillis();

    /** These clients answer no roll call, so a dead client stays unconfirmed for this time. */
    private static final Duration UNCONFIRMED = Duration.ofSeconds(5);

    /** Time after which the connections of a dead node are given up. */
    private static final Duration GRACE = Duration.ofSeconds(45).plus(UNCONFIRMED);

    /** Time after that until instances are removed whose clients have died or not returned. */
    private static final Duration EXPIRED = Duration.ofSeconds(90);

    private static final SimulatedNetwork.Reliability CALM =
            new SimulatedNetwork.Reliability(0, Duration.ofMillis(20));

    /** Kind of faults. */
    enum Faults {
        /** Kills one node at a time, and starts it again. */
        KILLS,
        /** Cuts links between nodes, in one direction or both. */
        CUTS,
        /** All of these faults, at any time. */
        ALL
    }

    private final VirtualTime time;
    private final SimulatedNetwork network;
    private final Faults faults;
    private final Random random;
    private final List<NodeId> ids = new ArrayList<>();
    private final Map<NodeId, SimNode> nodes = new TreeMap<>();
    private final Map<NodeId, Folder> folders = new TreeMap<>();
    private final Map<NodeId, List<Folder>> backups = new TreeMap<>();
    private final Optional<Random> losses;
    private final List<Sent> onTheWay = new ArrayList<>();
    private final List<SimClient> clients = new ArrayList<>();
    private final Map<SimNode, List<ShownInstances>> shownInstances = new HashMap<>();
    private final List<String> history = new ArrayList<>();
    private boolean quiet;
    private boolean still;

    /** State of a node that was killed, parts of which it may have sent just before. */
    private record Sent(long atMillis, ReplicaState state) {}

    /**
     * Prepares a run.
     *
     * @param losing whether nodes may return with an outdated or an empty folder
     */
    EphemeralRun(long seed, boolean losing) {
        this.losses = losing ? Optional.of(new Random(seed)) : Optional.empty();
        this.time = new VirtualTime(seed);
        this.random = time.random();
        this.faults = Faults.values()[(int) (seed % Faults.values().length)];
        this.network = new SimulatedNetwork(time, faults == Faults.KILLS ? CALM : unreliable());
        int count = 2 + random.nextInt(3);
        for (int i = 0; i < count; i++) {
            ids.add(new NodeId("n" + i));
        }
    }

    private SimulatedNetwork.Reliability unreliable() {
        return new SimulatedNetwork.Reliability(random.nextInt(3) * 0.01, Duration.ofSeconds(3));
    }

    static ServiceName service(int number) {
        return new ServiceName(Namespace.PUBLIC, "g", "s" + number);
    }

    /** Runs the simulation. Fails: with the violated invariant. */
    void run() {
        ids.forEach(this::start);
        time.pass(Duration.ofSeconds(3));
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(new SimClient(this, time, i));
        }
        time.after(POLL, this::poll);
        time.pass(Duration.ofSeconds(8));
        switch (faults) {
            case KILLS -> kills();
            case CUTS -> cutAndHeal();
            case ALL -> all();
        }
        if (faults == Faults.KILLS) {
            killOneForGood();
        }
        quiet = true;
        note("all is healed");
        network.turn(CALM);
        network.heal();
        ids.stream().filter(id -> !node(id).isAlive()).forEach(this::start);
        time.pass(HEALED);
        checkRegistrations();
        time.pass(EXPIRED);
        checkConvergence();
        still = true;
    }

    /** Returns the events so far, to find the cause of a failure. */
    List<String> history() {
        return List.copyOf(history);
    }

    void note(String event) {
        history.add(time.millis() + " " + event);
    }

    boolean isQuiet() {
        return quiet;
    }

    /** Returns whether clients open second connections to other nodes. */
    boolean isVisited() {
        return faults != Faults.KILLS;
    }

    /** Returns a node that serves clients. */
    Optional<SimNode> anyNode() {
        List<SimNode> filled = nodes.values().stream().filter(SimNode::isFilled).toList();
        return filled.isEmpty()
                ? Optional.empty()
                : Optional.of(filled.get(random.nextInt(filled.size())));
    }

    /**
     * Returns whether a registration of the client exists that this node has not received. Then no
     * node can tell whether that registration or a deregistration here came later. A registration
     * counts while it is forwarded or fetched, even if its sender has removed it since.
     */
    boolean hasUnheard(SimClient client, SimNode at) {
        VersionVector heard = at.digest().versions();
        return held(client).anyMatch(entry -> !heard.covers(entry.birth()))
                || network.hasInTransit(Instance.at(client.name, client.ip, 80).id());
    }

    /** Returns all entries of a client: in memory, in files, and in messages under way. */
    private Stream<ReplicatedEntry> held(SimClient client) {
        Stream<ReplicaState> alive =
                nodes.values().stream().filter(SimNode::isAlive).map(SimNode::state);
        Stream<ReplicaState> kept =
                folders.values().stream()
                        .flatMap(folder -> folder.ephemeralSnapshot().stream())
                        .map(EphemeralSnapshot::state);
        Stream<ReplicaState> sent =
                onTheWay.stream()
                        .filter(one -> time.millis() - one.atMillis() < HEALED.toMillis())
                        .map(Sent::state);
        return Stream.concat(alive, Stream.concat(kept, sent))
                .flatMap(state -> state.entries().stream())
                .filter(entry -> client.isShown(entry.value().registration().instances()));
    }

    /**
     * Marks clients whose deregistration may be lost: only the killed node may have known of it.
     */
    private void markLostDeregistrations() {
        clients.stream()
                .filter(client -> client.wanted() == Wanted.OUT)
                .filter(client -> held(client).findAny().isPresent())
                .forEach(SimClient::mayBeLost);
    }

    /** Checks that a node may tell a client with heartbeats to register again. */
    void unknown(SimClient client, SimNode at) {
        boolean instances =
                shownInstances(at).stream()
                        .anyMatch(seen -> seen.client == client && seen.wasPresent());
        boolean stays = faults == Faults.CUTS && client.faithful;
        assertThat(instances && (faults == Faults.KILLS || stays))
                .as("%s is unknown at %s at %s ms", client.ip, at.id, time.millis())
                .isFalse();
    }

    private SimNode node(NodeId id) {
        return Optional.ofNullable(nodes.get(id)).orElseThrow();
    }

    private void start(NodeId id) {
        losses.ifPresent(dice -> replaceFolder(id, dice));
        Folder folder = folders.getOrDefault(id, Folder.EMPTY);
        markLostDeregistrations();
        note(
                id
                        + " starts picture="
                        + folder.ephemeralSnapshot().isPresent()
                        + " n="
                        + folder.starts());
        nodes.put(
                id,
                new SimNode(time, network, ids, id, folder, UNCONFIRMED)
                        .replicateAfter(Duration.ZERO));

        folders.put(id, new Folder(folder.ephemeralSnapshot(), folder.starts() + 1));
    }

    /** Replaces the folder of a node by that of an earlier run, or an empty one. */
    private void replaceFolder(NodeId id, Random dice) {
        List<Folder> old = backups.getOrDefault(id, List.of());
        if (!old.isEmpty() && dice.nextBoolean()) {
            folders.put(id, old.get(dice.nextInt(old.size())));
        }
    }

    private void kill(NodeId id) {
        SimNode node = node(id);
        if (node.isAlive()) {
            boolean received = random.nextInt(3) > 0;
            note(id + " is killed noticed=" + received);
            Folder left = new Folder(node.ephemeralSnapshot(), starts(id));
            folders.put(id, left);
            backups.computeIfAbsent(id, _ -> new ArrayList<>(List.of(Folder.EMPTY))).add(left);
            onTheWay.add(new Sent(time.millis(), node.state()));
            node.kill(received);
            network.leave(id, received);
        }
    }

    private long starts(NodeId id) {
        return folders.getOrDefault(id, Folder.EMPTY).starts();
    }

    private void kills() {
        for (int i = 0; i < 3; i++) {
            NodeId victim = ids.get(random.nextInt(ids.size()));
            kill(victim);
            time.pass(time.between(Duration.ofMillis(50), Duration.ofSeconds(20)));
            start(victim);
            time.pass(Duration.ofSeconds(12));
        }
    }

    /**
     * Instances that were connected to a dead node and died with it are shown only during the grace
     * period.
     */
    private void killOneForGood() {
        NodeId id = ids.get(random.nextInt(ids.size()));
        SimNode victim = node(id);
        List<SimClient> lost = clients.stream().filter(client -> client.isOn(victim)).toList();
        quiet = true;
        kill(id);
        lost.forEach(SimClient::perish);
        time.pass(GRACE);
        for (SimNode node : nodes.values()) {
            for (SimClient client : lost) {
                assertThat(node.isAlive() && client.isShown(node.instances(client.name)))
                        .as("%s, which died with %s, is shown at %s", client.ip, id, node.id)
                        .isFalse();
            }
        }
    }

    private void cutAndHeal() {
        for (int i = 0; i < 2; i++) {
            cut();
            time.pass(time.between(Duration.ofSeconds(1), Duration.ofSeconds(60)));
            note("heal");
            network.heal();
            time.pass(time.between(Duration.ofSeconds(1), Duration.ofSeconds(15)));
        }
    }

    private void cut() {
        NodeId lonely = ids.get(random.nextInt(ids.size()));
        SimulatedNetwork.Cut kind =
                random.nextInt(3) == 0 ? SimulatedNetwork.Cut.CLOSED : SimulatedNetwork.Cut.DEAF;
        boolean both = random.nextInt(3) > 0;
        for (NodeId other : ids) {
            if (!other.equals(lonely) && random.nextInt(4) > 0) {
                note("cut " + lonely + " " + other + " " + kind + " both=" + both);
                network.cut(lonely, other, kind);
                if (both) {
                    network.cut(other, lonely, kind);
                }
            }
        }
    }

    private void all() {
        for (int i = 0; i < 8; i++) {
            NodeId one = ids.get(random.nextInt(ids.size()));
            switch (random.nextInt(5)) {
                case 0 -> kill(one);
                case 1, 2 -> ids.stream().filter(id -> !node(id).isAlive()).forEach(this::start);
                case 3 -> cut();
                default -> {
                    note("heal");
                    network.heal();
                }
            }
            time.pass(time.between(Duration.ofMillis(100), Duration.ofSeconds(15)));
        }
    }

    /** Checks the invariants that hold at every moment. */
    private void poll() {
        if (still) {
            return;
        }
        for (SimNode node : nodes.values()) {
            if (node.isFilled()) {
                look(node);
            }
        }
        time.after(POLL, this::poll);
    }

    private List<ShownInstances> shownInstances(SimNode node) {
        return shownInstances.computeIfAbsent(
                node, _ -> clients.stream().map(ShownInstances::new).toList());
    }

    private void look(SimNode node) {
        List<ShownInstances> all = shownInstances(node);
        for (int service = 0; service < SERVICES; service++) {
            // Clients take the services in turn.
            List<Instance> instances = node.instances(clients.get(service).name);
            for (int i = service; i < CLIENTS; i += SERVICES) {
                all.get(i).see(instances);
                check(node, all.get(i));
            }
        }
    }

    private void check(SimNode node, ShownInstances seen) {
        SimClient client = seen.client;
        switch (client.wanted()) {
            case OUT -> {
                if (seen.isShown()) {
                    if (seen.isGone()) {
                        fail("%s has reappeared at %s at %s ms", client.ip, node.id, time.millis());
                    }
                } else if (!seen.isGone() && seen.wasPresent() && client.isKnownToHaveLeft(node)) {
                    seen.markGone();
                }
            }
            case IN -> {
                if (seen.isShown()) {
                    seen.markPresent(seen.isNewestShown());
                } else if (faults == Faults.KILLS
                        && (seen.wasPresent() || client.sinceMillis() > LATEST)) {
                    fail("%s is missing at %s at %s ms", client.ip, node.id, time.millis());
                }
            }
            case OPEN, FADING -> {}
        }
    }

    private void checkRegistrations() {
        for (SimNode node : nodes.values()) {
            assertThat(node.isFilled()).as("%s is filled", node.id).isTrue();
            for (SimClient client : clients) {
                boolean instances = client.isShown(node.instances(client.name));
                if (client.wanted() == Wanted.IN && client.sinceMillis() > 2_000) {
                    assertThat(instances).as("%s is shown at %s", client.ip, node.id).isTrue();
                }
                if (client.wanted() == Wanted.OUT && client.sinceMillis() > 2_000) {
                    assertThat(instances).as("%s is shown at %s", client.ip, node.id).isFalse();
                }
            }
        }
    }

    private void checkConvergence() {
        SimNode first = node(ids.getFirst());
        for (SimNode node : nodes.values()) {
            for (int i = 0; i < SERVICES; i++) {
                ServiceName name = service(i);
                List<Instance> instances = node.instances(name);
                assertThat(instances)
                        .as("%s shows of %s what %s shows", node.id, name, first.id)
                        .isEqualTo(first.instances(name))
                        .allMatch(Instance::healthy)
                        .allMatch(one -> faults != Faults.KILLS || isNewest(one))
                        .extracting(Instance::ip)
                        .containsExactlyInAnyOrderElementsOf(
                                clients.stream()
                                        .filter(client -> client.name.equals(name))
                                        .filter(client -> client.wanted() == Wanted.IN)
                                        .map(client -> client.ip)
                                        .toList());
            }
            assertThat(node.digest()).isEqualTo(first.digest());
            assertThat(node.digest().versions().seenRanges())
                    .as("%s has compacted its versions", node.id)
                    .hasSizeLessThanOrEqualTo(2 * nodes.size());
        }
        assertThat(clients)
                .as("the expected state of each client is known")
                .allMatch(client -> client.isDead() || client.wanted() != Wanted.OPEN);
    }

    private boolean isNewest(Instance instance) {
        return clients.stream()
                .filter(client -> client.ip.equals(instance.ip()))
                .allMatch(client -> client.isNewest(instance));
    }
}
