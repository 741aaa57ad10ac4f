package dev.pharos.server.api.v3;

import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.http.Router.Section;
import dev.pharos.server.api.shared.ResultErrors;
import java.util.List;
import java.util.stream.Stream;

/** Everything below {@code /v3}. */
public final class ApiV3 {
    private final NamingV3 naming;
    private final ConfigV3 configs;
    private final AdminV3 admin;

    public ApiV3(NamingV3.Services naming, ConfigV3.Services configs, AdminV3.Services admin) {
        this.naming = new NamingV3(naming);
        this.configs = new ConfigV3(configs);
        this.admin = new AdminV3(admin);
    }

    /** Returns all routes. {@code context} is the path before {@code /v3}. */
    public Section section(String context) {
        String base = context + "/v3";
        String operators = base + "/admin";
        List<Route> routes =
                Stream.of(
                                admin.admin(operators + "/core"),
                                naming.admin(operators + "/ns"),
                                configs.admin(operators + "/cs"),
                                naming.client(base + "/client/ns"),
                                configs.client(base + "/client/cs"),
                                List.of(McpRoutes.capabilities(base + "/client/ai/capabilities")),
                                console(base))
                        .flatMap(List::stream)
                        .toList();
        return new Section(base, routes, new ResultErrors());
    }

    /** Returns the routes of web consoles alone. {@code context} is the path before {@code /v3}. */
    public Section consoleSection(String context) {
        String base = context + "/v3";
        return new Section(base, console(base), new ResultErrors());
    }

    private List<Route> console(String base) {
        String root = base + "/console";
        return Stream.of(
                        admin.console(root),
                        naming.console(root + "/ns"),
                        configs.console(root + "/cs"))
                .flatMap(List::stream)
                .toList();
    }
}
