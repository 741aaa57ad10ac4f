package dev.pharos.server.bootstrap.ports;

import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;

/**
 * Address, ports and context path that a node announces.
 *
 * @param context prefix of all HTTP paths: empty, or with a leading and without a trailing slash
 */
public record AdvertisedEndpoints(String context, String host, int httpPort, int grpcPort) {
    public static AdvertisedEndpoints of(Settings settings, ListenPorts ports) {
        String context = settings.of(SettingKeys.CONTEXT_PATH);
        return new AdvertisedEndpoints(
                context.equals("/") ? "" : context,
                HostAddressDetector.announcedAddress(settings),
                ports.http(),
                ports.grpc());
    }

    /** Returns {@code host:port} of HTTP. */
    public String http() {
        return host + ":" + httpPort;
    }

    public String grpc() {
        return host + ":" + grpcPort;
    }
}
