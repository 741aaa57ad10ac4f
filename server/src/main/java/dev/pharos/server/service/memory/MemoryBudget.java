package dev.pharos.server.service.memory;

import dev.pharos.core.model.Fault;
import dev.pharos.server.service.OutcomeStages;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Admits changes while they fit into the memory for one kind of state, together with the changes in
 * progress. A change that does not grow the state is always admitted.
 *
 * <p>Thread: any; never blocks.
 */
public final class MemoryBudget {
    private final MemoryGauge gauge;
    private final AtomicLong inProgress = new AtomicLong();

    public MemoryBudget(MemoryGauge gauge) {
        this.gauge = gauge;
    }

    /**
     * Starts the work if there is enough memory for it.
     *
     * <p>Fails: {@code Unavailable} (nothing was started).
     *
     * @param replaced bytes of {@code added} that only replace existing data; computed only if
     *     memory is scarce
     */
    public <T> CompletionStage<T> admit(
            long added, LongSupplier replaced, Supplier<CompletionStage<T>> work) {
        if (added == 0) {
            return work.get();
        }
        long needed = gauge.used() + inProgress.getAndAdd(added) + added;
        if (needed > gauge.limit()) {
            long growth = added - replaced.getAsLong();
            if (growth > 0 && needed - added + growth > gauge.limit()) {
                inProgress.addAndGet(-added);
                gauge.check();
                return OutcomeStages.refused(refusal(growth));
            }
        }
        return work.get()
                .whenComplete(
                        (_, _) -> {
                            inProgress.addAndGet(-added);
                            gauge.check();
                        });
    }

    private Fault refusal(long more) {
        return new Fault.Unavailable(
                "%s: no memory for %s more, %s of %s are in use (%s)"
                        .formatted(
                                gauge.kind().description(),
                                MemoryGauge.format(more),
                                MemoryGauge.format(gauge.used() + inProgress.get()),
                                MemoryGauge.format(gauge.limit()),
                                gauge.kind().key()),
                "remove some, or give the node a larger heap");
    }
}
