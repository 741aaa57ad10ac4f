package dev.pharos.core.config;

import dev.pharos.core.memory.MemorySize;
import java.util.Comparator;
import java.util.Optional;

/**
 * Capacity settings of a group or a namespace. They are stored and shown but not enforced, as in
 * Nacos with its default settings.
 *
 * @param quota number of configurations
 * @param contentMax size of one configuration; unit: bytes
 * @param aggregatesMax number of parts of an aggregated configuration; Pharos aggregates nothing
 * @param aggregateMax size of such a part; unit: bytes
 */
public record Capacity(int quota, int contentMax, int aggregatesMax, int aggregateMax) {
    /** Capacity where none is set. Source: golden 22-config-v1-search-history/cap-tenant. */
    public static final Capacity STANDARD = new Capacity(200, 102_400, 10_000, 1024);

    /** Kind of subject that a capacity applies to. */
    public enum Kind {
        GROUP,
        NAMESPACE
    }

    /**
     * Group or namespace that a capacity applies to; the group with an empty name is the cluster.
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

    /** Partial update of a capacity; absent fields keep their value. */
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

        Capacity of(Capacity before) {
            return new Capacity(
                    quota.orElse(before.quota()),
                    contentMax.orElse(before.contentMax()),
                    aggregatesMax.orElse(before.aggregatesMax()),
                    aggregateMax.orElse(before.aggregateMax()));
        }
    }
}
