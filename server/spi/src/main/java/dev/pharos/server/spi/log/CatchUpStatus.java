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
 *
 * <p>There are two degrees. With {@link #whyUnreadable}, the node refuses every read. With {@link
 * #whyNotFoundIsUnsafe}, the node serves the data that it has, and refuses only to answer "not
 * found".
 */
public interface CatchUpStatus {
    /** Status of a node that has no log to catch up with. */
    CatchUpStatus CAUGHT_UP = Optional::empty;

    /**
     * Returns a status that gets {@link #whyUnreadable} and {@link #whyNotFoundIsUnsafe} from the
     * given suppliers.
     */
    static CatchUpStatus of(
            Supplier<Optional<Fault>> unreadable, Supplier<Optional<Fault>> notFoundIsUnsafe) {
        return new CatchUpStatus() {
            @Override
            public Optional<Fault> whyUnreadable() {
                return unreadable.get();
            }

            @Override
            public Optional<Fault> whyNotFoundIsUnsafe() {
                return notFoundIsUnsafe.get();
            }
        };
    }

    /**
     * Returns a stricter version of this status. While {@code condition} is true, the node counts
     * as unreadable until it has all changes that the cluster has committed.
     */
    default CatchUpStatus strictWhile(BooleanSupplier condition) {
        return of(
                () -> condition.getAsBoolean() ? whyNotFoundIsUnsafe() : whyUnreadable(),
                this::whyNotFoundIsUnsafe);
    }

    /**
     * Returns a fault if the local state may be older than the state that this node served before
     * its restart.
     */
    Optional<Fault> whyUnreadable();

    /**
     * Returns a fault if this node may be missing changes that the cluster has committed. This
     * check is stricter than {@link #whyUnreadable}, which compares only with this node's own state
     * before its restart.
     */
    default Optional<Fault> whyNotFoundIsUnsafe() {
        return whyUnreadable();
    }

    /** Throws a {@code FaultException} if {@link #whyUnreadable} has a fault. */
    default void requireCaughtUp() {
        FaultException.throwIfPresent(whyUnreadable());
    }

    /**
     * Runs a search and returns its result. Throws a {@code FaultException} in two cases: this node
     * has not caught up since its restart, or the search finds nothing and this node may be missing
     * recent changes.
     */
    default <T> Optional<T> findConclusively(Supplier<Optional<T>> search) {
        requireCaughtUp();
        // Read the status first, and then search. In the opposite order, the node could catch up
        // between the two steps, and a wrong "not found" would be accepted.
        Optional<Fault> doubt = whyNotFoundIsUnsafe();
        Optional<T> found = search.get();
        if (found.isEmpty()) {
            FaultException.throwIfPresent(doubt);
        }
        return found;
    }

    /**
     * Runs any read, and replaces its {@code NotFound} fault with the fault of {@link
     * #whyNotFoundIsUnsafe}, if there is one. The APIs pass all reads through this method, so a
     * feature need not check whether the node is current.
     */
    default <T> CompletionStage<T> guard(Supplier<CompletionStage<T>> read) {
        Optional<Fault> reason = whyNotFoundIsUnsafe();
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
