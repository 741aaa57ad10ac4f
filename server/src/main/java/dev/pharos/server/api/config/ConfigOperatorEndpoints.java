package dev.pharos.server.api.config;

import static dev.pharos.server.api.config.ConfigParams.KEY;
import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Api.CONFIG_V1;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.model.Fault;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.response.ConfigResponses;
import dev.pharos.server.api.response.ResultCode;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.response.ResultsV1;
import java.util.List;
import java.util.Optional;

/**
 * Operations on parts that Nacos has and this server has not. Readers see what is stored, so there
 * is no cache to refresh; there is no Derby database; and clients are not asked what they have
 * cached.
 *
 * <p>Source: Nacos 2.5.1 and 3.0.3.
 */
public final class ConfigOperatorEndpoints implements Endpoints {
    private static final String NO_DERBY = "this server has no Derby database";

    /** Name of the first of three parameters that is absent. */
    private static final Param<Optional<String>> MISSING =
            Param.of(
                    text("dataId").requiredByHandler(),
                    text("groupName").requiredByHandler(),
                    text("ip").requiredByHandler(),
                    ConfigOperatorEndpoints::missing);

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                post(ADMIN, "Does nothing: there is no cache to refresh")
                        .at("/v1/cs/ops/localCache", "/v3/admin/cs/ops/localCache")
                        .immediate(
                                r ->
                                        r.api() == CONFIG_V1
                                                ? HttpResponse.text(200, "200")
                                                : Results.ok()),
                get(ADMIN, "Does nothing: servers of Nacos 1.x report changes here")
                        .at("/v1/cs/communication/dataChange")
                        .takes(KEY)
                        .immediate(_ -> ConfigResponses.json("true")),
                get(ADMIN, "Refuses: there is no Derby database")
                        .at("/v1/cs/ops/derby", "/v3/admin/cs/ops/derby")
                        .takes(text("sql").or("").in(CONFIG_V1, text("sql").required()))
                        .immediate(
                                r ->
                                        r.api() == CONFIG_V1
                                                ? noDerbyV1(200)
                                                : Results.failure(NO_DERBY, ResultsV1.NO_DATA)),
                post(ADMIN, "Refuses: there is no Derby database")
                        .at("/v1/cs/ops/data/removal", "/v3/admin/cs/ops/derby/import")
                        .immediate(
                                r ->
                                        r.api() == CONFIG_V1
                                                ? noDerbyV1(400)
                                                : Results.refusal(
                                                        400, ResultCode.SERVER_ERROR, NO_DERBY)),
                get(ADMIN, "Answers with nothing: clients are not asked for their caches")
                        .at("/v1/cs/metrics/cluster", "/v1/cs/metrics/current")
                        .takes(text("ip").required(), KEY)
                        .immediate(_ -> ConfigResponses.json("{}")),
                get(ADMIN, "Answers with nothing: clients are not asked for their caches")
                        .at("/v3/admin/cs/metrics/cluster", "/v3/admin/cs/metrics/ip")
                        .takes(MISSING)
                        .immediate(ConfigOperatorEndpoints::metrics));
    }

    private static HttpResponse noDerbyV1(int status) {
        return ConfigResponses.result(status, 500, NO_DERBY, ResultsV1.NO_DATA);
    }

    /** The code of the refusal is not that of a missing parameter. */
    private static HttpResponse metrics(Request request) {
        return request.get(MISSING)
                .map(name -> new Fault.Invalid(name, "", "a value").message())
                .map(reason -> Results.refusal(400, ResultCode.PARAMETER_INVALID, reason))
                .orElseGet(() -> Results.object(_ -> {}));
    }

    private static Optional<String> missing(
            Optional<String> dataId, Optional<String> group, Optional<String> ip) {
        return Optional.ofNullable(
                dataId.isEmpty()
                        ? "dataId"
                        : group.isEmpty() ? "groupName" : ip.isEmpty() ? "ip" : null);
    }
}
