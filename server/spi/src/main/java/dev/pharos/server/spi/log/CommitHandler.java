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
 * <p>The log calls this handler on one thread, in commit order, with at most {@link #APPLYING_MAX}
 * commands in progress. The handler must not block. It cannot refuse a command, because every node
 * must apply every committed command. A failed stage means that this node's state is corrupt.
 */
public interface CommitHandler {
    int APPLYING_MAX = 1 << 10;

    <O extends Outcome> CompletionStage<O> committed(Command<O> command);

    /**
     * Applies a committed configuration command, using the revision and the ids that the database
     * has assigned to it.
     */
    default CompletionStage<ConfigOutcome> committed(ConfigCommand command, CommitStamp stamp) {
        return committed(command);
    }

    /**
     * Applies several commands as one batch. Readers see all changes of the batch at the same time,
     * and then the commands complete. A batch may have at most {@link #APPLYING_MAX} commands.
     *
     * @param handingOver a task that submits the commands of the batch. It must not wait for their
     *     results, because that would deadlock.
     */
    default void batch(Runnable handingOver) {
        handingOver.run();
    }

    /** Casts the outcome from a state machine to the type that the command declares. */
    // a state machine returns the outcome type that the command declares
    @SuppressWarnings("unchecked")
    static <O extends Outcome> CompletionStage<O> typed(
            CompletionStage<? extends Outcome> outcome) {
        return (CompletionStage<O>) outcome;
    }
}
