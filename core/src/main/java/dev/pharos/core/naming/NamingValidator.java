package dev.pharos.core.naming;

import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Fault.Topic;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Validates services and instances, equally for all client protocols.
 *
 * <p>Source: the parameter check of Nacos 2.5.1; and 1.1.3 where that accepts more from callers
 * that are not SDKs (golden 11-naming-v1-bad-input).
 */
public final class NamingValidator {
    /**
     * Limit of Pharos; Nacos 1.1.3 has none. It keeps messages between nodes small, which contain a
     * thousand names.
     */
    private static final int NAME_MAX = 1024;

    private static final int CREATED_NAME_MAX = 512;
    private static final int CLUSTER_LIST_MAX = 4096;
    private static final int PORT_MAX = 65_535;
    private static final double WEIGHT_MAX = 10_000;
    private static final String CLUSTERS_EXPECTED =
            "names of letters, digits, '-' and '_' with commas between";

    private final int metadataMax;

    /** Unit: {@code metadataMax} in characters, for all keys and values of an instance together. */
    public NamingValidator(int metadataMax) {
        this.metadataMax = metadataMax;
    }

    public Optional<Fault> service(ServiceName name) {
        return namespace(name.namespace())
                .or(() -> part("groupName", name.group(), AllowedCharacters.GROUP))
                .or(() -> part("serviceName", name.name(), AllowedCharacters.NARROW));
    }

    /**
     * Checks the name of a service that is created explicitly. No version of Nacos creates one with
     * a longer name, although 1.1.3 accepts instances of it (golden
     * 12-naming-v1-service/create-long-name, 11-…/name-len-600).
     */
    public Optional<Fault> createdService(ServiceName name) {
        return name.name().length() <= CREATED_NAME_MAX
                ? service(name)
                : Optional.of(
                        new Fault.TooLarge("serviceName", name.name().length(), CREATED_NAME_MAX));
    }

    /**
     * Checks an instance that an SDK registers. Other callers may also register one whose heartbeat
     * interval is too long to stay healthy, or with an impossible port, as with 1.1.3 (golden
     * 10-naming-v1-instance/md-timeout-lt-interval, 11-naming-v1-bad-input/port-99999).
     */
    public Optional<Fault> instanceOfSdk(Instance instance) {
        return instance(instance)
                .or(() -> heartbeat(instance))
                .or(() -> port(instance.port(), PORT_MAX));
    }

    /** Checks the rules for every instance. */
    public Optional<Fault> instance(Instance instance) {
        return text("ip", instance.ip(), AllowedCharacters.VISIBLE)
                .or(() -> port(instance.port(), Integer.MAX_VALUE))
                .or(() -> cluster(instance.cluster()))
                .or(() -> weight(instance.weight()))
                .or(() -> metadata(instance));
    }

    /**
     * Checks an instance that gets additional metadata. Unlike {@link #instanceOfSdk}, accepts
     * invalid metadata that the instance has already.
     */
    public Optional<Fault> addedMetadata(Instance instance, Map<String, String> added) {
        Map<String, String> all = new TreeMap<>(instance.metadata());
        all.putAll(added);
        Instance updated = instance.withMetadata(all);
        return instance(updated)
                .or(() -> HeartbeatPolicy.isSetIn(added) ? heartbeat(updated) : Optional.empty());
    }

    /** Checks that the instance can stay healthy with its heartbeat intervals. */
    private static Optional<Fault> heartbeat(Instance instance) {
        HeartbeatPolicy policy = HeartbeatPolicy.of(instance.metadata());
        return policy.isConsistent()
                ? Optional.empty()
                : Optional.of(
                        new Fault.Invalid(
                                HeartbeatPolicy.INTERVAL_KEY,
                                Long.toString(policy.intervalMillis()),
                                "at most the time-out and the removal time"));
    }

    public Optional<Fault> cluster(String name) {
        return text("clusterName", name, AllowedCharacters.CLUSTER);
    }

    /** Checks a list of cluster names, separated by commas; blank means all. */
    public Optional<Fault> clusterList(String names) {
        if (names.length() > CLUSTER_LIST_MAX) {
            return Optional.of(new Fault.TooLarge("clusters", names.length(), CLUSTER_LIST_MAX));
        }
        return names.chars().allMatch(c -> AllowedCharacters.WORD.allows(c) || c == ',')
                ? Optional.empty()
                : Optional.of(new Fault.Invalid("clusters", names, CLUSTERS_EXPECTED));
    }

    private static Optional<Fault> namespace(Namespace namespace) {
        return namespace
                .expected(NAME_MAX)
                .map(
                        expected ->
                                new Fault.Invalid(
                                        Topic.NAMESPACE, "namespaceId", namespace.id(), expected));
    }

    /**
     * Checks a part of a name. Each part may be empty: {@code group@@} and {@code @@name} are
     * valid.
     */
    private static Optional<Fault> part(String field, String value, AllowedCharacters allowed) {
        return value.isEmpty() ? Optional.empty() : text(field, value, allowed);
    }

    private static Optional<Fault> text(String field, String value, AllowedCharacters allowed) {
        return allowed.expected(value, NAME_MAX)
                .map(expected -> new Fault.Invalid(field, value, expected));
    }

    private static Optional<Fault> port(int port, int max) {
        return port >= 0 && port <= max
                ? Optional.empty()
                : Optional.of(new Fault.Invalid("port", Integer.toString(port), "0.." + max));
    }

    private static Optional<Fault> weight(double weight) {
        return weight >= 0 && weight <= WEIGHT_MAX
                ? Optional.empty()
                : Optional.of(
                        new Fault.Invalid(
                                Topic.WEIGHT, "weight", Double.toString(weight), "0..10000"));
    }

    private Optional<Fault> metadata(Instance instance) {
        int length = 0;
        for (var entry : instance.metadata().entrySet()) {
            length += entry.getKey().length() + entry.getValue().length();
        }
        return length <= metadataMax
                ? Optional.empty()
                : Optional.of(new Fault.TooLarge("metadata", length, metadataMax));
    }
}
