package dev.pharos.server.bootstrap.services;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.CommitHandler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Log that orders commands on one thread and stores none. Each command is committed as soon as it
 * is appended.
 *
 * <p>Limit: {@link CommitHandler#APPLYING_MAX} commands that are not applied yet; further ones are
 * refused as busy.
 */
public final class InMemoryCommandLog implements CommandLog {
    private final Executor loop;
    private final CommitHandler handler;
    private final AtomicInteger pending = new AtomicInteger();

    /** Completes when all commands passed on so far are applied. Accessed on the loop only. */
    private CompletableFuture<?> applied = CompletableFuture.completedFuture(null);

    public InMemoryCommandLog(NodeRuntime runtime, CommitHandler handler) {
        this.loop = runtime.loop("log");
        this.handler = handler;
    }

    @Override
    public <O extends Outcome> CompletionStage<O> append(Command<O> command, Deadline deadline) {
        return commit(() -> handler.committed(command));
    }

    @Override
    public CompletionStage<Void> barrier(Deadline deadline) {
        CompletableFuture<Void> reply = new CompletableFuture<>();
        loop.execute(
                () -> {
                    var _ = applied.whenComplete((_, _) -> reply.complete(null));
                });
        return reply;
    }

    @Override
    public void close() {}

    private <T> CompletionStage<T> commit(Supplier<CompletionStage<T>> apply) {
        CompletableFuture<T> reply = new CompletableFuture<>();
        if (pending.incrementAndGet() > CommitHandler.APPLYING_MAX) {
            pending.decrementAndGet();
            reply.completeExceptionally(
                    new FaultException(
                            new Fault.Busy(Phrase.of("log"), CommitHandler.APPLYING_MAX)));
        } else {
            loop.execute(() -> awaitApplied(apply.get(), reply));
        }
        return reply;
    }

    private <T> void awaitApplied(CompletionStage<T> application, CompletableFuture<T> reply) {
        CompletableFuture<T> latest = application.toCompletableFuture();
        applied = applied.isDone() ? latest : CompletableFuture.allOf(applied, latest);
        var _ =
                latest.whenComplete(
                        (outcome, failure) -> {
                            pending.decrementAndGet();
                            if (failure == null) {
                                reply.complete(outcome);
                            } else {
                                reply.completeExceptionally(failure);
                            }
                        });
    }
}
