package dev.pharos.server.cluster.raft.proposal;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.cluster.codec.CommandBatchCodec;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.log.CommitHandler;
import dev.pharos.server.spi.log.WaitRule;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A command that a caller on this node wants to commit, together with the reply for that caller.
 */
public final class Proposal<T extends Outcome> {
    private final byte[] command;

    private final CompletableFuture<T> reply = new CompletableFuture<>();
    private final WaitRule.Wait waiting;

    /** Encodes the command on the caller's thread. */
    public Proposal(Command<T> command, Subjects subjects, WaitRule.Wait waiting) {
        this.waiting = waiting;
        this.command = CommandBatchCodec.encode(command, subjects);
    }

    byte[] command() {
        return command;
    }

    WaitRule.Wait waiting() {
        return waiting;
    }

    boolean isAnswered() {
        return reply.isDone();
    }

    public CompletionStage<T> reply() {
        return reply;
    }

    public void refuse(Fault fault) {
        reply.completeExceptionally(new FaultException(fault));
    }

    /** Completes the reply with the result of applying the committed command. */
    public void follow(CompletionStage<? extends Outcome> application) {
        StageFailures.relay(CommitHandler.typed(application), reply);
    }
}
