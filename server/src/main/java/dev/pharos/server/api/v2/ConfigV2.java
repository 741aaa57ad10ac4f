package dev.pharos.server.api.v2;

import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.shared.ConfigBodies;
import dev.pharos.server.api.shared.ConfigWriteRoutes;
import dev.pharos.server.service.config.ConfigService;
import java.util.List;
import java.util.stream.Stream;

/** Configurations in API v2. */
final class ConfigV2 {
    /** Parameter that names the group of a configuration. */
    static final String GROUP = "group";

    private final ConfigService configs;
    private final ConfigBodies bodies;

    ConfigV2(ConfigService configs, ConfigBodies bodies) {
        this.configs = configs;
        this.bodies = bodies;
    }

    /** Returns the routes. {@code base} ends in {@code /v2/cs}. */
    List<Route> routes(String base) {
        return Stream.of(
                        new ConfigRoutesV2(configs, bodies).routes(base),
                        new ConfigWriteRoutes(configs, GROUP).routes(base + "/config"),
                        new HistoryRoutesV2(configs).routes(base))
                .flatMap(List::stream)
                .toList();
    }
}
