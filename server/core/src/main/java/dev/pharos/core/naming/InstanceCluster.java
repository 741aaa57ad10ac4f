package dev.pharos.core.naming;

import dev.pharos.core.memory.MemorySize;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A named group of instances inside a service, with the settings of their health checks.
 *
 * @param checker the type and parameters of the health check
 * @param checkPort the port to check, unless {@code useInstancePort} is set
 */
public record InstanceCluster(
        String name,
        HealthChecker checker,
        int checkPort,
        boolean useInstancePort,
        NavigableMap<String, String> metadata) {
    public static final int DEFAULT_CHECK_PORT = 80;

    public InstanceCluster {
        metadata = Collections.unmodifiableNavigableMap(new TreeMap<>(metadata));
    }

    /** Returns the memory that the cluster uses. */
    public long bytes() {
        return 2 * MemorySize.NODE
                + MemorySize.of(name)
                + MemorySize.of(checker.type())
                + MemorySize.of(checker.properties())
                + MemorySize.of(metadata);
    }

    public boolean hasHealthCheck() {
        return !checker.type().equals(HealthChecker.NONE.type());
    }

    /**
     * Returns a cluster with the default health check, which opens a TCP connection to the port of
     * each instance.
     */
    public static InstanceCluster withDefaults(String name) {
        return new InstanceCluster(
                name, HealthChecker.TCP, DEFAULT_CHECK_PORT, true, new TreeMap<>());
    }

    /** The type and the parameters of a health check. Both use the same names as the API. */
    public record HealthChecker(String type, NavigableMap<String, String> properties) {
        public static final HealthChecker TCP = new HealthChecker("TCP", new TreeMap<>());
        public static final HealthChecker NONE = new HealthChecker("NONE", new TreeMap<>());

        public HealthChecker {
            properties = Collections.unmodifiableNavigableMap(new TreeMap<>(properties));
        }
    }
}
