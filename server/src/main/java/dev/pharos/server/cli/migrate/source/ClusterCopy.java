package dev.pharos.server.cli.migrate.source;

import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A cluster of a service, as read from a server.
 *
 * @param checker the JSON fields of the health checker
 */
public record ClusterCopy(
        SortedMap<String, String> checker,
        int checkPort,
        boolean checksInstancePort,
        SortedMap<String, String> metadata) {
    /** The cluster settings that a server uses when an instance registers in a new cluster. */
    public static final ClusterCopy DEFAULT =
            new ClusterCopy(new TreeMap<>(Map.of("type", "TCP")), 80, true, new TreeMap<>());

    private static final String CODE = "expectedResponseCode";

    static ClusterCopy of(JsonObject json, String port, String usesInstancePort) {
        SortedMap<String, String> checker = json.textMap("healthChecker");
        // Drops "customHeaders", which only repeats the field "headers" in parsed form.
        checker.remove("customHeaders");
        return new ClusterCopy(
                checker,
                json.integer(port, DEFAULT.checkPort),
                json.flag(usesInstancePort, true),
                json.textMap("metadata"));
    }

    /**
     * Returns the health checker as JSON. The expected response code is written as a number, and
     * all other fields as strings.
     */
    public String checkerJson() {
        return new String(JsonWriter.object(this::writeChecker), StandardCharsets.UTF_8);
    }

    private void writeChecker(JsonWriter json) {
        for (Map.Entry<String, String> member : checker.entrySet()) {
            if (member.getKey().equals(CODE)) {
                json.number(CODE, Long.parseLong(member.getValue()));
            } else {
                json.text(member.getKey(), member.getValue());
            }
        }
    }
}
