package dev.pharos.testkit.contract;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.server.spi.log.CommitHandler;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records committed commands and their threads. The test decides when each one is applied. */
final class PausableCommitHandler implements CommitHandler {
    private final List<Object> commands = new CopyOnWriteArrayList<>();
    private final List<CompletableFuture<ConfigOutcome>> held = new CopyOnWriteArrayList<>();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private volatile boolean holds;

    /** Leaves commands for configurations unanswered from now on, until the test completes them. */
    void hold() {
        holds = true;
    }

    List<Object> commands() {
        return commands;
    }

    List<CompletableFuture<ConfigOutcome>> held() {
        return held;
    }

    Set<Thread> threads() {
        return threads;
    }

    @Override
    public <O extends Outcome> CompletionStage<O> committed(Command<O> command) {
        note(command);
        if (!(command instanceof ConfigCommand)) {
            return CommitHandler.typed(CompletableFuture.completedStage(Outcome.DONE));
        }
        CompletableFuture<ConfigOutcome> reply = new CompletableFuture<>();
        if (holds) {
            held.add(reply);
        } else {
            reply.complete(new ConfigOutcome.Done(commands.size()));
        }
        return CommitHandler.typed(reply);
    }

    private void note(Object command) {
        commands.add(command);
        threads.add(Thread.currentThread());
    }
}
