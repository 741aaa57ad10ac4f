package dev.pharos.server.api.json.naming;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.HeartbeatPolicy;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes an instance as JSON, for all API versions.
 *
 * <p>For an instance without metadata, the field {@code instanceIdGenerator} is {@code simple}.
 * Otherwise the field has the value of the metadata key {@link #GENERATOR_KEY}, or is omitted if
 * that key is missing. Nacos 2.5.1 does the same.
 */
public final class InstanceJson {
    public static final String GENERATOR_KEY = "preserved.instance.id.generator";

    private InstanceJson() {}

    /** Writes all fields of an instance. */
    public static void members(JsonWriter json, ServiceName service, Instance instance) {
        json.text("instanceId", instance.id());
        membersWithoutId(json, service, instance);
    }

    /** Writes all fields except "instanceId", which the API v3 does not have. */
    public static void membersWithoutId(JsonWriter json, ServiceName service, Instance instance) {
        HeartbeatPolicy policy = HeartbeatPolicy.of(instance.metadata());
        json.text("ip", instance.ip())
                .number("port", instance.port())
                .number("weight", instance.weight())
                .flag("healthy", instance.healthy())
                .flag("enabled", instance.enabled())
                .flag("ephemeral", instance.ephemeral())
                .text("clusterName", instance.cluster())
                .text("serviceName", service.grouped())
                .texts("metadata", instance.metadata())
                .number("instanceHeartBeatInterval", policy.intervalMillis())
                .number("instanceHeartBeatTimeOut", policy.timeoutMillis())
                .number("ipDeleteTimeout", policy.removalMillis())
                .text("instanceIdGenerator", generator(instance));
    }

    /** Returns a function that writes the instances of a service with {@link #membersWithoutId}. */
    public static BiConsumer<JsonWriter, Instance> withoutId(ServiceName service) {
        return (json, instance) -> membersWithoutId(json, service, instance);
    }

    public static @Nullable String generator(Instance instance) {
        return instance.metadata().isEmpty() ? "simple" : instance.metadata().get(GENERATOR_KEY);
    }

    /** Writes the address and the state of an instance, without its metadata. */
    public static JsonWriter state(JsonWriter json, Instance instance) {
        return json.text("ip", instance.ip())
                .number("port", instance.port())
                .text("clusterName", instance.cluster())
                .number("weight", instance.weight())
                .flag("healthy", instance.healthy())
                .flag("enabled", instance.enabled())
                .flag("ephemeral", instance.ephemeral());
    }

    /** Reads an instance. It gets the default id, whatever id the JSON has. */
    public static Instance read(ServiceName service, JsonObject json, boolean ephemeral) {
        String ip = json.text("ip", "");
        int port = json.integer("port", 0);
        String requested = json.text("clusterName", "");
        String cluster = requested.isBlank() ? Instance.DEFAULT_CLUSTER : requested;
        return new Instance(
                ip,
                port,
                cluster,
                json.decimal("weight", 1),
                json.flag("healthy", true),
                json.flag("enabled", true),
                ephemeral,
                json.textMap("metadata"),
                Instance.defaultId(ip, port, cluster, service));
    }
}
