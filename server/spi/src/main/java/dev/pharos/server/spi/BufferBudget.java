package dev.pharos.server.spi;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Limits the memory that callers make this node hold for one purpose, such as HTTP requests. Each
 * request, response or connection counts its bytes in a {@link Holding}.
 *
 * <p>Small holdings use a reserve in addition to the limit, so that large holdings cannot shut out
 * ordinary clients. One caller gets only a small part of what is left of the reserve. A holding may
 * be larger than the limit if it is the only holding outside the reserve.
 *
 * <p>The class is thread-safe and never blocks.
 */
public final class BufferBudget {
    /** The setting that raises the limit of a budget which has no setting of its own. */
    private static final String HEAP_KEY = "JVM_XMX";

    private static final long RESERVE_BYTES = 8 << 20;

    /** One caller may hold 1/n of the free reserve. With an unused reserve, that is 64 KiB. */
    private static final int RESERVE_SHARE = 128;

    /**
     * A budget may use this much even if the heap is full, so that no kind of caller is shut out.
     */
    public static final long GUARANTEED_BYTES = Runtime.getRuntime().maxMemory() / 32;

    private final String name;
    private final Phrase contents;
    private final String key;
    private final long maxBytes;
    private final AtomicLong inLimit = new AtomicLong();
    private final AtomicLong inReserve = new AtomicLong();

    private final List<Group> groups = new CopyOnWriteArrayList<>();

    /** The group whose limit has caused the latest refusal, or empty if the own limit has. */
    private volatile Optional<Group> fullGroup = Optional.empty();

    private volatile LongSupplier freeHeap = () -> Long.MAX_VALUE;
    private volatile boolean isRefusedByHeap;

    private final AtomicLong refusals = new AtomicLong();

    /**
     * Creates an empty budget.
     *
     * @param name the label of the metric
     * @param contents what is held, in the plural, for error messages
     * @param key the name of the setting that raises the limit
     */
    public BufferBudget(String name, Phrase contents, String key, long maxBytes) {
        this.name = name;
        this.contents = contents;
        this.key = key;
        this.maxBytes = maxBytes;
    }

    /** Creates a budget whose limit is 1/{@code share} of the heap. */
    public static BufferBudget ofHeap(String name, Phrase contents, int share) {
        return new BufferBudget(name, contents, HEAP_KEY, Runtime.getRuntime().maxMemory() / share);
    }

    /** Returns an empty holding for a new caller. */
    public Holding holding() {
        return new Holding(new AtomicLong());
    }

    /**
     * Makes this budget refuse large holdings while the node's data and buffers together leave no
     * free bytes.
     */
    public void limitTo(LongSupplier freeBytes) {
        freeHeap = freeBytes;
    }

    public String name() {
        return name;
    }

    public long used() {
        return inLimit.get() + inReserve.get();
    }

    /** Returns the used bytes above the guaranteed minimum, without the reserve. */
    public long bytesAboveGuarantee() {
        return Math.max(0, inLimit.get() - GUARANTEED_BYTES);
    }

    /** Returns the limit together with the reserve. */
    public long capacity() {
        return maxBytes + RESERVE_BYTES;
    }

    /** Returns how often a holding has not fitted. */
    public long refusals() {
        return refusals.get();
    }

    /** Returns the error for a caller whose bytes do not fit. */
    public Fault overload() {
        return overload(reachedLimit());
    }

    /** Names the limit that has caused the latest refusal. */
    public Phrase reachedLimit() {
        if (isRefusedByHeap) {
            return new Phrase(
                            "it has no memory for more {contents}, because data and"
                                    + " buffers together fill the heap (set by {key})")
                    .with("contents", contents)
                    .with("key", HEAP_KEY);
        }
        Optional<Group> group = fullGroup;
        return new Phrase("it has no memory for more {contents} (limit: {limit} MB, set by {key})")
                .with("contents", group.map(full -> full.contents).orElse(contents))
                .with(
                        "limit",
                        Math.ceilDiv(group.map(full -> full.maxBytes).orElse(maxBytes), 1 << 20))
                .with("key", group.isPresent() ? HEAP_KEY : key);
    }

    /** Returns the error for a caller that is refused because a limit of a port is reached. */
    public static Fault overload(Phrase reason) {
        return new Fault.Unavailable(
                new Phrase("this node is overloaded: {reason}").with("reason", reason),
                new Phrase("try again in a moment, or use another node"));
    }

    /** Returns whether the limits allow a holding of this size, which has already been counted. */
    private boolean fits(long bytes) {
        long used = inLimit.get();
        boolean fitsOwn = used == bytes || used <= maxBytes;
        Optional<Group> full =
                fitsOwn
                        ? groups.stream().filter(group -> !fitsIn(group, bytes)).findFirst()
                        : Optional.empty();
        boolean fitsLimits = fitsOwn && full.isEmpty();
        if (fitsLimits
                && (used == bytes || used <= GUARANTEED_BYTES || freeHeap.getAsLong() >= 0)) {
            return true;
        }
        isRefusedByHeap = fitsLimits;
        fullGroup = full;
        refusals.incrementAndGet();
        return false;
    }

    private boolean fitsIn(Group group, long bytes) {
        return group.inLimits() - Math.max(0, bytes - maxBytes)
                <= Math.max(group.maxBytes, maxBytes);
    }

    /** Budgets that share a limit, which is lower than the sum of their own limits. */
    public static final class Group {
        private final Phrase contents;
        private final long maxBytes;
        private final List<BufferBudget> members = new CopyOnWriteArrayList<>();

        /** Creates a group whose limit is 1/{@code share} of the heap. */
        public Group(Phrase contents, int share) {
            this.contents = contents;
            this.maxBytes = Runtime.getRuntime().maxMemory() / share;
        }

        public void add(BufferBudget member) {
            members.add(member);
            member.groups.add(this);
        }

        private long inLimits() {
            long sum = 0;
            for (BufferBudget member : members) {
                sum += member.inLimit.get();
            }
            return sum;
        }
    }

    /** The bytes of one request, response or connection. */
    public final class Holding implements AutoCloseable {
        private final AtomicLong callerInReserve;
        private long limited;
        private long reserved;
        private boolean isClosed;

        private Holding(AtomicLong callerInReserve) {
            this.callerInReserve = callerInReserve;
        }

        /** Returns another empty holding of the same caller. */
        public Holding sibling() {
            return new Holding(callerInReserve);
        }

        public BufferBudget budget() {
            return BufferBudget.this;
        }

        /**
         * Sets the size. Returns false and keeps the old size if the new size does not fit. A
         * smaller size always fits.
         */
        public synchronized boolean resize(long bytes) {
            if (isClosed || bytes == limited + reserved) {
                return true;
            }
            long ofCaller = callerInReserve.get() - reserved + bytes;
            long free = RESERVE_BYTES - inReserve.get() + reserved;
            if (bytes <= reserved || ofCaller * RESERVE_SHARE <= free) {
                setLimited(0);
                setReserved(bytes);
                return true;
            }
            long before = limited;
            setLimited(bytes);
            if (bytes > before && !fits(bytes)) {
                setLimited(before);
                return false;
            }
            setReserved(0);
            return true;
        }

        /** Returns the size, or 0 if this holding uses the reserve. */
        public synchronized long bytesOutsideReserve() {
            return limited;
        }

        /** Adds to the size. Returns false and keeps the old size if the sum does not fit. */
        public synchronized boolean add(long bytes) {
            return resize(limited + reserved + bytes);
        }

        /** Frees the bytes. A closed holding counts nothing, even if it is resized. */
        @Override
        public synchronized void close() {
            resize(0);
            isClosed = true;
        }

        private void setLimited(long bytes) {
            if (bytes != limited) {
                inLimit.addAndGet(bytes - limited);
                limited = bytes;
            }
        }

        private void setReserved(long bytes) {
            inReserve.addAndGet(bytes - reserved);
            callerInReserve.addAndGet(bytes - reserved);
            reserved = bytes;
        }
    }
}
