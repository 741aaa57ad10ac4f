package dev.pharos.testkit.state;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.CommitHandler;
import java.util.concurrent.CompletionStage;

/** Log that commits each command at once on the caller's thread, and stores none. */
public final class DirectCommandLog implements CommandLog {
    private final CommitHandler handler;

    public DirectCommandLog(CommitHandler handler) {
        this.handler = handler;
    }

    @Override
    public synchronized <O extends Outcome> CompletionStage<O> append(
            Command<O> command, Deadline deadline) {
        return handler.committed(command);
    }

    @Override
    public CompletionStage<Void> barrier(Deadline deadline) {
        throw new UnsupportedOperationException("this log does not track applied commands");
    }

    @Override
    public void close() {}
}
