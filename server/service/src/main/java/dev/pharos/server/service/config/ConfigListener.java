package dev.pharos.server.service.config;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pharos.server.spi.client.Subscriber;

/**
 * A client that listens to a configuration.
 *
 * @param app the application name, or empty if the client has sent no name
 * @param agent the client library and its version
 * @param md5 the md5 of the content that the client has
 */
@JsonTypeName("ListeningClient")
public record ConfigListener(String ip, int port, String app, String agent, String md5) {
    public static ConfigListener of(Subscriber client, String md5) {
        return new ConfigListener(client.ip(), client.port(), client.app(), client.agent(), md5);
    }
}
