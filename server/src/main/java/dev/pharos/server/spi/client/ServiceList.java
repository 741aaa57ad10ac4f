package dev.pharos.server.spi.client;

import dev.pharos.core.naming.ServiceView;

/**
 * The instance list of a service, as it is sent to a client.
 *
 * @param stamp the timestamp that is sent as {@code lastRefTime}, in milliseconds since 1970. Some
 *     clients use it to decide which of two lists is newer, so a changed list must get a higher
 *     timestamp. It is normally the current time. If the clock has not passed the previous
 *     timestamp of the service, it is that timestamp plus one. The server itself does not use this
 *     value.
 */
public record ServiceList(EncodedValue<ServiceView> view, long stamp) {}
