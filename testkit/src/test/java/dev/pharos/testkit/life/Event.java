package dev.pharos.testkit.life;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.awaitility.Awaitility;

/** An event that can happen to a healthy cluster of three or five nodes. */
enum Event {
    SHRINK(Event::shrink),
    NEW_ADDRESS(life -> move(life, life.pick(1))),
    NEW_ADDRESSES_FOR_ALL(life -> move(life, life.site().machines())),
    LOSE_ONE_VOLUME(life -> loseVolumes(life, life.pick(1))),
    LOSE_MOST_VOLUMES(life -> loseVolumes(life, life.pick(life.majority()))),
    LOSE_MOST_VOLUMES_THEN_ALL(Event::loseAllVolumes),
    COPY_DATA_FOLDER(Event::copy),
    CLOSE_ONE_PORT(Event::closeOnePort),
    CLOSE_ALL_PEER_PORTS(life -> life.closePort(life.site().machines(), Machine.PEER_PORT)),
    LOSE_ONE_MACHINE(Event::loseOneMachine),
    LOSE_MOST_MACHINES(Event::loseMostMachines),
    RESTORE_BACKUP(Event::restore);

    @SuppressWarnings("ImmutableEnumChecker") // The actions have no state.
    private final Consumer<Life> action;

    Event(Consumer<Life> action) {
        this.action = action;
    }

    void happen(Life life) {
        action.accept(life);
    }

    /** Removes one or two nodes from the list, and gives up their machines when they have left. */
    private static void shrink(Life life) {
        if (life.plan().list() == Plan.NodeList.DNS_NAME) {
            scaleDown(life);
            return;
        }
        // A list with only one host name would be a DNS name for all nodes.
        int stayingMin = life.plan().list() == Plan.NodeList.HOST_NAMES ? 2 : 1;
        int wanted = 1 + life.random().nextInt(2);
        List<Machine> leaving =
                life.pick(Math.min(wanted, life.site().machines().size() - stayingMin));
        life.tell(leaving + " leave the node list");
        life.site().resize(life.others(leaving).size());
        leaving.forEach(life.site()::unlist);
        awaitRemoval(life, life.others(leaving));
        leaving.forEach(life.site()::destroy);
    }

    /**
     * Behind a DNS name, a member leaves only when it has stopped. The other nodes restart first,
     * because they read the lower {@code pharos.cluster.size} only at their start.
     */
    private static void scaleDown(Life life) {
        List<Machine> leaving = life.pick(life.majority() - 1);
        List<Machine> staying = life.others(leaving);
        life.tell("the cluster is scaled down to " + staying);
        life.site().resize(staying.size());
        staying.forEach(Machine::stop);
        life.startInAnyOrder(staying);
        leaving.forEach(Machine::stop);
        leaving.forEach(life.site()::destroy);
    }

    private static void awaitRemoval(Life life, List<Machine> staying) {
        Awaitility.await("a cluster of only " + staying)
                .pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .until(
                        () ->
                                staying.stream()
                                        .allMatch(
                                                one ->
                                                        life.api().members(one).size()
                                                                == staying.size()));
    }

    private static void move(Life life, List<Machine> machines) {
        machines.forEach(life.random().nextBoolean() ? Machine::stop : Machine::kill);
        machines.forEach(life.site()::move);
        life.tell("new addresses: " + machines);
        if (life.random().nextBoolean() && life.site().correctList()) {
            life.tell("the node list gets the new addresses");
        }
        life.startInAnyOrder(machines);
    }

    private static void loseVolumes(Life life, List<Machine> machines) {
        life.tell(machines + " lose their volumes");
        machines.forEach(Machine::kill);
        machines.forEach(Machine::emptyDataFolder);
        life.startInAnyOrder(machines);
    }

    /** The last volumes are lost when the empty nodes have met the old cluster. */
    private static void loseAllVolumes(Life life) {
        List<Machine> first = life.pick(life.majority());
        List<Machine> last = life.others(first);
        loseVolumes(life, first);
        life.awaitFinding(last.getFirst(), "majority-wiped");
        life.ledger().forgetSince(0, life.plan().hasDatabase());
        loseVolumes(life, last);
    }

    /** A node starts on a copy of another data folder, on its own machine or on a replacement. */
    private static void copy(Life life) {
        List<Machine> pair = life.pick(2);
        Machine copy = pair.getFirst();
        if (life.random().nextBoolean()) {
            life.site().destroy(copy);
            copy = life.site().replaceLostMachines().getFirst();
        }
        copy.stop();
        life.tell(copy + " gets a copy of the data folder of " + pair.getLast());
        copy.copyDataFolderOf(pair.getLast());
        life.startInAnyOrder(List.of(copy));
    }

    /** The gRPC port is rare, because the nodes test it only once a minute. */
    private static void closeOnePort(Life life) {
        int port =
                switch (life.random().nextInt(8)) {
                    case 0 -> Machine.HTTP_PORT;
                    case 1 -> Machine.GRPC_PORT;
                    default -> Machine.PEER_PORT;
                };
        life.closePort(life.pick(1), port);
    }

    private static void loseOneMachine(Life life) {
        List<Machine> pair = life.pick(2);
        life.tell(pair.getFirst() + " is destroyed while clients write to " + pair.getLast());
        try (Writers writers = new Writers(life.ledger(), pair.getLast())) {
            writers.awaitWrites();
            life.site().destroy(pair.getFirst());
        }
    }

    /**
     * First a minority is destroyed. Each later write needs all remaining members, so the survivors
     * hold every acknowledged write. Then one more machine is destroyed. If that machine leads, its
     * last packets are lost, so the survivors do not learn which entries it has committed.
     */
    private static void loseMostMachines(Life life) {
        Machine leader = life.leader();
        List<Machine> followers = life.shuffled(life.others(List.of(leader)));
        List<Machine> first = followers.subList(0, life.majority() - 1);
        Machine last = life.random().nextInt(4) == 0 ? followers.getLast() : leader;
        life.tell(
                "%s and then %s are destroyed while clients write to the leader %s"
                        .formatted(first, last, leader));
        first.forEach(life.site()::destroy);
        try (Writers writers = new Writers(life.ledger(), leader)) {
            writers.awaitWrites();
            last.loseLastPackets();
            life.site().destroy(last);
        }
    }

    /** Follows "Restore a cluster" in the manual, but sometimes forgets to empty one folder. */
    private static void restore(Life life) {
        Machine restored = life.pick(1).getFirst();
        boolean keepsDatabase = life.plan().hasDatabase() && life.random().nextBoolean();
        Terminal terminal = new Terminal(life.site(), life.story());
        String file = "life-" + life.ledger().mark() + ".backup";
        terminal.type(restored, "bin/pharos backup " + file);
        int mark = life.ledger().mark();
        life.ledger().write(restored);
        life.ledger().forgetSince(mark, keepsDatabase);
        life.site().machines().forEach(Machine::stop);
        String flags = keepsDatabase ? " --force --keep-database" : " --force";
        terminal.type(restored, "bin/pharos restore " + file + flags);
        int forgotten = life.random().nextInt(3) == 0 ? 1 : 0;
        List<Machine> emptied = life.others(List.of(restored)).stream().skip(forgotten).toList();
        life.tell("the data folders of " + emptied + " are emptied");
        emptied.forEach(Machine::emptyDataFolder);
        life.startInAnyOrder(life.site().machines());
    }
}
