package dev.pharos.server.api.naming;

import static dev.pharos.server.api.endpoint.Access.APPLICATION;
import static dev.pharos.server.api.endpoint.Api.NAMING_V1;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.endpoint.VersionDigests.EXPECTED;
import static dev.pharos.server.api.naming.NamingParams.ADDRESS;
import static dev.pharos.server.api.naming.NamingParams.ADJUSTMENT;
import static dev.pharos.server.api.naming.NamingParams.ENABLED;
import static dev.pharos.server.api.naming.NamingParams.GROUPED_SERVICE;
import static dev.pharos.server.api.naming.NamingParams.METADATA;
import static dev.pharos.server.api.naming.NamingParams.SERVICE;
import static dev.pharos.server.api.naming.NamingParams.WEIGHT;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.NamingValidator;
import dev.pharos.core.naming.PersistentCommand.AdjustOverride;
import dev.pharos.core.naming.settings.NamingSetting;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoint.Form;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.ErrorRule;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingSettingsService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Registers, changes and deregisters instances. */
public record InstanceWriteEndpoints(
        InstanceService instances, ServiceCatalogService catalog, NamingSettingsService settings)
        implements Endpoints {

    private static final String[] PATHS = {
        "/v1/ns/instance", "/v2/ns/instance", "/v3/admin/ns/instance", "/v3/client/ns/instance"
    };

    private static final Param<Boolean> HEALTHY = text("healthy").flag().or(true);
    private static final Param<Optional<Boolean>> EPHEMERAL =
            text("ephemeral")
                    .about(
                            "the default is true, unless the naming setting"
                                    + " defaultInstanceEphemeral is false")
                    .flag()
                    .optional();
    private static final Param<Boolean> NEW_HEALTH =
            text("healthy")
                    .flag()
                    .required()
                    .in(NAMING_V1, text("healthy").formerly("valid").flag().required());

    /**
     * Validates the parameters {@code weight} and {@code metadata} of a deregistration in API v1.
     * Their values are not used, but Nacos 2.5.1 refuses to deregister an instance if either value
     * is malformed.
     */
    private static final Param<Boolean> CHECKED_IN_V1 =
            Param.of(_ -> true).in(NAMING_V1, Param.of(_ -> true, WEIGHT, METADATA));

    private static final Param<Boolean> LASTING =
            text("lasting")
                    .about(
                            "keeps the address disabled for pharos.registry.override-retention"
                                    + " after the instance is gone")
                    .flag()
                    .or(false);

    private static final Param<Optional<String>> PATCH_CLUSTER = text("cluster").optional();
    private static final Param<Boolean> PATCH_ENABLED = text("enabled").flag().required();
    private static final Param<Double> PATCH_WEIGHT =
            text("weight").topic(Fault.Topic.WEIGHT).decimal().required();
    private static final Param<NavigableMap<String, String>> PATCH_METADATA =
            NamingParams.metadata().required();

    @Override
    public List<Endpoint> endpoints() {
        Endpoint.Start adjust =
                patch(APPLICATION, "Changes only the given properties of an instance");
        return List.of(
                post(APPLICATION, "Registers an instance")
                        .at(PATHS)
                        .errors(ErrorRule.MISSING_SERVICE_AS_INSTANCE_ERROR)
                        .takes(SERVICE, ADDRESS, WEIGHT, HEALTHY, ENABLED, EPHEMERAL, METADATA)
                        .async(Responses.okAfter(this::register)),
                delete(
                                APPLICATION,
                                "Deregisters an instance. Also succeeds if the instance does not"
                                        + " exist")
                        .at(PATHS)
                        .errors(ErrorRule.MISSING_SERVICE_AS_INSTANCE_ERROR)
                        .takes(SERVICE, ADDRESS, EPHEMERAL, CHECKED_IN_V1)
                        .async(Responses.okAfter(this::deregister)),
                put(APPLICATION, "Changes all properties of an instance")
                        .at(
                                "/v1/ns/instance",
                                "/v2/ns/instance",
                                "/v3/admin/ns/instance",
                                "/v3/console/ns/instance")
                        .errors(ErrorRule.MISSING_SERVICE_AS_INSTANCE_ERROR)
                        .takes(SERVICE, ADDRESS, WEIGHT, HEALTHY, ENABLED, EPHEMERAL, METADATA)
                        .async(Responses.okAfter(this::update)),
                adjust.at("/v1/ns/instance")
                        .alsoAs("PUT", "/v3/admin/ns/instance/partial")
                        .takes(ADJUSTMENT, LASTING)
                        .async(Responses.okAfter(request -> adjust(request, request.get(LASTING)))),
                adjust.at("/v3/console/ops/instance")
                        .errors(ErrorRule.MISSING_SERVICE_AS_INSTANCE_ERROR)
                        .takes(ADJUSTMENT, EXPECTED)
                        .returns(Form.ONE, Results.Ok.class)
                        .async(Responses.okAfter(request -> adjust(request, true))),
                patch(
                                APPLICATION,
                                "Changes an instance. The service name must be"
                                        + " groupName@@serviceName")
                        .at("/v2/ns/instance")
                        .errors(ErrorRule.MISSING_SERVICE_AS_INSTANCE_ERROR)
                        .takes(
                                PATCH_ENABLED,
                                PATCH_WEIGHT,
                                ADDRESS,
                                GROUPED_SERVICE,
                                PATCH_CLUSTER,
                                PATCH_METADATA)
                        .async(this::patchV2),
                put(APPLICATION, "Sets the health of an instance that has no health check")
                        .at(
                                "/v1/ns/health",
                                "/v1/ns/health/instance",
                                "/v2/ns/health/instance",
                                "/v3/admin/ns/health/instance")
                        .errors(ErrorRule.MISSING_SERVICE_AS_INSTANCE_ERROR)
                        // This path keeps the usual result code, so it is added last.
                        .alsoAs("PUT", "/v2/ns/health")
                        .takes(NEW_HEALTH, SERVICE, ADDRESS)
                        .async(Responses.okAfter(this::markHealth)));
    }

    private CompletionStage<?> register(Request request) {
        Instance instance = instance(request, request.get(ADDRESS));
        FaultException.throwIfPresent(NamingValidator.clusterOverHttp(instance));
        return instance.ephemeral() || request.api() == NAMING_V1
                ? instances.register(request.caller(), request.get(SERVICE), instance)
                : instances.registerPersistent(request.caller(), request.get(SERVICE), instance);
    }

    private CompletionStage<?> deregister(Request request) {
        Instance.Address at = registered(request);
        return instances.deregister(
                request.caller(), request.get(SERVICE), at.ip(), at.port(), isEphemeral(request));
    }

    private CompletionStage<?> update(Request request) {
        ServiceName service = request.get(SERVICE);
        Instance instance = instance(request, registered(request));
        boolean saysEnabled = request.get(ENABLED).isPresent();
        return request.api() == NAMING_V1
                ? instances.update(request.caller(), service, instance, saysEnabled)
                : instances.override(request.caller(), service, instance, true);
    }

    private CompletionStage<?> adjust(Request request, boolean isLasting) {
        AdjustOverride sent = request.get(ADJUSTMENT);
        // Nacos 2 has no upper limit in API v1.
        Optional<Double> weight =
                request.api() == NAMING_V1
                        ? sent.weight()
                        : sent.weight().map(InstanceWriteEndpoints::limited);
        var change =
                new AdjustOverride(
                        sent.service(),
                        registered(request),
                        sent.enabled(),
                        weight,
                        sent.metadata());
        return instances.adjust(request.caller(), change.withShortLived(!isLasting));
    }

    private CompletionStage<HttpResponse> patchV2(Request request) {
        Instance.Address at =
                catalog.asRegistered(request.get(GROUPED_SERVICE), request.get(ADDRESS));
        String cluster = request.get(PATCH_CLUSTER).orElse(at.cluster());
        AdjustOverride change =
                new AdjustOverride(
                        request.get(GROUPED_SERVICE),
                        new Instance.Address(at.ip(), at.port(), cluster),
                        Optional.of(request.get(PATCH_ENABLED)),
                        Optional.of(limited(request.get(PATCH_WEIGHT))),
                        Optional.of(request.get(PATCH_METADATA)));
        return instances
                .adjust(request.caller(), change.withShortLived(true))
                .thenApply(_ -> HttpResponse.text(200, "ok"));
    }

    private CompletionStage<?> markHealth(Request request) {
        return catalog.markHealth(
                request.caller(),
                request.get(SERVICE),
                registered(request),
                request.get(NEW_HEALTH));
    }

    private Instance.Address registered(Request request) {
        return catalog.asRegistered(request.get(SERVICE), request.get(ADDRESS));
    }

    private Instance instance(Request request, Instance.Address at) {
        return new Instance(
                at.ip(),
                at.port(),
                at.cluster(),
                limited(request.get(WEIGHT).orElse(1.0)),
                request.get(HEALTHY),
                request.get(ENABLED).orElse(true),
                isEphemeral(request),
                request.get(METADATA),
                Instance.defaultId(at.ip(), at.port(), at.cluster(), request.get(SERVICE)));
    }

    private boolean isEphemeral(Request request) {
        return request.get(EPHEMERAL).orElse(settings.current().isOn(NamingSetting.EPHEMERAL));
    }

    private static double limited(double weight) {
        FaultException.throwIfPresent(NamingValidator.weightOverHttp(weight));
        return weight;
    }
}
