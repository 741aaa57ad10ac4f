package dev.pharos.server.api.console;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.naming.NamingParams.ADDRESS;
import static dev.pharos.server.api.naming.NamingParams.ADDRESS_FILTER;
import static dev.pharos.server.api.naming.NamingParams.CLUSTER;
import static dev.pharos.server.api.naming.NamingParams.SERVICE;
import static java.util.Objects.requireNonNull;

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
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.naming.InstanceJson;
import dev.pharos.server.api.json.naming.NameExpression;
import dev.pharos.server.api.json.naming.NamingJson;
import dev.pharos.server.api.naming.EventJson;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.naming.InstanceCheckService;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.service.naming.ServiceHistoryService;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.naming.InstanceRecords;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Serves services and instances to the web console. The responses show which instances clients can
 * call, and why other instances cannot be called.
 */
public record ConsoleServiceEndpoints(
        ServiceCatalogService catalog,
        InstanceService instances,
        InstanceCheckService checks,
        ServiceHistoryService histories)
        implements Endpoints {
    /**
     * The maximum number of instances on a page. The limit is low because listing an instance may
     * require a health check of that instance.
     */
    private static final int PAGE_MAX = 100;

    private static final Param<NameExpression> NAME = ignoringCase("name");
    private static final Param<NameExpression> GROUP = ignoringCase("group");
    private static final Param<Boolean> USED_ONLY =
            text("withInstances").about("lists only services that have instances").flag().or(false);

    private static final Param<Optional<InstanceState>> STATE =
            text("state")
                    .about(
                            "filters by instance state. A list of services then shows only services"
                                    + " that have an instance in this state")
                    .oneOf(InstanceState.class)
                    .optional();
    private static final Param<ServiceOrder> SERVICE_ORDER =
            text("sort")
                    .about("the default order is by group and then by name")
                    .oneOf(ServiceOrder.class)
                    .optional()
                    .map(order -> order.orElse(ServiceOrder.GROUP));
    private static final Param<InstanceOrder> INSTANCE_ORDER =
            text("sort")
                    .about("the default order is by address")
                    .oneOf(InstanceOrder.class)
                    .optional()
                    .map(order -> order.orElse(InstanceOrder.ADDRESS));
    private static final Param<Boolean> DESCENDING = text("descending").flag().or(false);

    private enum InstanceState {
        CALLABLE,
        UNHEALTHY,
        DISABLED
    }

    private enum ServiceOrder {
        NAME,
        GROUP,
        CALLABLE
    }

    private enum InstanceOrder {
        ADDRESS,
        WEIGHT,
        ENABLED
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(USER, "Searches for services, and shows their instance counts")
                        .at("/v3/console/ops/service/list")
                        .takes(
                                NAME,
                                GROUP,
                                USED_ONLY,
                                STATE,
                                SERVICE_ORDER,
                                DESCENDING,
                                NAMESPACE,
                                PAGE)
                        .blocking(this::list),
                get(
                                USER,
                                "Lists the services that have no usable instance, or that have an"
                                        + " unhealthy persistent instance. Empty services are not"
                                        + " listed")
                        .at("/v3/console/ops/service/troubled")
                        .takes(PAGE)
                        .blocking(this::listTroubled),
                get(
                                USER,
                                "Lists the instances in one cluster of a service. Also shows their"
                                        + " health checks, and any weight, enabled state or"
                                        + " metadata that an operator has set")
                        .at("/v3/console/ops/instance/list")
                        .takes(
                                PAGE,
                                SERVICE,
                                CLUSTER,
                                ADDRESS_FILTER,
                                STATE,
                                INSTANCE_ORDER,
                                DESCENDING)
                        .blocking(this::listInstances),
                delete(USER, "Deregisters a persistent instance")
                        .at("/v3/console/ops/instance")
                        .takes(ADDRESS, SERVICE)
                        .async(this::removePersistent),
                delete(
                                USER,
                                "Removes the weight, enabled state and metadata that operators have"
                                        + " set for an instance")
                        .at("/v3/console/ops/instance/override")
                        .takes(SERVICE, ADDRESS)
                        .async(this::resetOverride));
    }

    private HttpResponse listTroubled(Request request) {
        var all = catalog.services(request.caller());
        return page(request, matching(all, ConsoleServiceEndpoints::isTroubled));
    }

    private CompletionStage<HttpResponse> resetOverride(Request request) {
        var reset =
                catalog.resetOverride(request.caller(), request.get(SERVICE), request.get(ADDRESS));
        return Responses.ok(request, reset);
    }

    private static Param<NameExpression> ignoringCase(String name) {
        return text(name)
                .about("a regular expression")
                .or("")
                .map(text -> new NameExpression(name, "(?iu)" + text));
    }

    private HttpResponse list(Request request) {
        List<ServiceView> found =
                matching(
                        catalog.services(request.caller(), request.get(NAMESPACE)),
                        view ->
                                request.get(NAME).test(view.name().name())
                                        && request.get(GROUP).test(view.name().group())
                                        && !(request.get(USED_ONLY) && view.instances().isEmpty())
                                        && (request.get(STATE).isEmpty()
                                                || view.instances().stream()
                                                        .anyMatch(one -> hasState(request, one))));
        List<ServiceView> sorted =
                switch (request.get(SERVICE_ORDER)) {
                    case GROUP -> found;
                    case NAME -> sorted(found, view -> view.name().name().toLowerCase(Locale.ROOT));
                    case CALLABLE -> sorted(found, ServiceView::callableCount);
                };
        return page(request, request.get(DESCENDING) ? sorted.reversed() : sorted);
    }

    /** Sorts items by a key, and computes each key only once. The sort is stable. */
    private static <T, K extends Comparable<K>> List<T> sorted(List<T> items, Function<T, K> key) {
        return items.stream()
                .map(item -> Map.entry(key.apply(item), item))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    private static boolean hasState(Request request, Instance instance) {
        return switch (request.get(STATE).orElse(null)) {
            case null -> true;
            case CALLABLE -> instance.isCallable();
            case UNHEALTHY -> !instance.healthy();
            case DISABLED -> !instance.enabled();
        };
    }

    private static boolean isTroubled(ServiceView view) {
        List<Instance> all = view.instances();
        return (!all.isEmpty() && all.stream().noneMatch(Instance::isCallable))
                || all.stream()
                        .anyMatch(one -> !one.ephemeral() && one.enabled() && !one.healthy());
    }

    private static List<ServiceView> matching(
            Collection<EncodedValue<ServiceView>> all, Predicate<ServiceView> filter) {
        return all.stream().map(EncodedValue::value).filter(filter).toList();
    }

    private static HttpResponse page(Request request, List<ServiceView> found) {
        return Results.page(
                Page.of(found, request.get(PAGE)), ConsoleServiceEndpoints::writeService);
    }

    private static void writeService(JsonWriter json, ServiceView view) {
        List<Instance> all = view.instances();
        json.text("namespaceId", view.name().namespace().id())
                .text("groupName", view.name().group())
                .text("serviceName", view.name().name())
                .number("clusterCount", all.stream().map(Instance::cluster).distinct().count())
                .number("instanceCount", all.size())
                .number("callableCount", view.callableCount())
                .number("disabledCount", all.stream().filter(one -> !one.enabled()).count())
                .number("unhealthyCount", all.stream().filter(one -> !one.healthy()).count())
                .number("persistentCount", all.stream().filter(one -> !one.ephemeral()).count())
                .flag("isProtected", InstanceFilter.ALL.of(view).isProtected());
    }

    /**
     * Returns a page of the instances in one cluster of a service. The response also has the
     * instance counts of the whole service.
     */
    private HttpResponse listInstances(Request request) {
        Page.Request wanted = request.get(PAGE);
        if (wanted.size() > PAGE_MAX) {
            throw FaultException.tooLarge("pageSize", wanted.size(), PAGE_MAX);
        }
        ServiceView view = catalog.get(request.caller(), request.get(SERVICE));
        InstanceCluster cluster = NamingJson.cluster(view, request.get(CLUSTER));
        Page<Instance> page = Page.of(instances(request, view, cluster), wanted);
        var contacts =
                histories
                        .contacts(request.caller(), view.name(), page.items())
                        .toCompletableFuture();
        // Start the health checks of all instances before waiting for any result, so that the
        // checks run in parallel.
        Map<Instance, CompletionStage<InstanceCheckService.Check>> checked = new HashMap<>();
        page.items().forEach(one -> checked.put(one, checks.check(view.name(), cluster, one)));
        var overrides =
                catalog.overrides(request.caller(), view.name()).toCompletableFuture().join();
        BiConsumer<JsonWriter, Instance> item =
                (json, one) -> {
                    InstanceJson.membersWithoutId(json, view.name(), one);
                    writeCheck(json, requireNonNull(checked.get(one)).toCompletableFuture().join());
                    // If an ephemeral instance has no recorded heartbeat, it was registered over a
                    // gRPC connection.
                    json.flag(
                            "ownedByConnection",
                            one.ephemeral() && !contacts.join().containsKey(one.address()));
                    Optional.ofNullable(contacts.join().get(one.address()))
                            .ifPresent(contact -> writeContact(json, contact));
                    Optional.ofNullable(overrides.get(one.address()))
                            .ifPresent(override -> writeOverride(json, override));
                };
        return Results.object(
                json ->
                        Results.pageMembers(
                                json.object("service", one -> writeService(one, view))
                                        .flag("hasEphemeral", has(view, cluster, true))
                                        .flag("hasPersistent", has(view, cluster, false)),
                                page,
                                item));
    }

    private static List<Instance> instances(
            Request request, ServiceView view, InstanceCluster cluster) {
        List<Instance> found =
                view.instances().stream()
                        .filter(one -> one.cluster().equals(cluster.name()))
                        .filter(one -> hasState(request, one))
                        .filter(one -> request.get(ADDRESS_FILTER).test(one.address()))
                        .toList();
        List<Instance> byAddress =
                sorted(sorted(found, Instance::port), one -> AddressOrder.key(one.ip()));
        List<Instance> sorted =
                switch (request.get(INSTANCE_ORDER)) {
                    case ADDRESS -> byAddress;
                    case WEIGHT -> sorted(byAddress, Instance::weight);
                    case ENABLED -> sorted(byAddress, Instance::enabled);
                };
        return request.get(DESCENDING) ? sorted.reversed() : sorted;
    }

    private static boolean has(ServiceView view, InstanceCluster cluster, boolean ephemeral) {
        return view.instances().stream()
                .anyMatch(
                        one ->
                                one.ephemeral() == ephemeral
                                        && one.cluster().equals(cluster.name()));
    }

    private static void writeContact(JsonWriter json, InstanceRecords.Contact contact) {
        json.object(
                contact.check().isPresent() ? "lastCheck" : "lastHeartbeat",
                members -> {
                    contact.atMillis().ifPresent(at -> members.number("time", at.longValue()));
                    contact.check().ifPresent(outcome -> EventJson.writeCheck(members, outcome));
                });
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
