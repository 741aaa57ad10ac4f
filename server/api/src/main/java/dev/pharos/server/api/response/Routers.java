package dev.pharos.server.api.response;

import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.http.Router;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Creates routers that answer errors in the format of the API that a path belongs to. */
public final class Routers {
    private Routers() {}

    /**
     * Returns a router for these routes.
     *
     * @param context the context path, which comes before every API path
     */
    public static Router of(List<Route> routes, String context) {
        Map<Api, List<Route>> byApi = new EnumMap<>(Api.class);
        // Always add the APIs v2 and v3, even on a port without such routes, like the console port.
        // An unknown path below /v2 or /v3 then gets the error format of its API.
        byApi.put(Api.V2, new ArrayList<>());
        byApi.put(Api.CLIENT_V3, new ArrayList<>());
        for (Route route : routes) {
            boolean isBelow = route.path().startsWith(context + "/");
            Api api = isBelow ? Api.of(route.path().substring(context.length())) : Api.OTHER;
            byApi.computeIfAbsent(api, _ -> new ArrayList<>()).add(route);
        }
        List<Router.Section> sections = new ArrayList<>();
        byApi.forEach(
                (api, some) -> {
                    String prefix = api == Api.OTHER ? "" : context + api.prefix();
                    sections.add(new Router.Section(prefix, some, ApiErrors.of(api)));
                });
        UnsupportedPaths.ALL.stream().flatMap(one -> one.sections(context)).forEach(sections::add);
        return Router.of(sections, ApiErrors.OTHER_V1);
    }
}
