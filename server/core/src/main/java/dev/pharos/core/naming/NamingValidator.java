package dev.pharos.core.naming;

import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Fault.Topic;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Validates services and instances in the same way for all client protocols.
 *
 * <p>The rules follow Nacos 2.5.1. For callers that are not SDKs, they follow Nacos 1.1.3 where
 * that version is more lenient.
 *
 * @param metadataMax the maximum total length of the metadata keys and values of an instance, in
 *     characters
 */
public record NamingValidator(int metadataMax) {
    /**
     * The maximum length of a name. Nacos 1.1.3 has no limit. Pharos needs a limit so that a
     * thousand names fit into one message between nodes.
     */
    private static final int NAME_MAX = 1024;

    private static final int CREATED_NAME_MAX = 512;
    private static final int CLUSTER_LIST_MAX = 4096;
    private static final int PORT_MAX = 65_535;
    private static final double WEIGHT_MAX = 10_000;
    private static final Phrase CLUSTERS_EXPECTED =
            new Phrase("comma-separated names that consist of letters, digits, '-' and '_'");

    public Optional<Fault> service(ServiceName name) {
        return namespace(name.namespace())
                .or(() -> part("groupName", name.group(), AllowedCharacters.GROUP))
                .or(() -> part("serviceName", name.name(), AllowedCharacters.NARROW));
    }

    /**
     * Checks the name of a service that is created explicitly. The name may have at most {@value
     * #CREATED_NAME_MAX} characters. As in Nacos, a service that is created by registering an
     * instance may have a longer name.
     */
    public Optional<Fault> createdService(ServiceName name) {
        return name.name().length() <= CREATED_NAME_MAX
                ? service(name)
                : Optional.of(
                        new Fault.TooLarge("serviceName", name.name().length(), CREATED_NAME_MAX));
    }

    /**
     * Checks an instance that an SDK registers. In addition to the general rules, the port must be
     * valid, and the heartbeat interval must not exceed the heartbeat timeouts. Other callers are
     * exempt from these two checks, as in Nacos 1.1.3.
     */
    public Optional<Fault> instanceOfSdk(Instance instance) {
        return instance(instance)
                .or(() -> heartbeat(instance))
                .or(() -> port(instance.port(), PORT_MAX));
    }

    /** Checks the general rules that apply to every instance. */
    public Optional<Fault> instance(Instance instance) {
        return text("ip", instance.ip(), AllowedCharacters.VISIBLE)
                .or(() -> port(instance.port(), Integer.MAX_VALUE))
                .or(() -> cluster(instance.cluster()))
                .or(() -> weight(instance.weight()))
                .or(() -> metadata(instance));
    }

    /**
     * Checks an instance to which metadata is added. Unlike {@link #instanceOfSdk}, this checks the
     * heartbeat intervals only if the added metadata changes them.
     */
    public Optional<Fault> addedMetadata(Instance instance, Map<String, String> added) {
        Map<String, String> all = new TreeMap<>(instance.metadata());
        all.putAll(added);
        Instance updated = instance.withMetadata(all);
        return instance(updated)
                .or(() -> HeartbeatPolicy.isSetIn(added) ? heartbeat(updated) : Optional.empty());
    }

    /** Checks that the heartbeat interval is short enough to keep the instance healthy. */
    private static Optional<Fault> heartbeat(Instance instance) {
        HeartbeatPolicy policy = HeartbeatPolicy.of(instance.metadata());
        return policy.isConsistent()
                ? Optional.empty()
                : Optional.of(
                        new Fault.Invalid(
                                HeartbeatPolicy.INTERVAL_KEY,
                                Long.toString(policy.intervalMillis()),
                                new Phrase(
                                        "a heartbeat interval that is at most the heartbeat timeout"
                                                + " and at most the removal timeout")));
    }

    public Optional<Fault> cluster(String name) {
        return text("clusterName", name, AllowedCharacters.WORD);
    }

    /**
     * Checks the stricter rule for an ephemeral instance that registers over HTTP. All Nacos
     * versions refuse an underscore in its cluster name. A persistent instance may have one,
     * because it may be imported from a Nacos that has accepted it over gRPC.
     */
    public static Optional<Fault> clusterOverHttp(Instance instance) {
        return instance.ephemeral()
                ? text("clusterName", instance.cluster(), AllowedCharacters.CLUSTER)
                : Optional.empty();
    }

    /** Checks a comma-separated list of cluster names. An empty list means all clusters. */
    public Optional<Fault> clusterList(String names) {
        if (names.length() > CLUSTER_LIST_MAX) {
            return Optional.of(new Fault.TooLarge("clusters", names.length(), CLUSTER_LIST_MAX));
        }
        return names.isEmpty()
                        || names.chars().allMatch(c -> AllowedCharacters.WORD.allows(c) || c == ',')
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
     * Checks the group or the name of a service. Either may be empty, so {@code group@@} and
     * {@code @@name} are valid.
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
                : Optional.of(
                        new Fault.Invalid("port", Integer.toString(port), Phrase.of("0.." + max)));
    }

    private static Optional<Fault> weight(double weight) {
        return weight >= 0 && Double.isFinite(weight) ? Optional.empty() : weightOverHttp(weight);
    }

    /** Checks the HTTP parameter for a weight. Nacos has no upper limit for gRPC clients. */
    public static Optional<Fault> weightOverHttp(double weight) {
        return weight >= 0 && weight <= WEIGHT_MAX
                ? Optional.empty()
                : Optional.of(
                        new Fault.Invalid(
                                Topic.WEIGHT,
                                "weight",
                                Double.toString(weight),
                                Phrase.of("0..10000")));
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
