package dev.pharos.server.spi.client;

import dev.pharos.core.naming.ServiceView;

/**
 * The instance list of a service, as it is sent to a client.
 *
 * @param stamp the timestamp that is sent as {@code lastRefTime}, in milliseconds since 1970. It is
 *     the current time, or the previous timestamp of the service plus one. Some clients keep the
 *     list with the highest timestamp, so two different lists must never have the same timestamp.
 *     The server itself does not use this value.
 */
public record ServiceList(EncodedValue<ServiceView> view, long stamp) {}
