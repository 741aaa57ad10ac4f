package dev.pharos.server.cli.migrate.source;

import dev.pharos.core.naming.CopyMark;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A service with its persistent instances, as read from a server.
 *
 * @param clusters the clusters, keyed by name
 * @param instances the instances, keyed by {@link InstanceCopy#id}
 */
public record ServiceCopy(
        Definition definition,
        SortedMap<String, ClusterCopy> clusters,
        SortedMap<String, InstanceCopy> instances) {

    /**
     * The settings of a service.
     *
     * @param selector the expression that selects instances for a client, or empty if there is none
     */
    public record Definition(
            double protectThreshold, SortedMap<String, String> metadata, String selector) {
        private static final Definition DEFAULT = new Definition(0, new TreeMap<>(), "");

        static Definition of(JsonObject json) {
            String selector =
                    json.object("selector")
                            .filter(one -> one.text("type", "").equals("label"))
                            .map(one -> one.text("expression", ""))
                            .orElse("");
            return new Definition(
                    json.decimal("protectThreshold", 0), json.textMap("metadata"), selector);
        }

        public Map<String, String> toParameters() {
            Map<String, String> form = new TreeMap<>();
            form.put("protectThreshold", String.valueOf(protectThreshold));
            form.put("metadata", json(metadata));
            if (!selector.isEmpty()) {
                form.put("selector", json(Map.of("type", "label", "expression", selector)));
            }
            return form;
        }
    }

    static ServiceCopy of(
            Definition definition,
            SortedMap<String, ClusterCopy> clusters,
            List<JsonObject> instances) {
        SortedMap<String, InstanceCopy> persistent = new TreeMap<>();
        for (JsonObject instance : instances) {
            boolean isCopyOfLink = instance.textMap("metadata").containsKey(CopyMark.LINK_KEY);
            if (!instance.flag("ephemeral", true) && !isCopyOfLink) {
                InstanceCopy copy = InstanceCopy.of(instance);
                persistent.put(copy.id(), copy);
            }
        }
        return new ServiceCopy(definition, clusters, persistent);
    }

    /**
     * Returns whether the service has persistent instances or custom settings. Other services need
     * no import, because their clients register them again.
     */
    public boolean isPersistent() {
        return !instances.isEmpty() || !definition.equals(Definition.DEFAULT);
    }

    /** Encodes a map as a JSON object, for use as a request parameter. */
    public static String json(Map<String, String> members) {
        return new String(
                JsonWriter.object(json -> members.forEach(json::text)), StandardCharsets.UTF_8);
    }
}
