package dev.pharos.server.spi.log;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.spi.StageFailures;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Reports whether this node is up to date with the Raft log. A node that is behind must not answer
 * "not found", because the data may exist on other nodes. Thread-safe and non-blocking.
 */
public interface CatchUpStatus {
    /** Status of a node that has no log to catch up with. */
    CatchUpStatus CAUGHT_UP = Optional::empty;

    /**
     * Returns a status that gets {@link #staleReason} and {@link #incompleteReason} from the given
     * suppliers.
     */
    static CatchUpStatus of(Supplier<Optional<Fault>> stale, Supplier<Optional<Fault>> incomplete) {
        return new CatchUpStatus() {
            @Override
            public Optional<Fault> staleReason() {
                return stale.get();
            }

            @Override
            public Optional<Fault> incompleteReason() {
                return incomplete.get();
            }
        };
    }

    /**
     * Returns a stricter version of this status. While {@code condition} is true, the node counts
     * as stale until it has all changes that the cluster has committed.
     */
    default CatchUpStatus strictWhile(BooleanSupplier condition) {
        return of(
                () -> condition.getAsBoolean() ? incompleteReason() : staleReason(),
                this::incompleteReason);
    }

    /**
     * Returns a fault if the local state may be older than the state that this node served before
     * its restart.
     */
    Optional<Fault> staleReason();

    /**
     * Returns a fault if this node may be missing changes that the cluster has committed. This
     * check is stricter than {@link #staleReason}, which compares only with this node's own state
     * before its restart.
     */
    default Optional<Fault> incompleteReason() {
        return staleReason();
    }

    /**
     * Throws a {@code FaultException} with the {@link #staleReason} if the local state is stale.
     */
    default void requireCaughtUp() {
        FaultException.throwIfPresent(staleReason());
    }

    /**
     * Runs a search and returns its result. Throws a {@code FaultException} in two cases: this node
     * has not caught up since its restart, or the search finds nothing and this node may be missing
     * recent changes.
     */
    default <T> Optional<T> findConclusively(Supplier<Optional<T>> search) {
        requireCaughtUp();
        // Read incompleteReason first, and then search. In the opposite order, the node could catch
        // up between the two steps, and a wrong "not found" would be accepted.
        Optional<Fault> incompleteReason = incompleteReason();
        Optional<T> found = search.get();
        if (found.isEmpty()) {
            FaultException.throwIfPresent(incompleteReason);
        }
        return found;
    }

    /**
     * Runs any read, and replaces its {@code NotFound} fault with the {@link #incompleteReason} if
     * there is one. The APIs pass all reads through this method, so a feature need not check
     * whether the node is current.
     */
    default <T> CompletionStage<T> guard(Supplier<CompletionStage<T>> read) {
        Optional<Fault> reason = incompleteReason();
        if (reason.isEmpty()) {
            return read.get();
        }
        try {
            return read.get()
                    .exceptionallyCompose(
                            failure ->
                                    CompletableFuture.failedStage(
                                            StageFailures.is(Fault.NotFound.class, failure)
                                                    ? new FaultException(reason.get())
                                                    : failure));
        } catch (FaultException e) {
            throw e.fault() instanceof Fault.NotFound ? new FaultException(reason.get()) : e;
        }
    }
}
