package dev.pharos.server.bootstrap.ports;

import dev.pharos.core.model.IpAddresses;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeAddress;

/**
 * The address, ports and context path that a node announces to clients and to other nodes.
 *
 * @param context the prefix of all HTTP paths, such as {@code /nacos}, or an empty string. It never
 *     ends with a slash.
 */
public record AdvertisedEndpoints(String context, String host, int httpPort, int grpcPort) {
    public static AdvertisedEndpoints of(Settings settings, ListenPorts ports) {

        return new AdvertisedEndpoints(
                context(settings),
                HostAddressDetector.announcedAddress(settings),
                ports.http(),
                ports.grpc());
    }

    /** Returns the context path that the settings give. */
    public static String context(Settings settings) {
        String context = settings.of(SettingKeys.CONTEXT_PATH);
        return context.equals("/") ? "" : context;
    }

    /** Returns the HTTP address as {@code host:port}. */
    public String http() {
        return IpAddresses.withPort(host, httpPort);
    }

    public String grpc() {
        return IpAddresses.withPort(host, grpcPort);
    }

    public NodeAddress address() {
        return new NodeAddress(host, httpPort);
    }

    /** Returns the URL at which the node is reached through the given host name or IP address. */
    public String url(Settings settings, String name) {
        return new TlsPorts(settings).scheme() + IpAddresses.withPort(name, httpPort) + context;
    }
}
