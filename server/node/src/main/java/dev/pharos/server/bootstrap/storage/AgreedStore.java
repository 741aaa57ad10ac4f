package dev.pharos.server.bootstrap.storage;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.log.CatchUpStatus;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Guards the command logs of a cluster member. It allows reads, writes and backups of
 * configurations only if this member stores configurations in the same place as the rest of the
 * cluster: in the data folder, or in the same database.
 *
 * <p>Services and accounts are always in the Raft log, so they are not affected.
 */
public record AgreedStore(ClusterRuntime cluster) {
    /** Guards the reads of the state machine, and returns the guarded logs. */
    public DurableLog guard(DurableLog log, ConfigStateMachine configs) {
        CatchUpStatus status = configs.catchUpStatus();
        configs.setCatchUpStatus(
                CatchUpStatus.of(
                        () -> mismatch().or(status::whyUnreadable).or(this::refusal),
                        () -> mismatch().or(status::whyNotFoundIsUnsafe).or(this::refusal)));
        return new DurableLog(
                new GuardedLog(log.commands(), this::refusal, Optional::empty),
                new GuardedLog(log.configs(), this::refusal, this::refusal),
                log.services(),
                () -> unless(refusal(), log.backups()::take),
                () -> mismatch().or(log.refusal()),
                log.member(),
                log.tables());
    }

    private Optional<Fault> mismatch() {
        return cluster.store().mismatch().map(Fault.class::cast);
    }

    /**
     * Returns why access to configurations is refused, or empty if it is allowed.
     *
     * <p>Access is refused if this node stores configurations in a different place than the
     * cluster. A node that uses its data folder also refuses access until a member confirms that
     * the cluster uses data folders. For a node that uses MySQL, the MySQL storage does this
     * waiting instead.
     */
    private Optional<Fault> refusal() {
        if (!cluster.store().isFolder() || mismatch().isPresent()) {
            return mismatch();
        }
        // Refuse access until a member confirms that the cluster uses data folders. If there is no
        // leader, return the "no leader" error, which is more helpful.
        return cluster.store().refusal().map(own -> cluster.view().refusal().orElse(own));
    }

    private static <T> CompletionStage<T> unless(
            Optional<Fault> refusal, Supplier<CompletionStage<T>> action) {
        return refusal.isPresent()
                ? CompletableFuture.failedStage(new FaultException(refusal.get()))
                : action.get();
    }

    private record GuardedLog(
            CommandLog log,
            Supplier<Optional<Fault>> configRefusal,
            Supplier<Optional<Fault>> barrierRefusal)
            implements CommandLog {
        @Override
        public <O extends Outcome> CompletionStage<O> append(
                Command<O> command, Deadline deadline) {
            return (Command<?>) command instanceof ConfigCommand
                    ? unless(configRefusal.get(), () -> log.append(command, deadline))
                    : log.append(command, deadline);
        }

        @Override
        public CompletionStage<Void> barrier(Deadline deadline) {
            return unless(barrierRefusal.get(), () -> log.barrier(deadline));
        }

        @Override
        public void close() {
            log.close();
        }
    }
}
