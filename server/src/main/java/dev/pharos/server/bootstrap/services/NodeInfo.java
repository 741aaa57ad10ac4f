package dev.pharos.server.bootstrap.services;

import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.bootstrap.ports.AdvertisedEndpoints;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.Readiness;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.FormationControl;
import dev.pharos.server.spi.cluster.Maintenance;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.log.NamedRefusals;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Information of this node that the APIs report.
 *
 * @param readiness whether clients should use another node
 * @param maintenance absent on a standalone node
 * @param clientDirectory creates the directory of clients on all nodes, given the connections of
 *     this one
 * @param metrics page of metrics for Prometheus; blocks for a moment
 * @param console the data that the web console shows beyond the other APIs
 */
public record NodeInfo(
        AdvertisedEndpoints endpoints,
        Settings settings,
        ClusterView view,
        Readiness readiness,
        Optional<Maintenance> maintenance,
        Function<ClientDirectory.Connections, ClientDirectory> clientDirectory,
        FormationControl formation,
        Findings findings,
        Supplier<HttpResponse> metrics,
        ConsoleSources console) {
    /** Returns what names this node in its refusals, if it is one of a cluster. */
    public NamedRefusals refusals() {
        return settings.of(SettingKeys.STANDALONE)
                ? NamedRefusals.NONE
                : new NamedRefusals(Optional.of(view.now().ownNode().address()));
    }
}
