package dev.pharos.server.spi.log;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Tells whether this node has caught up with the log and keeps up with it. Otherwise it must not
 * answer that something does not exist, because it may only be missing here. Thread: any; never
 * blocks.
 */
public interface CatchUpStatus {
    /** Status of a node that has no log to catch up with. */
    CatchUpStatus CAUGHT_UP = Optional::empty;

    /** Returns the status with these two reasons. */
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
     * Returns a status in which an incomplete state also counts as stale while the condition holds.
     */
    default CatchUpStatus strictWhile(BooleanSupplier condition) {
        return of(
                () -> condition.getAsBoolean() ? incompleteReason() : staleReason(),
                this::incompleteReason);
    }

    /**
     * Returns why the state here may be older than what this node showed before its restart; empty
     * if it is not.
     */
    Optional<Fault> staleReason();

    /**
     * Returns why the cluster may have committed changes that are missing here; empty if it has
     * none. This state can outlast the {@link #staleReason}.
     */
    default Optional<Fault> incompleteReason() {
        return staleReason();
    }

    /** Fails: {@code FaultException} with the reason, thrown while there is a lack. */
    default void requireCaughtUp() {
        refuse(staleReason());
    }

    /**
     * Returns the result of a search. Fails: as {@link #requireCaughtUp}; also if nothing was found
     * while there is a doubt.
     */
    default <T> Optional<T> findConclusively(Supplier<Optional<T>> search) {
        requireCaughtUp();
        // Read before the search, because the node may catch up in between.
        Optional<Fault> incompleteReason = incompleteReason();
        Optional<T> found = search.get();
        if (found.isEmpty()) {
            refuse(incompleteReason);
        }
        return found;
    }

    private static void refuse(Optional<Fault> reason) {
        if (reason.isPresent()) {
            throw new FaultException(reason.get());
        }
    }
}
