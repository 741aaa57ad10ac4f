package dev.pharos.core.config;

import dev.pharos.core.memory.MemorySize;
import java.util.Comparator;
import java.util.Optional;

/**
 * The capacity settings of a group or a namespace. They are stored and shown but not enforced.
 * Nacos does the same by default.
 *
 * @param quota the maximum number of configurations
 * @param contentMax the maximum size of one configuration, in bytes
 * @param aggregatesMax the maximum number of parts of an aggregated configuration, a Nacos feature
 *     that Pharos does not have
 * @param aggregateMax the maximum size of one such part, in bytes
 */
public record Capacity(int quota, int contentMax, int aggregatesMax, int aggregateMax) {
    /** The default capacity. Nacos uses the same values. */
    public static final Capacity STANDARD = new Capacity(200, 102_400, 10_000, 1024);

    /** The kind of scope that a capacity applies to. */
    public enum Kind {
        GROUP,
        NAMESPACE
    }

    /**
     * The group or namespace that a capacity applies to. A group with an empty name means the whole
     * cluster.
     */
    public record Scope(Kind kind, String name) implements Comparable<Scope> {
        private static final Comparator<Scope> ORDER =
                Comparator.comparing(Scope::kind).thenComparing(Scope::name);

        long bytes() {
            return 2 * MemorySize.NODE + MemorySize.of(name);
        }

        @Override
        public int compareTo(Scope other) {
            return ORDER.compare(this, other);
        }
    }

    /** A partial update of a capacity. A field that is empty here keeps its current value. */
    public record Update(
            Optional<Integer> quota,
            Optional<Integer> contentMax,
            Optional<Integer> aggregatesMax,
            Optional<Integer> aggregateMax) {

        public boolean isEmpty() {
            return quota.isEmpty()
                    && contentMax.isEmpty()
                    && aggregatesMax.isEmpty()
                    && aggregateMax.isEmpty();
        }

        public Capacity of(Capacity before) {
            return new Capacity(
                    quota.orElse(before.quota()),
                    contentMax.orElse(before.contentMax()),
                    aggregatesMax.orElse(before.aggregatesMax()),
                    aggregateMax.orElse(before.aggregateMax()));
        }
    }
}
