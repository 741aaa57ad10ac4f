package dev.pharos.server.api.json.naming;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.naming.InstanceFilter;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.ServiceList;
import dev.pharos.server.spi.client.SharedTail;
import java.util.Arrays;

/**
 * Encodes a service with its instances for subscribers, in the format of Nacos 2.5.1.
 *
 * <p>The JSON of an instance list is encoded once for each protocol and filter, and is shared by
 * all responses. The timestamp differs in each response, so it is written separately, before the
 * shared part.
 *
 * <p>The filter {@code clusters} is returned exactly as the client sent it, because clients use it
 * as part of their cache key.
 */
public final class ServiceJson {
    /** How long clients may cache an instance list, in milliseconds. */
    public static final long CACHE_MILLIS = 10_000;

    private enum Protocol {
        HTTP,
        GRPC,
        UDP
    }

    private record Variant(Protocol protocol, String clusters, boolean healthyOnly) {}

    private ServiceJson() {}

    /**
     * Returns the response for {@code instance/list}. In this response, the service name includes
     * the group.
     */
    public static byte[] http(ServiceList list, String clusters, boolean healthyOnly) {
        return stamped(list, new Variant(Protocol.HTTP, clusters, healthyOnly));
    }

    /**
     * Returns the start of a UDP push, which differs for each client. {@link #udpEnd} returns the
     * rest.
     */
    public static byte[] udpOpening(ServiceList list, long packet) {
        String data = opening(list).replace("\"", "\\\"");
        return ("{\"type\":\"dom\",\"lastRefTime\":" + packet + ",\"data\":\"" + data)
                .getBytes(UTF_8);
    }

    /**
     * Returns the rest of the field {@code data}. That text is the HTTP response without {@code
     * groupName}, as in Nacos.
     */
    public static SharedTail udpEnd(EncodedValue<ServiceView> view, String clusters) {
        Variant variant = new Variant(Protocol.UDP, clusters, false);
        return view.encoded(
                variant,
                value -> {
                    String service = new String(members(value, variant), UTF_8);
                    byte[] packet = JsonWriter.object(json -> json.text("data", service));
                    return new SharedTail(
                            Arrays.copyOfRange(packet, "{\"data\":\"{".length(), packet.length));
                });
    }

    /**
     * Returns the start of the field {@code serviceInfo}, which is the last field of a gRPC
     * message. This part differs for each client. {@link #grpcEnd} returns the rest.
     */
    public static byte[] grpcOpening(ServiceList list) {
        return (",\"serviceInfo\":{\"lastRefTime\":" + list.stamp() + ",").getBytes(UTF_8);
    }

    /**
     * Returns the JSON that follows {@link #grpcOpening} in a gRPC message: the service and its
     * instances. The service name does not include the group.
     */
    public static SharedTail grpcEnd(
            EncodedValue<ServiceView> view, String clusters, boolean healthyOnly) {
        Variant variant = new Variant(Protocol.GRPC, clusters, healthyOnly);
        return view.encoded(
                variant,
                value -> {
                    byte[] service = members(value, variant);
                    byte[] end = Arrays.copyOfRange(service, 1, service.length + 1);
                    end[end.length - 1] = '}';
                    return new SharedTail(end);
                });
    }

    private static byte[] stamped(ServiceList list, Variant variant) {
        byte[] service = list.view().encoded(variant, value -> members(value, variant));
        byte[] opening = opening(list).getBytes(UTF_8);
        byte[] both = Arrays.copyOf(opening, opening.length + service.length - 1);
        System.arraycopy(service, 1, both, opening.length, service.length - 1);
        return both;
    }

    private static String opening(ServiceList list) {
        return "{\"lastRefTime\":" + list.stamp() + ",";
    }

    private static byte[] members(ServiceView view, Variant variant) {
        return JsonWriter.object(json -> members(json, view, variant));
    }

    private static void members(JsonWriter json, ServiceView view, Variant variant) {
        boolean grpc = variant.protocol() == Protocol.GRPC;
        InstanceFilter.Selected selected =
                new InstanceFilter(variant.clusters(), variant.healthyOnly()).of(view);
        json.text("name", grpc ? view.name().name() : view.name().grouped())
                .text("groupName", variant.protocol() == Protocol.UDP ? null : view.name().group())
                .text("clusters", variant.clusters())
                .number("cacheMillis", CACHE_MILLIS)
                .objects(
                        "hosts",
                        selected.instances(),
                        (host, instance) -> InstanceJson.members(host, view.name(), instance))
                .text("checksum", "")
                .flag("allIPs", false);
        if (grpc) {
            json.flag("allIps", false);
        }
        json.flag("reachProtectionThreshold", selected.isProtected()).flag("valid", true);
    }
}
