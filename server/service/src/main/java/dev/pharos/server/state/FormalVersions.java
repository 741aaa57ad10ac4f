package dev.pharos.server.state;

import dev.pharos.core.config.Configuration;
import dev.pharos.core.memory.ImmutableTreeMap;

/**
 * An immutable view of the main versions of all configurations in a namespace. Gray releases are
 * not included.
 *
 * @param byId the configurations by id
 * @param idsRevision a number that changes only when a configuration is added or removed
 */
public record FormalVersions(ImmutableTreeMap<Long, Configuration> byId, long idsRevision) {
    static final FormalVersions NONE = new FormalVersions(ImmutableTreeMap.empty(), 0);
}
