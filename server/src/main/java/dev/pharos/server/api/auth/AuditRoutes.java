package dev.pharos.server.api.auth;

import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.account.AuditService;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code audit}: the last changes with their authors. Nacos has no such endpoint. */
record AuditRoutes(AuditService audit) {
    /** Returns the routes. {@code root} ends in {@code /v3/auth}. */
    List<Route> routes(String root) {
        return List.of(
                Route.blocking("GET", root + "/audit", this::list).taking("pageNo, pageSize"));
    }

    private CompletionStage<HttpResponse> list(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        Page<AuditService.Change> page = Page.of(audit.changes(fields.caller()), fields.page());
        return CompletableFuture.completedStage(
                Results.page(
                        page,
                        (json, one) ->
                                json.number("time", one.atMillis())
                                        .text("user", one.author().user())
                                        .text("ip", one.author().ip())
                                        .text("change", one.change())));
    }
}
