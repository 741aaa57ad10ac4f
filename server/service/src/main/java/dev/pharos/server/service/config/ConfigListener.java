package dev.pharos.server.service.config;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pharos.server.spi.client.RegisteredServices;
import dev.pharos.server.spi.client.Subscriber;
import java.util.Optional;
import java.util.function.Function;

/**
 * A client that listens to a configuration.
 *
 * @param app the application name, or empty if the client has sent no name
 * @param agent the client library and its version
 * @param md5 the md5 of the content that the client has
 * @param registered the services at the client's address. Absent if there are none.
 */
@JsonTypeName("ListeningClient")
public record ConfigListener(
        String ip,
        int port,
        String app,
        String agent,
        String md5,
        Optional<RegisteredServices> registered) {
    public static ConfigListener of(Subscriber client, String md5) {
        return new ConfigListener(
                client.ip(), client.port(), client.app(), client.agent(), md5, Optional.empty());
    }

    /** Adds the services that a lookup finds at the client's address. */
    public ConfigListener with(Function<String, Optional<RegisteredServices>> lookup) {
        return new ConfigListener(ip, port, app, agent, md5, lookup.apply(ip));
    }
}
