package dev.pharos.server.api.shared;

import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.NamingSettingsJson;
import dev.pharos.server.service.naming.NamingSettingsService;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** {@code ns/ops}: counters and settings of the naming module. */
public final class NamingOpsRoutes {
    private final NamingCounters counters;
    private final NamingSettingsService settings;
    private final boolean isV3;

    /** {@code isV3}: API v3 shows no load of the machine, and has other names for some settings. */
    public NamingOpsRoutes(NamingCounters counters, NamingSettingsService settings, boolean isV3) {
        this.counters = counters;
        this.settings = settings;
        this.isV3 = isV3;
    }

    /** Returns the routes. {@code base} ends in {@code ns/ops}, or in the name that v2 has too. */
    public List<Route> routes(String base) {
        return List.of(
                prompt("GET", base + "/switches", _ -> switches()),
                prompt("PUT", base + "/switches", this::set).taking("entry*, value*, debug"),
                prompt("GET", base + "/metrics", this::metrics).taking("onlyStatus"));
    }

    private CompletionStage<HttpResponse> switches() {
        byte[] known =
                isV3
                        ? NamingSettingsJson.ofApiV3(settings.requireCurrent())
                        : NamingSettingsJson.json(settings.requireCurrent());
        return completedStage(Results.of(json -> json.raw("data", known)));
    }

    private CompletionStage<HttpResponse> set(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        return NamingSettingChange.of(call::parameter)
                .apply(fields.caller(), settings, fields.flag("debug", false))
                .thenApply(_ -> Results.ok());
    }

    private CompletionStage<HttpResponse> metrics(HttpCall call) {
        if (new RequestFields(call).flag("onlyStatus", true)) {
            return completedStage(Results.object(json -> json.text("status", counters.status())));
        }
        return counters.read()
                .thenApply(
                        read ->
                                Results.object(
                                        json -> {
                                            read.registered(json);
                                            if (!isV3) {
                                                NamingCounters.system(json);
                                            }
                                        }));
    }
}
