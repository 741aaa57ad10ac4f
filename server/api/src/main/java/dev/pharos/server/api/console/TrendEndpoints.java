package dev.pharos.server.api.console;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.service.overview.TrendRecorder;
import dev.pharos.server.service.overview.TrendService;
import dev.pharos.server.service.overview.TrendService.RecentChanges;
import dev.pharos.server.service.overview.TrendService.Trends;
import dev.pharos.server.spi.cluster.TrendSample;
import java.util.List;
import java.util.function.LongSupplier;

/** Serves the trends and the recent changes of the whole cluster. */
public record TrendEndpoints(TrendService service, LongSupplier millis) implements Endpoints {

    private static final Param<Integer> MINUTES =
            text("minutes")
                    .about("how far the trends reach back")
                    .integer(1, TrendRecorder.MINUTES_MAX)
                    .or(TrendRecorder.MINUTES_MAX);

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(USER, "Shows the load of the cluster in each minute of the last 24 hours")
                        .at("/v3/console/ops/overview/trends")
                        .takes(MINUTES)
                        .answers(Trends.class, this::trends),
                get(
                                USER,
                                "Lists the latest changes of configurations, and the services that"
                                        + " have lost instances")
                        .at("/v3/console/ops/overview/changes")
                        .answers(RecentChanges.class, r -> service.changes(r.caller())));
    }

    private Trends trends(Request request) {
        long firstMinute = TrendSample.minuteOf(millis.getAsLong()) - request.get(MINUTES) + 1;
        return service.trends(request.caller(), firstMinute);
    }
}
