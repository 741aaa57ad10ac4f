package dev.pharos.server.service.link.side;

import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.ServiceDefinition;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings and the instances of a service on one server. Settings with their default values are
 * left out, because the servers show them differently.
 */
public record StoredService(ServiceDefinition settings, List<Instance> instances) {
    public static final StoredService NONE =
            new StoredService(ServiceDefinition.DEFAULT, List.of());

    public StoredService {
        NavigableMap<String, InstanceCluster> clusters = new TreeMap<>();
        for (InstanceCluster cluster : settings.clusters().values()) {
            if (!cluster.equals(InstanceCluster.withDefaults(cluster.name()))) {
                clusters.put(cluster.name(), withoutDefaults(cluster));
            }
        }
        settings = settings.withClusters(clusters);
    }

    private static InstanceCluster withoutDefaults(InstanceCluster cluster) {
        NavigableMap<String, String> properties = new TreeMap<>(cluster.checker().properties());
        properties.values().removeIf(String::isEmpty);
        properties.remove("expectedResponseCode", "200");
        properties.remove("customHeaders"); // repeats the property "headers"
        var checker = new InstanceCluster.HealthChecker(cluster.checker().type(), properties);
        return new InstanceCluster(
                cluster.name(),
                checker,
                cluster.checkPort(),
                cluster.useInstancePort(),
                cluster.metadata());
    }

    /** Returns whether an operator has changed any setting. */
    public boolean hasSettings() {
        return !settings.equals(ServiceDefinition.DEFAULT);
    }

    /** Returns whether this service has all settings of the same service on another server. */
    public boolean hasSettingsOf(StoredService other) {
        return !other.hasSettings() || settings.equals(other.settings);
    }

    /** Returns the persistent instances that are not copies. */
    public List<Instance> persistent() {
        return CopyRules.originals(instances).stream().filter(one -> !one.ephemeral()).toList();
    }

    /** Returns this service's persistent instance at the address of the given instance. */
    public Optional<Instance> findPersistent(Instance other) {
        return persistent().stream()
                .filter(one -> one.address().equals(other.address()))
                .findFirst();
    }

    /** Compares two persistent instances without their health, which each server checks itself. */
    public static boolean isSame(Instance one, Instance other) {
        return one.withId(other.id()).withHealthy(other.healthy()).equals(other);
    }
}
