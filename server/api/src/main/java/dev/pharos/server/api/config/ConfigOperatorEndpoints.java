package dev.pharos.server.api.config;

import static dev.pharos.server.api.config.ConfigParams.KEY;
import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Api.CONFIG_V1;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.ResultCode;
import dev.pharos.server.api.response.ConfigResponses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.response.ResultsV1;
import java.util.List;
import java.util.Optional;

/**
 * Stubs for those operator endpoints of Nacos 2.5.1 and 3.0.3 that do not apply to Pharos.
 *
 * <p>Pharos has no cache to refresh and no Derby database. It also does not ask clients what they
 * have cached.
 */
public final class ConfigOperatorEndpoints implements Endpoints {
    private static final String NO_DERBY = "this server has no Derby database";

    /** The name of the first required parameter that is missing, or empty if none is missing. */
    private static final Param<Optional<String>> MISSING =
            Param.of(
                    text("dataId").requiredByHandler(),
                    text("groupName").requiredByHandler(),
                    text("ip").requiredByHandler(),
                    ConfigOperatorEndpoints::missing);

    @Override
    public List<Endpoint> endpoints() {
        Endpoint.Start metrics =
                get(
                        ADMIN,
                        "Returns an empty result. To read the caches of clients, use"
                                + " pharos config recover");
        return List.of(
                post(ADMIN, "Does nothing, because Pharos has no cache to refresh")
                        .at("/v1/cs/ops/localCache", "/v3/admin/cs/ops/localCache")
                        .immediate(
                                r ->
                                        r.api() == CONFIG_V1
                                                ? HttpResponse.text(200, "200")
                                                : Results.ok()),
                get(
                                ADMIN,
                                "Does nothing. Nacos 1.x servers use this endpoint to notify each"
                                        + " other of changes")
                        .at("/v1/cs/communication/dataChange")
                        .takes(KEY)
                        .immediate(_ -> ConfigResponses.json("true")),
                get(ADMIN, "Always fails, because Pharos has no Derby database")
                        .at("/v1/cs/ops/derby", "/v3/admin/cs/ops/derby")
                        .takes(text("sql").or("").in(CONFIG_V1, text("sql").required()))
                        .immediate(ConfigOperatorEndpoints::refuseQuery),
                post(ADMIN, "Always fails, because Pharos has no Derby database")
                        .at("/v1/cs/ops/data/removal", "/v3/admin/cs/ops/derby/import")
                        .immediate(ConfigOperatorEndpoints::refuseImport),
                metrics.at("/v1/cs/metrics/cluster", "/v1/cs/metrics/current")
                        .takes(text("ip").required(), KEY)
                        .immediate(_ -> ConfigResponses.json("{}")),
                metrics.at("/v3/admin/cs/metrics/cluster", "/v3/admin/cs/metrics/ip")
                        .takes(MISSING)
                        .immediate(ConfigOperatorEndpoints::metrics));
    }

    private static HttpResponse refuseQuery(Request request) {
        return request.api() == CONFIG_V1
                ? ConfigResponses.result(200, 500, NO_DERBY, ResultsV1.NO_DATA)
                : Results.failure(NO_DERBY, ResultsV1.NO_DATA);
    }

    private static HttpResponse refuseImport(Request request) {
        return request.api() == CONFIG_V1
                ? ConfigResponses.result(400, 500, NO_DERBY, ResultsV1.NO_DATA)
                : Results.refusal(400, ResultCode.SERVER_ERROR, NO_DERBY);
    }

    /**
     * Returns an empty result. For a missing parameter, it returns the error code "invalid
     * parameter", because Nacos does so too.
     */
    private static HttpResponse metrics(Request request) {
        return request.get(MISSING)
                .map(name -> new Fault.Invalid(name, "", new Phrase("a value")).message())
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
