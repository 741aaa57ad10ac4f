package dev.pharos.testkit.life;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.awaitility.Awaitility;

/** The ways in which a cluster begins. */
enum Beginning {
    /** The nodes start one after the other, in any order. */
    ANY_ORDER(life -> life.startInAnyOrder(life.addMachines(life.site().size()))),

    /** One listed node is not started. */
    ONE_FORGOTTEN(
            life ->
                    life.startInAnyOrder(
                            life.addMachines(life.site().size()).stream().skip(1).toList())),

    /** One listed machine never arrives. */
    ONE_NEVER_COMES(Beginning::withoutOneMachine),

    /** The firewalls of all machines keep the peer port closed. */
    PEER_PORTS_CLOSED(Beginning::behindFirewalls),

    /** A standalone node with data restarts as a member, in any order with the new nodes. */
    GROW_FROM_STANDALONE(life -> grow(life, true)),

    /** The new nodes start while the node with the data still runs standalone. */
    GROW_NEW_NODES_FIRST(life -> grow(life, false));

    @SuppressWarnings("ImmutableEnumChecker") // The actions have no state.
    private final Consumer<Life> action;

    Beginning(Consumer<Life> action) {
        this.action = action;
    }

    void happen(Life life) {
        action.accept(life);
    }

    private static void withoutOneMachine(Life life) {
        life.site().destroy(life.addMachines(life.site().size()).getFirst());
        life.startInAnyOrder(life.site().machines());
    }

    private static void behindFirewalls(Life life) {
        life.closePort(life.addMachines(life.site().size()), Machine.PEER_PORT);
        life.startInAnyOrder(life.site().machines());
    }

    private static void grow(Life life, boolean restartsOldNode) {
        Machine old = life.site().add();
        old.startStandalone();
        Awaitility.await("a write to the standalone node")
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(300))
                .until(() -> life.ledger().write(old), Optional::isEmpty);
        life.ledger().settle();
        List<Machine> added = life.addMachines(life.site().size() - 1);
        if (restartsOldNode) {
            old.stop();
        }
        life.startInAnyOrder(restartsOldNode ? life.site().machines() : added);
    }
}
