package dev.pharos.server.cli.migrate.source;

import dev.pharos.server.api.json.JsonObject;
import java.util.SortedMap;

/**
 * A persistent instance, as read from a server. Its health is not copied, because each server runs
 * its own health checks.
 */
public record InstanceCopy(
        String cluster,
        String ip,
        int port,
        double weight,
        boolean enabled,
        SortedMap<String, String> metadata) {
    static InstanceCopy of(JsonObject json) {
        return new InstanceCopy(
                json.text("clusterName", "DEFAULT"),
                json.text("ip", ""),
                json.integer("port", 0),
                json.decimal("weight", 1),
                json.flag("enabled", true),
                json.textMap("metadata"));
    }

    /** Returns a text that identifies the instance within its service. */
    public String id() {
        return cluster + "/" + ip + ":" + port;
    }
}
