package dev.pharos.server.api.auth;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.account.AuditService;
import java.util.List;

/**
 * Serves the audit trail, which lists recent changes with their authors, newest first. Nacos has no
 * such endpoints.
 */
public record AuditEndpoints(AuditService audit) implements Endpoints {
    private static final Param<AuditService.Period> PERIOD =
            Param.of(
                    text("since")
                            .about("the time of the oldest change, in ISO 8601 with its offset")
                            .instant()
                            .optional(),
                    text("until")
                            .about("the time of the newest change, in ISO 8601 with its offset")
                            .instant()
                            .optional(),
                    AuditService.Period::new);
    private static final Param<AuditService.Filter> FILTER =
            Param.of(
                    text("user").or(""),
                    text("text").or(""),
                    text("subject").or(""),
                    PERIOD,
                    AuditService.Filter::new);

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(ADMIN, "Lists the audit trail")
                        .at("/v3/auth/audit")
                        .takes(PERIOD, PAGE)
                        .blocking(this::list),
                get(USER, "Searches the audit trail. For administrators only")
                        .at("/v3/console/ops/audit")
                        .takes(FILTER, PAGE)
                        .answers(
                                AuditService.Listing.class,
                                r -> audit.changes(r.caller(), r.get(FILTER), r.get(PAGE))));
    }

    private HttpResponse list(Request request) {
        var filter = new AuditService.Filter("", "", "", request.get(PERIOD));
        AuditService.Listing found = audit.changes(request.caller(), filter, request.get(PAGE));
        var page =
                new Page<>(
                        found.totalCount(),
                        found.pageNumber(),
                        found.pagesAvailable(),
                        found.pageItems());
        return Results.object(
                json -> {
                    Results.pageMembers(json, page, AuditEndpoints::members);
                    json.objects(
                            "missing",
                            found.missing(),
                            (to, one) -> to.phrase("reason", one.reason()));
                });
    }

    private static void members(JsonWriter json, AuditService.Change one) {
        json.number("time", one.at().toEpochMilli())
                .text("user", one.user())
                .text("ip", one.ip())
                .text("connectionIp", one.connectionIp())
                .phrase("change", one.change());
        one.config().ifPresent(config -> json.number("entry", config.entry()));
    }
}
