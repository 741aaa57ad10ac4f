package dev.pharos.server.service.agent;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An address at which a client offers an agent.
 *
 * @param properties the endpoint's properties, whose names are listed in {@link #PROPERTIES}
 */
public record AgentEndpoint(String address, int port, Map<String, String> properties) {
    /**
     * The names of an endpoint's properties in the client protocol. An endpoint is stored as a
     * service instance, and each property becomes a metadata entry of that instance. For example,
     * {@code path} is stored under {@code __nacos.agent.endpoint.path__}.
     */
    public static final List<String> PROPERTIES =
            List.of(
                    "transport",
                    "protocol",
                    "supportTls",
                    "path",
                    "query",
                    "protocolVersion",
                    "tenant");

    public AgentEndpoint {
        properties = Map.copyOf(properties);
    }

    static AgentEndpoint of(Instance instance) {
        Map<String, String> properties = new TreeMap<>();
        PROPERTIES.forEach(
                name -> properties.put(name, instance.metadata().getOrDefault(key(name), "")));
        return new AgentEndpoint(instance.ip(), instance.port(), properties);
    }

    /**
     * Converts endpoints to service instances. Endpoints with the same IP address and port get
     * different cluster names, such as {@code DEFAULT} and {@code DEFAULT-2}. This is needed
     * because a cluster can have only one instance at each address.
     */
    static List<Instance> instances(ServiceName service, List<AgentEndpoint> endpoints) {
        Map<String, Integer> counts = new HashMap<>();
        List<Instance> instances = new ArrayList<>();
        for (AgentEndpoint one : endpoints.stream().distinct().toList()) {
            int count = counts.merge(one.address + " " + one.port, 1, Integer::sum);
            instances.add(
                    one.instance(
                            service, Instance.DEFAULT_CLUSTER + (count > 1 ? "-" + count : "")));
        }
        return instances;
    }

    private Instance instance(ServiceName service, String cluster) {
        Map<String, String> metadata = new TreeMap<>();
        properties.forEach((name, value) -> metadata.put(key(name), value));
        return Instance.at(service, new Instance.Address(address, port, cluster))
                .withMetadata(metadata);
    }

    private static String key(String property) {
        return "__nacos.agent.endpoint." + property + "__";
    }

    /** Returns a property, or {@code fallback} if the property is missing or blank. */
    public String property(String name, String fallback) {
        String value = properties.getOrDefault(name, "");
        return value.isBlank() ? fallback : value;
    }

    /**
     * Returns the URL of the endpoint. Nacos 3.1.1 builds the same URL, except that it puts no
     * brackets around an IPv6 address.
     */
    public String url() {
        String scheme = property("protocol", "http");
        if (scheme.equalsIgnoreCase("http")) {
            scheme = Boolean.parseBoolean(property("supportTls", "")) ? "https" : "http";
        }
        boolean needsBrackets = address.contains(":") && !address.startsWith("[");
        String path = property("path", "");
        String query = property("query", "");
        return scheme
                + "://"
                + (needsBrackets ? "[" + address + "]" : address)
                + ":"
                + port
                + (path.isEmpty() || path.startsWith("/") ? path : "/" + path)
                + (query.isEmpty() ? "" : "?" + query);
    }
}
