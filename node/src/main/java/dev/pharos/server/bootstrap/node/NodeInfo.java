package dev.pharos.server.bootstrap.node;

import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.bootstrap.ports.AdvertisedEndpoints;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.Readiness;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.FormationControl;
import dev.pharos.server.spi.cluster.Maintenance;
import dev.pharos.server.spi.finding.Diagnosis;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.log.NamedRefusals;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The information about this node that the APIs report.
 *
 * @param readiness whether clients should use another node
 * @param maintenance the cluster operations, or empty on a standalone node
 * @param clientDirectory creates the directory of all nodes' clients from this node's connections
 * @param metrics returns the metrics page for Prometheus, and blocks briefly
 * @param console the additional data that the web console shows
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
    /**
     * Returns the findings of all nodes. In contrast, {@link #findings} has only the findings of
     * this node.
     */
    public Diagnosis diagnosis() {
        return console.watched().diagnosis();
    }

    /**
     * Returns the helper that adds this node's address to error messages. On a standalone node, the
     * helper adds nothing.
     */
    public NamedRefusals refusals() {
        return settings.of(SettingKeys.STANDALONE)
                ? NamedRefusals.NONE
                : new NamedRefusals(Optional.of(view.now().ownNode().address()));
    }
}
