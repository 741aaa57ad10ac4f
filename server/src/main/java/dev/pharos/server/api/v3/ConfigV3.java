package dev.pharos.server.api.v3;

import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.shared.ConfigTransfers;
import dev.pharos.server.api.shared.ConfigWriteRoutes;
import dev.pharos.server.api.shared.LogLevelSetter;
import dev.pharos.server.service.config.CapacityService;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.spi.ClientDirectory;
import java.util.List;
import java.util.stream.Stream;

/** Configurations in API v3. */
public final class ConfigV3 {
    /** Parameter that names the group of a configuration. */
    static final String GROUP = "groupName";

    /**
     * The services that this API calls.
     *
     * @param clients finds the clients that listen to configurations
     */
    public record Services(
            ConfigService configs,
            ConfigTransfers transfers,
            CapacityService capacities,
            ClientDirectory clients,
            LogLevelSetter levels) {}

    private final ConfigRoutesV3 configs;
    private final ConfigWriteRoutes writes;
    private final ConfigClientRoutes client;
    private final TransferRoutes transfers;
    private final CapacityRoutesV3 capacities;
    private final LogLevelSetter levels;
    private final HistoryRoutesV3 history;
    private final ListenerRoutes listeners;

    ConfigV3(Services services) {
        this.configs = new ConfigRoutesV3(services);
        this.writes = new ConfigWriteRoutes(services.configs(), GROUP);
        this.client = new ConfigClientRoutes(services.configs());
        this.transfers = new TransferRoutes(services);
        this.capacities = new CapacityRoutesV3(services.capacities());
        this.levels = services.levels();
        this.history = new HistoryRoutesV3(services);
        this.listeners = new ListenerRoutes(services);
    }

    /** Returns the routes of operators' tools. {@code base} ends in {@code /v3/admin/cs}. */
    List<Route> admin(String base) {
        String config = base + "/config";
        return Stream.of(
                        configs.admin(base),
                        transfers.admin(base),
                        writes.routes(config),
                        List.of(
                                writes.removeBeta(config + "/beta"),
                                writes.removeSeveral(config + "/batch")),
                        history.routes(base),
                        listeners.admin(base),
                        capacities.routes(base),
                        ConfigOperatorRoutesV3.routes(base, levels))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the routes of clients without gRPC. {@code base} ends in {@code /v3/client/cs}. */
    List<Route> client(String base) {
        return client.routes(base);
    }

    /** Returns the routes of web consoles. {@code base} ends in {@code /v3/console/cs}. */
    List<Route> console(String base) {
        String config = base + "/config";
        return Stream.of(
                        configs.console(base),
                        transfers.console(base),
                        writes.routes(config),
                        List.of(
                                writes.removeBeta(config + "/beta"),
                                writes.removeSeveral(config + "/batchDelete")),
                        history.routes(base),
                        listeners.console(base))
                .flatMap(List::stream)
                .toList();
    }
}
