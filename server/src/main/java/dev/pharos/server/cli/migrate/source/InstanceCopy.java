package dev.pharos.server.cli.migrate.source;

import dev.pharos.server.api.json.JsonObject;
import java.util.SortedMap;

/** Persistent instance as a server shows it. Its health is left out, as each server checks it. */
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

    /** Returns the part that identifies the instance within its service. */
    public String id() {
        return cluster + "/" + ip + ":" + port;
    }
}
