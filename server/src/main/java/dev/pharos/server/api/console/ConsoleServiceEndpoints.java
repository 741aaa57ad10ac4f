package dev.pharos.server.api.console;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.naming.NamingParams.ADDRESS;
import static dev.pharos.server.api.naming.NamingParams.CLUSTER;
import static dev.pharos.server.api.naming.NamingParams.SERVICE;
import static java.util.Objects.requireNonNull;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.InstanceFilter;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.InstanceJson;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.NameExpression;
import dev.pharos.server.api.json.NamingJson;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.naming.InstanceCheckService;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.EncodedValue;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Services and instances for the web console: which ones clients get, and why. */
public record ConsoleServiceEndpoints(
        ServiceCatalogService catalog, InstanceService instances, InstanceCheckService checks)
        implements Endpoints {
    /** Limit of instances on a page, since each may be checked. */
    private static final int PAGE_MAX = 100;

    private static final Comparator<Instance> BY_ADDRESS =
            Comparator.comparing((Instance one) -> AddressOrder.key(one.ip()))
                    .thenComparingInt(Instance::port);

    private static final Param<NameExpression> NAME = ignoringCase("name");
    private static final Param<NameExpression> GROUP = ignoringCase("group");
    private static final Param<Boolean> USED_ONLY =
            text("withInstances").about("only services that have instances").flag().or(false);

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(USER, "Finds services, with their numbers of instances")
                        .at("/v3/console/ops/service/list")
                        .takes(NAME, GROUP, USED_ONLY, NAMESPACE, PAGE)
                        .blocking(this::list),
                get(USER, "Lists services that nobody can call, or with a dead persistent instance")
                        .at("/v3/console/ops/service/troubled")
                        .takes(PAGE)
                        .blocking(
                                r ->
                                        page(
                                                r,
                                                catalog.services(r.caller()),
                                                ConsoleServiceEndpoints::isTroubled)),
                get(USER, "Lists the instances of a cluster with their checks and overrides")
                        .at("/v3/console/ops/instance/list")
                        .takes(PAGE, SERVICE, CLUSTER)
                        .blocking(this::listInstances),
                delete(USER, "Deregisters a persistent instance")
                        .at("/v3/console/ops/instance")
                        .takes(ADDRESS, SERVICE)
                        .async(this::removePersistent),
                delete(USER, "Removes the properties that operators have set for an instance")
                        .at("/v3/console/ops/instance/override")
                        .takes(SERVICE, ADDRESS)
                        .async(
                                r ->
                                        Responses.ok(
                                                r,
                                                catalog.resetOverride(
                                                        r.caller(),
                                                        r.get(SERVICE),
                                                        r.get(ADDRESS)))));
    }

    private static Param<NameExpression> ignoringCase(String name) {
        return text(name)
                .about("a regular expression")
                .or("")
                .map(text -> new NameExpression(name, "(?iu)" + text));
    }

    private HttpResponse list(Request request) {
        return page(
                request,
                catalog.services(request.caller(), request.get(NAMESPACE)),
                view ->
                        request.get(NAME).test(view.name().name())
                                && request.get(GROUP).test(view.name().group())
                                && !(request.get(USED_ONLY) && view.instances().isEmpty()));
    }

    private static boolean isTroubled(ServiceView view) {
        List<Instance> all = view.instances();
        return (!all.isEmpty() && all.stream().noneMatch(ConsoleServiceEndpoints::isCallable))
                || all.stream()
                        .anyMatch(one -> !one.ephemeral() && one.enabled() && !one.healthy());
    }

    private static HttpResponse page(
            Request request,
            Collection<EncodedValue<ServiceView>> all,
            Predicate<ServiceView> filter) {
        List<ServiceView> found = all.stream().map(EncodedValue::value).filter(filter).toList();
        return Results.page(
                Page.of(found, request.get(PAGE)), ConsoleServiceEndpoints::writeService);
    }

    /** Client libraries choose among these instances. */
    private static boolean isCallable(Instance instance) {
        return instance.enabled() && instance.healthy() && instance.weight() > 0;
    }

    private static void writeService(JsonWriter json, ServiceView view) {
        List<Instance> all = view.instances();
        json.text("namespaceId", view.name().namespace().id())
                .text("groupName", view.name().group())
                .text("serviceName", view.name().name())
                .number("clusterCount", all.stream().map(Instance::cluster).distinct().count())
                .number("instanceCount", all.size())
                .number(
                        "callableCount",
                        all.stream().filter(ConsoleServiceEndpoints::isCallable).count())
                .number("disabledCount", all.stream().filter(one -> !one.enabled()).count())
                .number("unhealthyCount", all.stream().filter(one -> !one.healthy()).count())
                .flag("isProtected", InstanceFilter.ALL.of(view).isProtected());
    }

    /** Returns the instances of a cluster, and the counts of the whole service. */
    private HttpResponse listInstances(Request request) {
        Page.Request wanted = request.get(PAGE);
        if (wanted.size() > PAGE_MAX) {
            throw new FaultException(new Fault.TooLarge("pageSize", wanted.size(), PAGE_MAX));
        }
        ServiceView view = catalog.get(request.caller(), request.get(SERVICE));
        InstanceCluster cluster = NamingJson.cluster(view, request.get(CLUSTER));
        Page<Instance> page =
                Page.of(
                        view.instances().stream()
                                .filter(one -> one.cluster().equals(cluster.name()))
                                .sorted(BY_ADDRESS)
                                .toList(),
                        wanted);
        // All checks run side by side before the first one is awaited.
        Map<Instance, CompletionStage<InstanceCheckService.Check>> checked = new HashMap<>();
        page.items().forEach(one -> checked.put(one, checks.check(view.name(), cluster, one)));
        var overrides =
                catalog.overrides(request.caller(), view.name()).toCompletableFuture().join();
        BiConsumer<JsonWriter, Instance> item =
                (json, one) -> {
                    InstanceJson.membersWithoutId(json, view.name(), one);
                    writeCheck(json, requireNonNull(checked.get(one)).toCompletableFuture().join());
                    Optional.ofNullable(overrides.get(one.address()))
                            .ifPresent(override -> writeOverride(json, override));
                };
        return Results.object(
                json ->
                        Results.pageMembers(
                                json.object("service", one -> writeService(one, view)),
                                page,
                                item));
    }

    private static void writeCheck(JsonWriter json, InstanceCheckService.Check check) {
        json.text("check", check.status().name());
        check.unhealthySinceMillis()
                .ifPresent(since -> json.number("unhealthySince", since.longValue()));
    }

    private static void writeOverride(JsonWriter json, InstanceOverride override) {
        json.object(
                "override",
                members -> {
                    override.enabled().ifPresent(enabled -> members.flag("enabled", enabled));
                    override.weight()
                            .ifPresent(weight -> members.number("weight", weight.doubleValue()));
                    members.texts("metadata", override.metadata());
                });
    }

    private CompletionStage<HttpResponse> removePersistent(Request request) {
        Instance.Address at = request.get(ADDRESS);
        return Responses.ok(
                request,
                instances.deregister(
                        request.caller(), request.get(SERVICE), at.ip(), at.port(), false));
    }
}
