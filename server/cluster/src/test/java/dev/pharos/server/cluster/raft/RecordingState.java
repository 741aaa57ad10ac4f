package dev.pharos.server.cluster.raft;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.server.cluster.raft.snapshot.SnapshotSource;
import dev.pharos.server.spi.log.CommitHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * State machine whose state is the list of applied commands; a namespace named {@code poison} makes
 * it fail.
 */
public final class RecordingState implements CommitHandler, SnapshotSource {
    /** Returns a command that is applied under this name. */
    public static ConfigCommand remove(String namespace) {
        return new ConfigCommand.RemoveNamespace(new Namespace(namespace), 0);
    }

    private final List<String> applied = new CopyOnWriteArrayList<>();
    private volatile int restored;
    private volatile String obstacle = "";
    private volatile CompletableFuture<Void> stall = CompletableFuture.completedFuture(null);
    private final AtomicInteger images = new AtomicInteger();

    /** Blocks the thread that applies the next command, until the returned future is completed. */
    CompletableFuture<Void> stall() {
        stall = new CompletableFuture<>();
        return stall;
    }

    public List<String> applied() {
        return applied;
    }

    /** Returns the number of lines that came from a snapshot. */
    int restored() {
        return restored;
    }

    /** Returns how often the state was frozen for a snapshot. */
    int images() {
        return images.get();
    }

    /**
     * From now on puts a folder of this name in the way when a snapshot is written; none if empty.
     */
    void obstruct(String name) {
        obstacle = name;
    }

    @Override
    public <O extends Outcome> CompletionStage<O> committed(Command<O> command) {
        if (command instanceof PersistentCommand.OfService change) {
            applied.add(change.service().toString());
            return CommitHandler.typed(CompletableFuture.completedStage(Outcome.DONE));
        }
        if (command instanceof ConfigCommand.RemoveNamespace remove) {
            if (remove.namespace().id().equals("poison")) {
                throw new IllegalStateException("poisoned");
            }
            applied.add(remove.namespace().id());
            stall.join();
        }
        return CommitHandler.typed(
                CompletableFuture.completedStage(new ConfigOutcome.Done(applied.size())));
    }

    @Override
    public CompletionStage<FrozenState> take() {
        images.incrementAndGet();
        List<String> held = List.copyOf(applied);
        return CompletableFuture.completedStage(
                folder -> {
                    if (!obstacle.isEmpty()) {
                        Files.createDirectories(folder.resolve(obstacle).resolve("full"));
                    }
                    Files.write(folder.resolve("ledger"), held);
                    return List.of("ledger");
                });
    }

    @Override
    public long size(Path folder) throws IOException {
        return Files.size(folder.resolve("ledger"));
    }

    @Override
    public void restore(Path folder) throws IOException {
        applied.clear();
        applied.addAll(Files.readAllLines(folder.resolve("ledger")));
        restored = applied.size();
    }
}
