package dev.pharos.core.naming;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ExpectedVersion;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The properties of a service that was created or updated explicitly.
 *
 * @param protectThreshold a value from 0 to 1. If the ratio of healthy instances is at or below
 *     this value, unhealthy instances are reported as healthy too.
 */
public record ServiceDefinition(
        float protectThreshold,
        NavigableMap<String, String> metadata,
        Selector selector,
        NavigableMap<String, InstanceCluster> clusters) {
    public static final ServiceDefinition DEFAULT =
            new ServiceDefinition(0f, new TreeMap<>(), Selector.NONE, new TreeMap<>());

    /**
     * A rule that selects instances depending on the client. The type {@code none} selects all
     * instances. In Nacos, the type {@code label} compares labels from a CMDB (configuration
     * management database). Pharos has no CMDB, so it only stores and shows such a rule, and
     * selects all instances. Nacos 2.5.1 does the same without a CMDB plugin.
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

    /** Returns the digest for an {@link ExpectedVersion}. It covers the health checks too. */
    public String digest() {
        return ExpectedVersion.digestOf(this);
    }

    public ServiceDefinition withClusters(NavigableMap<String, InstanceCluster> clusters) {
        return new ServiceDefinition(protectThreshold, metadata, selector, clusters);
    }
}
