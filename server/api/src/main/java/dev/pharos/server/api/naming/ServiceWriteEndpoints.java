package dev.pharos.server.api.naming;

import static dev.pharos.server.api.endpoint.Access.APPLICATION;
import static dev.pharos.server.api.endpoint.Api.NAMING_V1;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.endpoint.VersionDigests.EXPECTED;
import static dev.pharos.server.api.naming.NamingParams.METADATA;
import static dev.pharos.server.api.naming.NamingParams.SERVICE;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.ErrorRule;
import dev.pharos.server.api.json.naming.NamingJson;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.service.naming.ServiceCatalogService;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** Creates, changes and removes services, and sets the health checks of their clusters. */
public record ServiceWriteEndpoints(ServiceCatalogService catalog) implements Endpoints {
    private static final String[] PATHS = {
        "/v1/ns/service", "/v2/ns/service", "/v3/admin/ns/service", "/v3/console/ns/service"
    };
    private static final String THRESHOLD = "protectThreshold";

    private static final Param<ServiceDefinition> CREATED = definition(thresholdV1().or(0.0));
    private static final Param<ServiceDefinition> CHANGED = definition(thresholdV1().required());

    private static final Param<String> CLUSTER_NAME = text("clusterName").required();
    private static final Param<Boolean> USES_INSTANCE_PORT =
            text("useInstancePort4Check").flag().required();
    private static final Param<String> CHECKER =
            text("healthChecker")
                    .about("a JSON object whose type is TCP, HTTP, MYSQL or NONE")
                    .required();
    private static final Param<Integer> CHECK_PORT =
            text("checkPort")
                    .integer(0, NamingParams.PORT_MAX)
                    .required()
                    .in(
                            NAMING_V1,
                            Param.of(
                                    text("checkPort").required(),
                                    USES_INSTANCE_PORT,
                                    ServiceWriteEndpoints::checkPortV1));

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                post(APPLICATION, "Creates a service")
                        .at(PATHS)
                        .takes(SERVICE, CREATED)
                        .async(Responses.okAfter(this::create)),
                put(APPLICATION, "Changes a service")
                        .at(PATHS)
                        .takes(SERVICE, CHANGED, EXPECTED)
                        .async(Responses.okAfter(this::update)),
                delete(APPLICATION, "Removes a service that has no instances")
                        .at(PATHS)
                        .takes(SERVICE, EXPECTED)
                        .async(Responses.okAfter(r -> catalog.remove(r.caller(), r.get(SERVICE)))),
                put(
                                APPLICATION,
                                "Sets the health check and the metadata for one"
                                        + " cluster of a service")
                        .at(
                                "/v1/ns/cluster",
                                "/v3/admin/ns/cluster",
                                "/v3/console/ns/service/cluster")
                        .errors(ErrorRule.MISSING_SERVICE_AS_SERVER_ERROR)
                        .takes(
                                SERVICE,
                                CLUSTER_NAME,
                                CHECK_PORT,
                                USES_INSTANCE_PORT,
                                CHECKER,
                                METADATA,
                                EXPECTED)
                        .async(Responses.okAfter(this::updateCluster)));
    }

    private CompletionStage<?> create(Request r) {
        return catalog.create(r.caller(), r.get(SERVICE), r.get(CREATED));
    }

    private CompletionStage<?> update(Request r) {
        return catalog.update(r.caller(), r.get(SERVICE), r.get(CHANGED));
    }

    private CompletionStage<?> updateCluster(Request request) {
        InstanceCluster cluster =
                new InstanceCluster(
                        request.get(CLUSTER_NAME),
                        NamingJson.checker(request.get(CHECKER)),
                        request.get(CHECK_PORT),
                        request.get(USES_INSTANCE_PORT),
                        request.get(METADATA));
        return catalog.updateCluster(request.caller(), request.get(SERVICE), cluster);
    }

    /**
     * Returns the request parameters that define a service. Nacos' parameter {@code ephemeral} is
     * ignored. In Pharos, this setting belongs to each instance and not to the service.
     */
    private static Param<ServiceDefinition> definition(Param<Double> thresholdV1) {
        return Param.of(
                text(THRESHOLD).decimal().or(0.0).in(NAMING_V1, thresholdV1),
                METADATA,
                text("selector").about("a JSON object whose type is none or label").optional(),
                (threshold, metadata, selector) ->
                        new ServiceDefinition(
                                threshold.floatValue(),
                                metadata,
                                NamingJson.selector(selector),
                                new TreeMap<>()));
    }

    /**
     * Returns the protection threshold parameter of API v1. As in Nacos 2.5.1, any finite number is
     * accepted, and a value that is not a number counts as 0.
     */
    private static Field<Double> thresholdV1() {
        return text(THRESHOLD).as(ServiceWriteEndpoints::threshold);
    }

    private static double threshold(String text) {
        float threshold;
        try {
            threshold = Float.parseFloat(text);
        } catch (NumberFormatException _) {
            return 0;
        }
        if (!Float.isFinite(threshold)) {
            throw Field.invalid(THRESHOLD, text, new Phrase("a number from 0 to 1"));
        }
        return threshold;
    }

    /**
     * Parses the parameter {@code checkPort} of API v1.
     *
     * @param isUnused true if the health check uses the instance's own port instead. Any text is
     *     then accepted, as in Nacos 2.5.1.
     */
    private static int checkPortV1(String text, boolean isUnused) {
        int port = Field.integerOr(text, isUnused ? 0 : -1);
        if (!isUnused && (port < 0 || port > NamingParams.PORT_MAX)) {
            throw Field.invalid("checkPort", text, Phrase.of("0.." + NamingParams.PORT_MAX));
        }
        return port;
    }
}
