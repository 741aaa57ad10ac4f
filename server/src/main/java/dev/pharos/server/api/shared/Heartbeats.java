package dev.pharos.server.api.shared;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.NamingSetting;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.MetadataParser;
import dev.pharos.server.api.json.TrimmedParameters;
import dev.pharos.server.service.naming.HeartbeatRequest;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingSettingsService;
import dev.pharos.server.spi.Caller;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Heartbeats of clients that describe their instance in the parameter {@code beat}. */
public final class Heartbeats {
    private static final int KNOWN = 10_200;
    private static final int UNKNOWN = 20_404;

    private final InstanceService instances;
    private final NamingSettingsService settings;

    public Heartbeats(InstanceService instances, NamingSettingsService settings) {
        this.instances = instances;
        this.settings = settings;
    }

    /** Renews an instance, or registers it if the request describes it. */
    public CompletionStage<HeartbeatRequest.Response> renew(
            HttpCall call, Caller caller, ServiceName service) {
        TrimmedParameters parameters = new TrimmedParameters(call::parameter);
        Optional<String> described =
                parameters.text("beat").filter(text -> !MetadataParser.isAbsent(text));
        HeartbeatRequest heartbeat =
                described.isPresent()
                        ? full(call, service, Json.parameter("beat", described.get()))
                        : new HeartbeatRequest(
                                new Instance.Address(
                                        parameters.text("ip").orElse(""),
                                        parameters.integer("port", 0),
                                        cluster(call)),
                                Optional.empty());
        return instances.heartbeat(caller, service, heartbeat);
    }

    /**
     * Reads a heartbeat with a description of the instance. Fields that the description lacks may
     * be parameters.
     */
    private static HeartbeatRequest full(HttpCall call, ServiceName service, JsonObject json) {
        TrimmedParameters parameters = new TrimmedParameters(call::parameter);
        String cluster = nonBlank(json, "cluster").orElseGet(() -> cluster(call));
        String ip = nonBlank(json, "ip").or(() -> parameters.text("ip")).orElse("");
        int port = json.has("port") ? json.integer("port", 0) : parameters.integer("port", 0);
        Instance instance =
                new Instance(
                        ip,
                        port,
                        cluster,
                        json.decimal("weight", 0),
                        true,
                        true,
                        true,
                        json.textMap("metadata"),
                        Instance.defaultId(ip, port, cluster, service));
        return new HeartbeatRequest(instance.address(), Optional.of(instance));
    }

    private static Optional<String> nonBlank(JsonObject json, String name) {
        return json.text(name).filter(value -> !value.isBlank());
    }

    /** Returns the cluster as sent; it has two names. */
    private static String cluster(HttpCall call) {
        return Stream.of("clusterName", "cluster")
                .flatMap(name -> call.parameter(name).stream())
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse(Instance.DEFAULT_CLUSTER);
    }

    /** Returns the body of the response. */
    public byte[] json(HeartbeatRequest.Response response) {
        return JsonWriter.object(
                json ->
                        json.number("clientBeatInterval", intervalMillis(response))
                                .number("code", response.known() ? KNOWN : UNKNOWN)
                                .flag(
                                        "lightBeatEnabled",
                                        settings.current().isOn(NamingSetting.LIGHT_HEARTBEATS)));
    }

    /** Returns the time until the next heartbeat. Unit: milliseconds. */
    public long intervalMillis(HeartbeatRequest.Response response) {
        return response.intervalMillis()
                .orElse(settings.current().number(NamingSetting.HEARTBEAT_INTERVAL));
    }
}
