package dev.pharos.server.spi.client;

import dev.pharos.core.naming.ServiceView;

/**
 * The instance list of a service, as it is sent to a client.
 *
 * @param stamp the value for {@code lastRefTime}, in milliseconds since 1970. It must increase with
 *     each change, because some clients use it to tell which list is newer. So it is the current
 *     time, but at least the service's previous timestamp plus one.
 */
public record ServiceList(EncodedValue<ServiceView> view, long stamp) {}
