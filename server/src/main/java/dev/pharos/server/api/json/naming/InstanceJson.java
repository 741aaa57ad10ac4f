package dev.pharos.server.api.json.naming;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.HeartbeatPolicy;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.api.json.JsonWriter;
import org.jspecify.annotations.Nullable;

/**
 * JSON of an instance, the same in all API generations.
 *
 * <p>Source: Nacos 2.5.1 (golden 10-naming-v1-instance/list-min, list-full): the id generator is
 * {@code simple} for instances without metadata, else the value in the metadata, which may be
 * absent.
 */
public final class InstanceJson {
    public static final String GENERATOR_KEY = "preserved.instance.id.generator";

    private InstanceJson() {}

    /** Writes the members of an instance object. */
    public static void members(JsonWriter json, ServiceName service, Instance instance) {
        json.text("instanceId", instance.id());
        membersWithoutId(json, service, instance);
    }

    /** Writes the members that API v3 has. */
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

    private static @Nullable String generator(Instance instance) {
        return instance.metadata().isEmpty() ? "simple" : instance.metadata().get(GENERATOR_KEY);
    }
}
