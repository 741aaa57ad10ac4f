package dev.pharos.server.api.dns;

import dev.pharos.core.model.Namespace;
import java.time.Duration;
import java.util.List;

/**
 * The settings of the DNS zone.
 *
 * @param suffix the name of the zone
 * @param namespaces the namespaces that DNS serves. The first namespace is the default for names
 *     without a namespace.
 * @param defaultGroup the default group for names without a group
 * @param host the address or host name of this node, for the NS and SOA records
 */
public record DnsSettings(
        String suffix, List<Namespace> namespaces, String defaultGroup, Duration ttl, String host) {
    public DnsSettings {
        namespaces = List.copyOf(namespaces);
        if (namespaces.isEmpty()) {
            throw new IllegalArgumentException("DNS needs at least one namespace");
        }
    }
}
