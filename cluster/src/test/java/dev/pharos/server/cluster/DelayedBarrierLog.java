package dev.pharos.server.cluster;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.log.CommandLog;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A log of a node that catches up late.
 *
 * @param caughtUp completes before a barrier of the log does
 */
public record DelayedBarrierLog(CommandLog log, Supplier<? extends CompletionStage<Void>> caughtUp)
        implements CommandLog {
    @Override
    public <O extends Outcome> CompletionStage<O> append(Command<O> command, Deadline deadline) {
        return log.append(command);
    }

    @Override
    public CompletionStage<Void> barrier(Deadline deadline) {
        return caughtUp.get().thenCompose(_ -> log.barrier());
    }

    @Override
    public void close() {
        log.close();
    }
}
