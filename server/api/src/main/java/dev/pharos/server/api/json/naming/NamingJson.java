package dev.pharos.server.api.json.naming;

import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.ServiceDefinition.Selector;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes the JSON of selectors, health checkers and clusters, for all API versions. */
public final class NamingJson {
    private static final Pattern LABEL =
            Pattern.compile("CONSUMER\\.label\\.(\\w+) *= *PROVIDER\\.label\\.(\\w+)");

    private static final byte[] CHECKERS =
            ("{\"TCP\":{},\"HTTP\":{\"path\":\"\",\"headers\":\"\",\"expectedResponseCode\":200},"
                            + "\"MYSQL\":{\"user\":null,\"pwd\":null,\"cmd\":null},\"NONE\":{}}")
                    .getBytes(StandardCharsets.UTF_8);

    private NamingJson() {}

    /** Returns a JSON object with all types of health check and their default settings. */
    public static byte[] checkers() {
        return CHECKERS.clone();
    }

    /** Returns the instances of a service, grouped by cluster. */
    public static NavigableMap<String, List<Instance>> clusters(ServiceView view) {
        NavigableMap<String, List<Instance>> clusters = new TreeMap<>();
        for (Instance instance : view.instances()) {
            clusters.computeIfAbsent(instance.cluster(), _ -> new ArrayList<>()).add(instance);
        }
        return clusters;
    }

    public static Selector selector(Optional<String> text) {
        if (text.isEmpty()) {
            return Selector.NONE;
        }
        JsonObject json = Json.parameter("selector", text.get());
        String type = json.text("type", "");
        String expression = json.text("expression", "");
        return switch (type) {
            case "none" -> Selector.NONE;
            case "label" -> {
                labels(expression);
                yield new Selector(type, expression);
            }
            default -> throw invalidSelector("type", type, new Phrase("none or label"));
        };
    }

    public static void selector(JsonWriter json, Selector selector) {
        json.object("selector", members -> write(members, selector));
    }

    private static void write(JsonWriter members, Selector selector) {
        members.text("type", selector.type());
        if (selector.type().equals("label")) {
            members.text("expression", selector.expression())
                    .texts("labels", labels(selector.expression()))
                    .text("contextType", "CMDB");
        } else {
            members.text("contextType", "NONE");
        }
    }

    private static List<String> labels(String expression) {
        Set<String> labels = new LinkedHashSet<>();
        for (String term : CommaList.split(expression, "&")) {
            Matcher label = LABEL.matcher(term.strip());
            if (!label.matches() || !label.group(1).equals(label.group(2))) {
                throw invalidSelector(
                        "expression",
                        expression,
                        new Phrase(
                                "conditions of the form CONSUMER.label.X = PROVIDER.label.X, joined"
                                        + " by &"));
            }
            labels.add(label.group(1));
        }
        return List.copyOf(labels);
    }

    /** Parses a health checker. As in Nacos, an unknown type turns the health check off. */
    public static InstanceCluster.HealthChecker checker(String text) {
        JsonObject json = Json.parameter("healthChecker", text);
        NavigableMap<String, String> properties = json.textMap();
        properties.remove("type");
        return switch (json.text("type", "").toUpperCase(Locale.ROOT)) {
            case "TCP" -> InstanceCluster.HealthChecker.TCP;
            case "HTTP" -> new InstanceCluster.HealthChecker("HTTP", properties);
            case "MYSQL" -> new InstanceCluster.HealthChecker("MYSQL", properties);
            default -> InstanceCluster.HealthChecker.NONE;
        };
    }

    public static void checker(JsonWriter json, InstanceCluster.HealthChecker checker) {
        json.object("healthChecker", members -> write(members, checker));
    }

    private static void write(JsonWriter members, InstanceCluster.HealthChecker checker) {
        Map<String, String> properties = checker.properties();
        members.text("type", checker.type());
        switch (checker.type()) {
            case "HTTP" ->
                    members.text("path", properties.getOrDefault("path", ""))
                            .text("headers", properties.getOrDefault("headers", ""))
                            .number("expectedResponseCode", expectedCode(properties));
            case "MYSQL" ->
                    members.text("user", properties.get("user"))
                            .text("pwd", properties.get("pwd"))
                            .text("cmd", properties.get("cmd"));
            default -> {}
        }
    }

    private static FaultException invalidSelector(String field, String value, Phrase expected) {
        return new FaultException(
                new Fault.Invalid(Fault.Topic.SELECTOR, "selector." + field, value, expected));
    }

    private static long expectedCode(Map<String, String> properties) {
        String code = properties.getOrDefault("expectedResponseCode", "");
        return code.matches("[0-9]{1,9}") ? Long.parseLong(code) : 200;
    }
}
