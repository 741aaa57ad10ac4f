package dev.pharos.core.naming;

import dev.pharos.core.memory.MemorySize;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Properties of a service that was created or described explicitly.
 *
 * @param protectThreshold share of healthy instances, 0 to 1, at or below which unhealthy ones are
 *     shown as healthy too
 */
public record ServiceDefinition(
        float protectThreshold,
        NavigableMap<String, String> metadata,
        Selector selector,
        NavigableMap<String, InstanceCluster> clusters) {
    public static final ServiceDefinition DEFAULT =
            new ServiceDefinition(0f, new TreeMap<>(), Selector.NONE, new TreeMap<>());

    /**
     * Selects instances by the client that asks. Type {@code none} selects all. Type {@code label}
     * compares labels that a CMDB has for client and instance; since Pharos has no CMDB, it selects
     * all too, and is only stored and shown.
     *
     * <p>Source: Nacos 2.5.1 without a CMDB plugin does the same.
     */
    public record Selector(String type, String expression) {
        public static final Selector NONE = new Selector("none", "");
    }

    public ServiceDefinition {
        metadata = Collections.unmodifiableNavigableMap(new TreeMap<>(metadata));
        clusters = Collections.unmodifiableNavigableMap(new TreeMap<>(clusters));
    }

    /** Returns the memory that the definition uses. */
    public long bytes() {
        return MemorySize.NODE
                + MemorySize.of(metadata)
                + MemorySize.of(selector.type())
                + MemorySize.of(selector.expression())
                + clusters.values().stream().mapToLong(InstanceCluster::bytes).sum();
    }

    public ServiceDefinition withClusters(NavigableMap<String, InstanceCluster> clusters) {
        return new ServiceDefinition(protectThreshold, metadata, selector, clusters);
    }
}
