package dev.pharos.server.api.rpc;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.api.json.config.ConfigJson;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The message format of a fuzzy watch (a subscription to all names that match a pattern). Nacos
 * 3.0.3 has one format for services and another for configurations.
 *
 * @param messages the prefix of the message types
 * @param changes the suffix of the change types
 * @param module the value of the field {@code module}
 * @param keyMember the JSON field that holds a name
 * @param changeMember the JSON field that holds the change type, in a message about a single name
 * @param batchMax the maximum number of names in one message
 * @param namespace the function that parses a namespace
 * @param write the function that formats a name. Its first argument is the namespace as the client
 *     sent it.
 * @param parse the function that parses a name. Its result is empty if the text is not a name.
 */
record NameFormat<N>(
        String messages,
        String changes,
        String module,
        String keyMember,
        String changeMember,
        int batchMax,
        Function<String, Namespace> namespace,
        BiFunction<String, N, String> write,
        Function<String, Optional<N>> parse) {
    static final NameFormat<ServiceName> SERVICES =
            new NameFormat<>(
                    "NamingFuzzyWatch",
                    "SERVICE",
                    "naming",
                    "serviceKey",
                    "changedType",
                    10,
                    Namespace::ofServices,
                    (namespace, service) -> namespace + ServiceName.SEPARATOR + service.grouped(),
                    NameFormat::service);

    static final NameFormat<ConfigKey> CONFIGS =
            new NameFormat<>(
                    "ConfigFuzzyWatch",
                    "CONFIG",
                    "config",
                    "groupKey",
                    "changeType",
                    20,
                    Namespace::of,
                    NameFormat::key,
                    NameFormat::config);

    /**
     * Returns the change type for a name that was added or deleted, such as {@code ADD_SERVICE}.
     */
    String change(boolean exists) {
        return (exists ? "ADD_" : "DELETE_") + changes;
    }

    private static Optional<ServiceName> service(String text) {
        String[] parts = text.split(ServiceName.SEPARATOR, 3);
        return parts.length == 3
                ? Optional.of(new ServiceName(Namespace.ofServices(parts[0]), parts[1], parts[2]))
                : Optional.empty();
    }

    private static String key(String namespace, ConfigKey config) {
        return Stream.of(config.dataId(), config.group(), namespace)
                .map(ConfigJson::escape)
                .collect(Collectors.joining("+"));
    }

    private static Optional<ConfigKey> config(String text) {
        String[] parts = text.split("\\+", 4);
        if (parts.length != 3) {
            return Optional.empty();
        }
        Namespace namespace = Namespace.of(unescaped(parts[2]));
        return Optional.of(new ConfigKey(namespace, unescaped(parts[1]), unescaped(parts[0])));
    }

    private static String unescaped(String part) {
        return part.replace("%2B", "+").replace("%25", "%");
    }
}
