package dev.pharos.server.spi.client;

import dev.pharos.core.naming.ServiceView;

/**
 * Instance list of a service, as it is sent to a client.
 *
 * @param stamp the {@code lastRefTime} of the list: the current time, or one more than that of the
 *     service's previous list. Some clients keep the list with the highest one, so two different
 *     lists must never share a stamp. The server itself does not depend on it. Unit: milliseconds
 *     since 1970
 */
public record ServiceList(EncodedValue<ServiceView> view, long stamp) {}
