package dev.pharos.server.spi.log;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.CommitStamp;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import java.util.concurrent.CompletionStage;

/**
 * Receives committed commands from a log, and applies them.
 *
 * <p>Order: as committed, on one thread. Thread: never blocks. Fails: never, because every node
 * applies what is committed; a failed stage means that this node's state is broken. Limit: the log
 * has at most {@link #APPLYING_MAX} commands applied at the same time.
 */
public interface CommitHandler {
    int APPLYING_MAX = 1 << 10;

    <O extends Outcome> CompletionStage<O> committed(Command<O> command);

    /** Like {@link #committed(Command)}, with the numbers that the log has assigned. */
    default CompletionStage<ConfigOutcome> committed(ConfigCommand command, CommitStamp stamp) {
        return committed(command);
    }

    /**
     * Applies all commands that {@code handingOver} passes in as one batch: readers see them at
     * once, and then they are answered. At most {@link #APPLYING_MAX} commands. {@code handingOver}
     * must not wait for any of them, or it waits forever.
     */
    default void batch(Runnable handingOver) {
        handingOver.run();
    }

    /** Gives the outcome of a state machine the type that its command declares. */
    @SuppressWarnings("unchecked") // a state machine answers a command with the declared type
    static <O extends Outcome> CompletionStage<O> typed(
            CompletionStage<? extends Outcome> outcome) {
        return (CompletionStage<O>) outcome;
    }
}
