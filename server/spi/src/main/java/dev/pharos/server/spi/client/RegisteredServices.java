package dev.pharos.server.spi.client;

import dev.pharos.core.model.ServiceName;
import java.util.List;

/**
 * The services that have an instance at a client's address. They tell which application a client
 * without a name may be. All applications at one address get the same list.
 *
 * @param services the first services, ordered by name
 * @param count the number of all services that the caller may read
 */
public record RegisteredServices(List<ServiceName> services, int count) {}
