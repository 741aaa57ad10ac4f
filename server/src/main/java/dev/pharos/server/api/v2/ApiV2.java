package dev.pharos.server.api.v2;

import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.http.Router.Section;
import dev.pharos.server.api.json.NamespaceJson;
import dev.pharos.server.api.shared.ConfigBodies;
import dev.pharos.server.api.shared.ResultErrors;
import dev.pharos.server.service.config.ConfigService;
import java.util.List;
import java.util.stream.Stream;

/** Everything below {@code /v2}, but for {@code core/loader}, which is the same as in v1. */
public final class ApiV2 {
    private final NamingV2 naming;
    private final ConfigV2 configs;
    private final AdminV2 admin;

    public ApiV2(
            NamingV2.Services naming,
            ConfigService configs,
            ConfigBodies bodies,
            AdminV2.Services admin) {
        this.naming = new NamingV2(naming);
        this.configs = new ConfigV2(configs, bodies);
        this.admin = new AdminV2(admin);
    }

    /** Returns all routes. {@code context} is the path before {@code /v2}. */
    public Section section(String context) {
        String base = context + "/v2";
        List<Route> routes =
                Stream.of(
                                naming.routes(base + "/ns"),
                                configs.routes(base + "/cs"),
                                admin.core(base + "/core"),
                                admin.console(base + "/console", NamespaceJson.OF_2X))
                        .flatMap(List::stream)
                        .toList();
        return new Section(base, routes, new ResultErrors());
    }

    /**
     * Returns the routes of web consoles alone, for the port that Nacos 3 has for them. {@code
     * context} is the path before {@code /v2}.
     */
    public Section consoleSection(String context) {
        String base = context + "/v2";
        return new Section(
                base, admin.console(base + "/console", NamespaceJson.OF_3X), new ResultErrors());
    }
}
