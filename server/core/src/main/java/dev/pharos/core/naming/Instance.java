package dev.pharos.core.naming;

import static java.util.stream.Collectors.joining;

import dev.pharos.core.contact.Endpoint;
import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.memory.SharedTexts;
import dev.pharos.core.model.ServiceName;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * An instance of a service.
 *
 * @param cluster the name of the {@link InstanceCluster} inside the service
 * @param weight the relative share of the load, which is 0 or more
 * @param metadata the metadata, sorted by key
 * @param id the id that clients see. It must not change while the instance is registered.
 */
public record Instance(
        String ip,
        int port,
        String cluster,
        double weight,
        boolean healthy,
        boolean enabled,
        boolean ephemeral,
        Map<String, String> metadata,
        String id) {
    public static final String DEFAULT_CLUSTER = "DEFAULT";

    public Instance {
        ip = SharedTexts.share(ip);
        cluster = SharedTexts.share(cluster);
        metadata = InstanceMetadata.copyOf(metadata);
    }

    /** Returns a healthy, enabled, ephemeral instance with the default id. */
    public static Instance at(ServiceName service, String ip, int port) {
        return at(service, new Address(ip, port, DEFAULT_CLUSTER));
    }

    /** Returns a healthy, enabled, ephemeral instance at this address, with the default id. */
    public static Instance at(ServiceName service, Address at) {
        String id = defaultId(at.ip, at.port, at.cluster, service);
        return new Instance(
                at.ip, at.port, at.cluster, 1.0, true, true, true, Collections.emptyMap(), id);
    }

    /** Returns the default instance id, in the same format as Nacos. */
    public static String defaultId(String ip, int port, String cluster, ServiceName service) {
        return ip + "#" + port + "#" + cluster + "#" + service.grouped();
    }

    public Instance withHealthy(boolean healthy) {
        return healthy == this.healthy
                ? this
                : new Instance(
                        ip, port, cluster, weight, healthy, enabled, ephemeral, metadata, id);
    }

    public Instance withEnabled(boolean enabled) {
        return new Instance(ip, port, cluster, weight, healthy, enabled, ephemeral, metadata, id);
    }

    public Instance withWeight(double weight) {
        return new Instance(ip, port, cluster, weight, healthy, enabled, ephemeral, metadata, id);
    }

    public Instance withMetadata(Map<String, String> metadata) {
        return new Instance(ip, port, cluster, weight, healthy, enabled, ephemeral, metadata, id);
    }

    public Instance withEphemeral(boolean ephemeral) {
        return new Instance(ip, port, cluster, weight, healthy, enabled, ephemeral, metadata, id);
    }

    public Instance withId(String id) {
        return new Instance(ip, port, cluster, weight, healthy, enabled, ephemeral, metadata, id);
    }

    /** Returns the memory that the instance uses. */
    public long bytes() {
        return 2 * MemorySize.NODE
                + MemorySize.of(ip)
                + MemorySize.of(cluster)
                + MemorySize.of(id)
                + MemorySize.of(metadata);
    }

    public boolean isAt(String otherIp, int otherPort, String otherCluster) {
        return port == otherPort && ip.equals(otherIp) && cluster.equals(otherCluster);
    }

    public Address address() {
        return new Address(ip, port, cluster);
    }

    public Endpoint endpoint() {
        return new Endpoint(ip, port);
    }

    /**
     * The address of an instance inside a service. At most one instance is visible at each address.
     */
    public record Address(String ip, int port, String cluster) implements Comparable<Address> {
        /** A log line names at most this many addresses. */
        static final int LISTED_MAX = 3;

        @Override
        public int compareTo(Address other) {
            int byIp = ip.compareTo(other.ip);
            if (byIp != 0) {
                return byIp;
            }
            int byPort = Integer.compare(port, other.port);
            return byPort != 0 ? byPort : cluster.compareTo(other.cluster);
        }

        /**
         * Formats addresses for a log line. If there are more than three addresses, only their
         * number is shown.
         */
        static String listed(List<Address> all) {
            return " instance=" + (all.size() > LISTED_MAX ? all.size() + " of them" : joined(all));
        }

        static String joined(List<Address> all) {
            return all.stream().map(one -> one.ip + ":" + one.port).collect(joining(","));
        }
    }

    /** Returns whether clients send calls to this instance. */
    public boolean isCallable() {
        return enabled() && healthy() && weight() > 0;
    }
}
