package dev.pharos.server.service.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.config.ConfigReader;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.Subscriber;
import java.util.UUID;

/**
 * A running application, as far as a node can recognize it after its restart.
 *
 * @param ip the address that the client or a proxy reports
 * @param name the application name that the client sends
 * @param sdk the client library without its version
 */
public record Application(String ip, String name, String sdk) {

    public static Application of(Caller caller, ConfigReader reader) {
        return of(new Subscriber("", reader.ip(), 0, caller.agent(), caller.app()));
    }

    public static Application of(Subscriber client) {
        Subscriber brief = client.brief();
        return new Application(brief.ip(), brief.app(), brief.agent().split("[:/0-9]", 2)[0]);
    }

    /** Returns a hash that is the same on all nodes. */
    public long hash() {
        byte[] all = String.join("\n", ip, name, sdk).getBytes(UTF_8);
        return UUID.nameUUIDFromBytes(all).getLeastSignificantBits();
    }
}
