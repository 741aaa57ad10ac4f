package dev.pharos.server.api.console;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.naming.ServiceHistoryEndpoints;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.overview.InstanceLosses;
import dev.pharos.server.service.overview.TrendRecorder;
import dev.pharos.server.service.overview.TrendService;
import dev.pharos.server.spi.cluster.TrendSample;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Serves the trends and the recent changes of the whole cluster. */
public record TrendEndpoints(TrendService service, LongSupplier millis) implements Endpoints {
    private static final int LISTED_MAX = 6;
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
                        .blocking(this::trends),
                get(
                                USER,
                                "Lists the latest changes of configurations, and the services that"
                                        + " have lost instances")
                        .at("/v3/console/ops/overview/changes")
                        .blocking(this::changes));
    }

    private HttpResponse trends(Request request) {
        long firstMinute = TrendSample.minuteOf(millis.getAsLong()) - request.get(MINUTES) + 1;
        TrendService.Trends trends = service.trends(request.caller(), firstMinute);
        boolean isAdmin = service.access().isAdmin(request.caller());
        return Results.object(
                json ->
                        json.texts("silentNodes", trends.silentNodes())
                                .objects(
                                        "minutes",
                                        trends.minutes(),
                                        (item, minute) -> writeMinute(item, minute, isAdmin)));
    }

    /**
     * Writes one minute. The instance count covers all namespaces, so only administrators get it.
     */
    private static void writeMinute(JsonWriter json, TrendService.Minute minute, boolean isAdmin) {
        json.number("at", TimeUnit.MINUTES.toMillis(minute.number()))
                .number("nodes", minute.samples().size())
                .number("term", minute.max(TrendSample::term))
                .number("publications", minute.publications())
                .number("connections", minute.connections())
                .number("requests", minute.perSecond(TrendSample.Activity::requests))
                .number("pushes", minute.perSecond(TrendSample.Activity::pushes))
                .number("missedPushes", minute.perSecond(TrendSample.Activity::missedPushes));
        if (isAdmin) {
            json.number("instances", minute.max(TrendSample::instances));
        }
    }

    private HttpResponse changes(Request request) {
        List<HistoryRow> changes = service.latestChanges(request.caller(), LISTED_MAX);
        List<InstanceLosses.Loss> losses = service.currentLosses(request.caller());
        return Results.object(
                json ->
                        json.objects("configs", changes, TrendEndpoints::writeChange)
                                .number("lossCount", losses.size())
                                .objects(
                                        "losses",
                                        losses.stream().limit(LISTED_MAX).toList(),
                                        TrendEndpoints::writeLoss));
    }

    private static void writeChange(JsonWriter json, HistoryRow row) {
        json.text("id", String.valueOf(row.number()))
                .text("namespaceId", row.key().namespace().id())
                .text("groupName", row.key().group())
                .text("dataId", row.key().dataId())
                .text("operation", row.operation().name())
                .flag("isGray", row.gray().isPresent())
                .text("user", row.changed().author().user())
                .number("at", row.changed().atMillis());
    }

    private static void writeLoss(JsonWriter json, InstanceLosses.Loss loss) {
        ServiceHistoryEndpoints.writeName(json, loss.service())
                .number("peak", loss.peak())
                .number("peakAt", loss.peakMillis())
                .number("now", loss.now());
    }
}
