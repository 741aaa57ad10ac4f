package dev.pharos.server.spi.log;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import java.util.concurrent.CompletionStage;

/**
 * Replicated log of all durable changes: every node applies the same committed commands in the same
 * order. A stage completes once this node has applied the command.
 *
 * <p>Fails: {@code FaultException} with {@code Busy}, {@code NoLeader} or {@code Unavailable}
 * (nothing was started), or {@code OutcomeUnknown}. Thread: any; never blocks.
 */
public interface CommandLog extends AutoCloseable {
    <O extends Outcome> CompletionStage<O> append(Command<O> command);

    /** Completes once this node has applied everything that was committed before the call. */
    CompletionStage<Void> barrier();

    /**
     * Refuses new commands from now on. Commands in progress may end as {@code OutcomeUnknown}. May
     * block.
     */
    @Override
    void close();
}
