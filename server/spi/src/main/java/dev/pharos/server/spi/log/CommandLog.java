package dev.pharos.server.spi.log;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.server.spi.Deadline;
import java.util.concurrent.CompletionStage;

/**
 * The replicated log of all durable changes. Every node applies the same committed commands in the
 * same order. The stage of a command completes once this node has applied the command.
 *
 * <p>A stage may fail with a {@code FaultException}. After {@code Busy}, {@code NoLeader} or {@code
 * Unavailable}, the command was not started. After {@code OutcomeUnknown}, it may have been
 * applied. Thread-safe and non-blocking.
 */
public interface CommandLog extends AutoCloseable {
    /**
     * Appends a command. It waits for a leader, a majority or the database as {@link WaitRule}
     * describes.
     */
    <O extends Outcome> CompletionStage<O> append(Command<O> command, Deadline deadline);

    default <O extends Outcome> CompletionStage<O> append(Command<O> command) {
        return append(command, Deadline.CLIENT);
    }

    /** Completes once this node has applied everything that was committed before the call. */
    CompletionStage<Void> barrier(Deadline deadline);

    default CompletionStage<Void> barrier() {
        return barrier(Deadline.CLIENT);
    }

    /**
     * Refuses new commands from now on. Commands in progress may end as {@code OutcomeUnknown}. May
     * block.
     */
    @Override
    void close();
}
