package dev.pharos.server.spi.client;

import dev.pharos.core.naming.ServiceView;

/**
 * The instance list of a service, as it is sent to a client.
 *
 * @param stamp the {@code lastRefTime} of the list, in milliseconds since 1970. It is the current
 *     time, or the previous stamp of the service plus one. Some clients keep the list with the
 *     highest stamp, so two different lists must never have the same stamp. The server itself does
 *     not use the stamp.
 */
public record ServiceList(EncodedValue<ServiceView> view, long stamp) {}
