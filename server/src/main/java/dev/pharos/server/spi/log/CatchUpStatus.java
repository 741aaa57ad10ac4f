package dev.pharos.server.spi.log;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import java.util.Optional;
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
     * Returns a stricter version of this status. While {@code condition} is true, the returned
     * status counts as stale whenever this node may lack committed changes. That is, its {@link
     * #staleReason} returns the {@link #incompleteReason}.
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
     * Returns a fault if the cluster may have committed changes that this node does not have yet.
     * This is stricter than {@link #staleReason}, which only requires this node to have regained
     * the state that it served before its restart.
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
     * Runs a search and returns its result, if that result can be trusted. Throws a {@code
     * FaultException} if this node has not caught up since its restart. Also throws if the search
     * finds nothing while this node may lack committed changes.
     */
    default <T> Optional<T> findConclusively(Supplier<Optional<T>> search) {
        requireCaughtUp();
        // Check whether this node is behind before the search. The node may catch up during the
        // search, so a check afterwards could accept a result that came from old data.
        Optional<Fault> incompleteReason = incompleteReason();
        Optional<T> found = search.get();
        if (found.isEmpty()) {
            FaultException.throwIfPresent(incompleteReason);
        }
        return found;
    }
}
