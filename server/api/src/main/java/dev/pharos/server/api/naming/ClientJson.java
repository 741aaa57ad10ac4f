package dev.pharos.server.api.naming;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.PublishedService;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.spi.client.Subscriber;
import java.util.Optional;

/**
 * Writes clients as JSON. The field names differ between API v2 and v3.
 *
 * <p>The format is the same as in Nacos.
 */
record ClientJson(boolean isV3) {
    /** Writes a client. {@code address} is empty for a client that has a gRPC connection. */
    void client(
            JsonWriter json,
            ClientId client,
            Optional<Instance.Address> address,
            long heardAtMillis) {
        json.text("clientId", client.value())
                .flag("ephemeral", !client.value().endsWith("#false"))
                .number("lastUpdatedTime", heardAtMillis)
                .text("clientType", address.isPresent() ? "ipPort" : "connection");
        if (isV3) {
            json.nullMember("connectType")
                    .nullMember("appName")
                    .nullMember("version")
                    .nullMember("clientIp")
                    .number("clientPort", 0);
        } else {
            address.ifPresent(
                    at ->
                            json.text("clientIp", at.ip())
                                    .text("clientPort", Integer.toString(at.port())));
        }
    }

    /** Writes one registration of a client: the service and the registered instance. */
    void published(JsonWriter json, PublishedService published) {
        Instance instance = published.instances().getFirst();
        service(json, published.service());
        if (isV3) {
            json.object("publisherInfo", info -> address(info.nullMember("clientId"), instance))
                    .nullMember("subscriberInfo");
        } else {
            json.object("registeredInstance", info -> address(info, instance));
        }
    }

    /** Writes a service that a client subscribes to. */
    void subscribed(JsonWriter json, ServiceName service, Subscriber subscriber) {
        service(json, service);
        if (isV3) {
            json.nullMember("publisherInfo")
                    .object("subscriberInfo", info -> subscriber(info, subscriber));
        } else {
            json.object("subscriberInfo", info -> connection(info, subscriber));
        }
    }

    void publisher(JsonWriter json, ClientId client, Instance instance) {
        json.text("clientId", client.value());
        address(json, instance);
    }

    void subscriber(JsonWriter json, Subscriber subscriber) {
        json.text("clientId", subscriber.id());
        connection(json, subscriber);
    }

    private void service(JsonWriter json, ServiceName service) {
        json.text(isV3 ? "namespaceId" : "namespace", service.namespace().id())
                .text(isV3 ? "groupName" : "group", service.group())
                .text("serviceName", service.name());
    }

    private void address(JsonWriter json, Instance instance) {
        json.text("ip", instance.ip())
                .number("port", instance.port())
                .text(isV3 ? "clusterName" : "cluster", instance.cluster());
    }

    private void connection(JsonWriter json, Subscriber subscriber) {
        json.text(isV3 ? "appName" : "app", subscriber.app())
                .text("agent", subscriber.agent())
                .text(isV3 ? "address" : "addr", subscriber.ip() + ":" + subscriber.port());
    }
}
