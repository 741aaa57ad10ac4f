package dev.pharos.server.service.memory;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Measures and limits how many bytes one kind of data uses, such as configurations or instances. It
 * warns the operator while the memory is nearly full, so that the operator can act before changes
 * are refused.
 *
 * <p>The class is thread-safe and never blocks.
 */
public final class MemoryGauge {

    /**
     * The memory usage, in percent, above which the operator is warned. The warning is withdrawn
     * only at a lower usage, so that it does not keep appearing and disappearing.
     */
    private static final int BEGIN_PERCENT = 80;

    private static final int END_PERCENT = 70;
    private static final int MEGABYTE_SHIFT = 20;

    private final Findings findings;
    private final Kind kind;
    private final LongSupplier used;
    private final LongSupplier limit;

    /** The bytes of the changes that are still in progress. They count towards the limit. */
    private final AtomicLong inProgress = new AtomicLong();

    private volatile boolean nearlyFull;

    /**
     * A kind of data that has its own memory limit.
     *
     * @param name the label of the metric
     * @param description the name that error messages use
     * @param key the name of the setting for its limit
     */
    public record Kind(String name, Phrase description, String key) {}

    MemoryGauge(Findings findings, Kind kind, LongSupplier used, LongSupplier limit) {
        this.findings = findings;
        this.kind = kind;
        this.used = used;
        this.limit = limit;
    }

    /** Returns the label under which this gauge appears in the metrics. */
    public String name() {
        return kind.name();
    }

    public long used() {
        return used.getAsLong();
    }

    public long limit() {
        return limit.getAsLong();
    }

    public Kind kind() {
        return kind;
    }

    /** Returns whether usage exceeds this percentage of the limit. */
    public boolean isAbove(int percent) {
        return used() > limit() / 100 * percent;
    }

    /**
     * Starts {@code work} if it needs no additional memory, or if enough memory is free. Otherwise
     * the returned stage fails with {@code Unavailable}.
     *
     * @param replaced returns how many of the {@code added} bytes only replace existing data. It is
     *     called only when the memory is nearly full.
     */
    public <T> CompletionStage<T> admit(
            long added, LongSupplier replaced, Supplier<CompletionStage<T>> work) {
        return admit(added, replaced, this::limit, this::refusal, work);
    }

    /**
     * Works like {@link #admit(long, LongSupplier, Supplier)}, for data that may not use the whole
     * limit.
     *
     * @param refusal creates the error from the number of additional bytes
     */
    public <T> CompletionStage<T> admit(
            long added,
            LongSupplier replaced,
            LongSupplier ceiling,
            LongFunction<Fault> refusal,
            Supplier<CompletionStage<T>> work) {
        if (added == 0) {
            return work.get();
        }
        long needed = used() + inProgress.getAndAdd(added) + added;
        if (needed > ceiling.getAsLong()) {
            long growth = added - replaced.getAsLong();
            if (growth > 0 && needed - added + growth > ceiling.getAsLong()) {
                inProgress.addAndGet(-added);
                check();
                return OutcomeStages.refused(refusal.apply(growth));
            }
        }
        return work.get()
                .whenComplete(
                        (_, _) -> {
                            inProgress.addAndGet(-added);
                            check();
                        });
    }

    private Fault refusal(long more) {
        return new Fault.Unavailable(
                new Phrase(
                                "{description}: no memory for {more} more, because {used} of the"
                                        + " allowed {limit} are in use ({key})")
                        .with("description", kind.description())
                        .with("more", format(more))
                        .with("used", format(used() + inProgress.get()))
                        .with("limit", format(limit()))
                        .with("key", kind.key()),
                new Phrase(
                        "remove unused data, or give the node a larger heap. In a cluster, the"
                                + " member with the smallest heap sets the limit, even while it is"
                                + " down"));
    }

    /** Warns the operator while the memory is nearly full, and withdraws the warning afterwards. */
    void check() {
        if (isAbove(nearlyFull ? END_PERCENT : BEGIN_PERCENT) != nearlyFull) {
            updateFinding();
        }
    }

    private synchronized void updateFinding() {
        boolean now = isAbove(nearlyFull ? END_PERCENT : BEGIN_PERCENT);
        if (now == nearlyFull) {
            return;
        }
        nearlyFull = now;
        findings.update(
                now,
                FindingKind.MEMORY_NEARLY_FULL
                        .at(kind.description())
                        .with("percent", BEGIN_PERCENT)
                        .with("size", format(limit()))
                        .with("key", kind.key()));
    }

    public static Phrase format(long bytes) {
        if (bytes < 1 << 10) {
            return new Phrase("{count} bytes").with("count", bytes);
        }
        return Phrase.of(
                bytes >> MEGABYTE_SHIFT < 10
                        ? (bytes >> 10) + " KB"
                        : (bytes >> MEGABYTE_SHIFT) + " MB");
    }
}
