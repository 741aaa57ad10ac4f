package dev.pharos.server.remote.link;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.api.http.Forms;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.service.link.side.Pace;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Registers, renews and removes single instances on the other side over HTTP. Thread-safe. Its
 * methods block.
 */
record HttpInstances(RemoteCatalog catalog, Pace pace) implements InstanceApi {
    private static final int UNKNOWN_INSTANCE = 20404;

    @Override
    public void register(ServiceName service, Instance copy, Optional<Instance> old)
            throws IOException {
        if (old.isPresent() && needsRemoval(old.get(), copy)) {
            deregister(service, old.get());
        }
        send(service, copy);
        if (old.isPresent() && getsHeartbeats(copy)) {
            renew(service, copy);
        }
    }

    /**
     * Returns whether the old copy must be removed first. In Nacos 1, a registration keeps the old
     * health, and only a heartbeat changes it.
     */
    private static boolean needsRemoval(Instance old, Instance copy) {
        return old.ephemeral() != copy.ephemeral()
                || (copy.ephemeral() && old.healthy() != copy.healthy() && !getsHeartbeats(copy));
    }

    /**
     * Returns false for an unhealthy or disabled copy, because a heartbeat can make it healthy or
     * register it as enabled.
     */
    private static boolean getsHeartbeats(Instance copy) {
        return copy.ephemeral() && copy.healthy() && copy.enabled();
    }

    @Override
    public boolean endsWithConnection() {
        return false;
    }

    @Override
    public boolean keepAlive(ServiceName service, Instance copy) throws IOException {
        return getsHeartbeats(copy) && renew(service, copy);
    }

    private void send(ServiceName service, Instance instance) throws IOException {
        pace.await();
        Map<String, String> query = properties(service, instance);
        query.put("healthy", Boolean.toString(instance.healthy()));
        // Nacos 1.4 does not read these parameters from a form.
        catalog.http().send("POST", path(), query).require();
    }

    /** Sets the weight, the enabled state and the metadata of an instance. */
    void change(ServiceName service, Instance instance) throws IOException {
        pace.await();
        Product product = catalog.product();
        // r-nacos has no partial update.
        String method = product.kind() == Product.Kind.R_NACOS || product.isV3() ? "PUT" : "PATCH";
        String path = product.path("/ns/instance", "/ns/instance/partial");
        catalog.http().send(method, path, properties(service, instance)).require();
    }

    private Map<String, String> properties(ServiceName service, Instance instance) {
        Map<String, String> query = address(service, instance);
        query.put("weight", Double.toString(instance.weight()));
        query.put("enabled", Boolean.toString(instance.enabled()));
        query.put("metadata", JsonWriter.string(json -> instance.metadata().forEach(json::text)));
        return query;
    }

    @Override
    public void deregister(ServiceName service, Instance instance) throws IOException {
        pace.await();
        catalog.http().send("DELETE", path(), address(service, instance)).require();
    }

    /** Sends a heartbeat. Returns false if the server does not know the instance. */
    private boolean renew(ServiceName service, Instance instance) throws IOException {
        String beat =
                JsonWriter.string(
                        json ->
                                json.text("ip", instance.ip())
                                        .number("port", instance.port())
                                        .text("cluster", instance.cluster())
                                        .text("serviceName", service.grouped())
                                        .number("weight", instance.weight())
                                        .texts("metadata", instance.metadata()));
        Map<String, String> query = Forms.with(address(service, instance), "beat", beat);
        RemoteHttp.Response response =
                catalog.http().send("PUT", path() + "/beat", query).require();
        return Json.read(response.body(), json -> json.integer("code", 0)).orElse(0)
                != UNKNOWN_INSTANCE;
    }

    private String path() {
        return catalog.product().path("/ns/instance", "/ns/instance");
    }

    private Map<String, String> address(ServiceName service, Instance instance) {
        Map<String, String> parameters = new TreeMap<>(catalog.parameters(service));
        parameters.put("ip", instance.ip());
        parameters.put("port", Integer.toString(instance.port()));
        parameters.put("clusterName", instance.cluster());
        parameters.put("ephemeral", Boolean.toString(instance.ephemeral()));
        return parameters;
    }
}
