package dev.pharos.server.bootstrap.node;

import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.dns.DnsServer;
import dev.pharos.server.api.dns.DnsSettings;
import dev.pharos.server.api.dns.ServiceIndex;
import dev.pharos.server.api.dns.Zone;
import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.bootstrap.ports.ListenPorts;
import dev.pharos.server.service.config.namespace.NamespaceService;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.TrustedNetworks;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.log.CatchUpStatus;
import dev.pharos.server.state.NamingStateMachine;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/** Opens the DNS port. This is a separate class so that a node without DNS loads no DNS classes. */
final class DnsListener {
    private static final int LASTING_CHECKS = 2;

    private DnsListener() {}

    static void start(NodeCore node, EventLoops loops, TrustedNetworks networks)
            throws IOException, SettingException {
        NamingStateMachine naming = node.state().naming();
        DnsServer.Port port =
                new DnsServer.Port(
                        ListenPorts.dnsSocket(node.settings()), SettingKeys.DNS_PORT.toString());
        DnsSettings settings = zoneSettings(node.settings(), node.endpoints().host());
        ServiceIndex index = new ServiceIndex(settings, node.findings());
        naming.watchServices(index::set).toCompletableFuture().join();
        // Only an outage stops DNS answers, not a drain. A drained node still has all data, and DNS
        // has no way to redirect clients to another node.
        CatchUpStatus status =
                CatchUpStatus.of(
                        () ->
                                node.readiness()
                                        .outageReason()
                                        .or(() -> naming.catchUpStatus().whyUnreadable()),
                        () -> naming.catchUpStatus().whyNotFoundIsUnsafe());
        Zone zone = new Zone(settings, index, naming::find, status);
        DnsServer server =
                DnsServer.start(
                        loops,
                        port,
                        DnsServer.Limits.standard(),
                        zone,
                        networks::contains,
                        node.meters().dns()::record);
        node.onClose(server::close);
        Supplier<List<Finding>> check =
                () -> unknownNamespaces(settings, node.services().namespaces(), naming);
        node.onClose(
                FindingWatch.start(node.runtime(), node.findings(), LASTING_CHECKS, check)::close);
    }

    /**
     * Returns a {@link Finding} for each namespace in the DNS settings that is probably misspelled.
     * Such a namespace does not exist and has no services.
     */
    private static List<Finding> unknownNamespaces(
            DnsSettings settings, NamespaceService namespaces, NamingStateMachine naming) {
        try {
            return settings.namespaces().stream()
                    .filter(one -> namespaces.findAny(one).isEmpty())
                    .filter(one -> naming.services(one).isEmpty())
                    .map(one -> FindingKind.DNS_NAMESPACE_UNKNOWN.at(one.id()))
                    .toList();
        } catch (FaultException _) {
            // The namespaces cannot be read yet, because the node is still catching up.
            return List.of();
        }
    }

    private static DnsSettings zoneSettings(Settings settings, String host) {
        return new DnsSettings(
                settings.of(SettingKeys.DNS_SUFFIX).replaceFirst("\\.$", ""),
                CommaList.parse(settings.of(SettingKeys.DNS_NAMESPACES)).stream()
                        .map(Namespace::ofId)
                        .toList(),
                settings.of(SettingKeys.DNS_DEFAULT_GROUP),
                settings.of(SettingKeys.DNS_TTL),
                host);
    }
}
