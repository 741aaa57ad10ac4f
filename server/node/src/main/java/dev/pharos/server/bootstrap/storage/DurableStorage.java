package dev.pharos.server.bootstrap.storage;

import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import dev.pharos.server.state.SubjectMachine;
import java.io.IOException;

/** The durable storage of a node, after it has been opened. */
public interface DurableStorage {
    /** Opens the durable storage. */
    interface Factory {
        DurableStorage open() throws IOException;
    }

    /** Returns the store of the configuration history. */
    ConfigHistoryStore historyStore();

    /**
     * Returns the additional kinds of replicated data, such as accounts and locks, that the Raft
     * log and the snapshots can hold.
     */
    default Subjects subjects() {
        return Subjects.STANDARD;
    }

    /** Creates the state machines for the data in this storage. */
    default StateMachines stateMachines(
            NodeRuntime runtime, StateSettings settings, PushDispatcher dispatcher) {
        return new StateMachines(
                new NamingStateMachine(runtime, settings, dispatcher),
                new ConfigStateMachine(runtime, settings, dispatcher, historyStore()),
                SubjectMachine.of(runtime, settings, subjects().all()));
    }

    /**
     * Starts the command log. Stored commands are replayed to {@code state} before any new command
     * is applied.
     *
     * @param meter receives the metrics of the log
     */
    DurableLog start(NodeRuntime runtime, StateMachines state, LogMeter meter) throws IOException;
}
