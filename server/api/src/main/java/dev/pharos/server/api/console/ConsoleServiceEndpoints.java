package dev.pharos.server.api.console;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.endpoint.VersionDigests.EXPECTED;
import static dev.pharos.server.api.naming.NamingParams.ADDRESS;
import static dev.pharos.server.api.naming.NamingParams.ADDRESS_FILTER;
import static dev.pharos.server.api.naming.NamingParams.CLUSTER;
import static dev.pharos.server.api.naming.NamingParams.SERVICE;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.InstanceFilter;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoint.Form;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.ErrorRule;
import dev.pharos.server.api.json.naming.NameExpression;
import dev.pharos.server.api.naming.NamingParams;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.naming.InstanceCheckService;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.service.naming.ServiceHistoryService;
import dev.pharos.server.service.naming.UnconfirmedService;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.EncodedValue;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Serves services and instances to the web console. The responses show which instances clients can
 * call, and why other instances cannot be called.
 *
 * @param unreachableLinks returns the names of the links that cannot confirm their copies
 */
public record ConsoleServiceEndpoints(
        ServiceCatalogService catalog,
        InstanceService instances,
        InstanceCheckService checks,
        ServiceHistoryService histories,
        UnconfirmedService unconfirmed,
        Supplier<Set<String>> unreachableLinks)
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

    private static final Param<Boolean> UNUSABLE_ONLY =
            text("withoutUsable")
                    .about("lists only services that have no usable instance")
                    .flag()
                    .or(false);
    private static final Param<Optional<InstanceState>> STATE =
            text("state")
                    .about(
                            "filters by instance state. A list of services then shows only services"
                                    + " that have an instance in this state")
                    .oneOf(InstanceState.class)
                    .optional();
    private static final Param<Optional<ServiceOrder>> SERVICE_ORDER =
            text("sort")
                    .about("the default order is by group and then by name")
                    .oneOf(ServiceOrder.class)
                    .optional();
    private static final Param<Optional<InstanceOrder>> INSTANCE_ORDER =
            text("sort")
                    .about("the default order is by address")
                    .oneOf(InstanceOrder.class)
                    .optional();
    private static final Param<Double> WEIGHT = text("weight").decimal().or(1.0);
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

    /**
     * A service with the numbers of its instances.
     *
     * @param callableCount the number of instances that are healthy and enabled, and that have a
     *     weight
     * @param unconfirmedCount the number of instances that are listed as healthy although the
     *     contact with their clients, or with the other side of their link, is lost
     * @param isProtected whether the protect threshold is reached, so that clients also get
     *     unhealthy instances
     */
    public record ServiceSummary(
            @JsonUnwrapped ServiceName name,
            long clusterCount,
            long instanceCount,
            long callableCount,
            long disabledCount,
            long unhealthyCount,
            long unconfirmedCount,
            long persistentCount,
            boolean isProtected) {
        static ServiceSummary of(
                ServiceView view,
                Map<ServiceName, Long> unconfirmed,
                Predicate<Instance> isStaleCopy) {
            List<Instance> all = view.instances();
            return new ServiceSummary(
                    view.name(),
                    all.stream().map(Instance::cluster).distinct().count(),
                    all.size(),
                    view.callableCount(),
                    all.stream().filter(one -> !one.enabled()).count(),
                    all.stream().filter(one -> !one.healthy()).count(),
                    unconfirmed.getOrDefault(view.name(), 0L)
                            + all.stream().filter(isStaleCopy).count(),
                    all.stream().filter(one -> !one.ephemeral()).count(),
                    InstanceFilter.ALL.of(view).isProtected());
        }
    }

    /**
     * A page of the instances in one cluster of a service.
     *
     * @param hasEphemeral whether the cluster has ephemeral instances, whatever the filter selects
     * @param hasPersistent whether the cluster has persistent instances, whatever the filter
     *     selects
     */
    public record InstancePage(
            ServiceSummary service,
            boolean hasEphemeral,
            boolean hasPersistent,
            @JsonUnwrapped Page<InstanceStatus> page) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(USER, "Searches for services, and shows their instance counts")
                        .at("/v3/console/ops/service/list")
                        .takes(
                                NAME,
                                GROUP,
                                USED_ONLY,
                                UNUSABLE_ONLY,
                                STATE,
                                SERVICE_ORDER,
                                DESCENDING,
                                NAMESPACE,
                                PAGE)
                        .answersPage(ServiceSummary.class, this::list),
                get(
                                USER,
                                "Lists the services that have no usable instance, or that have an"
                                        + " unhealthy persistent instance. Empty services are not"
                                        + " listed")
                        .at("/v3/console/ops/service/troubled")
                        .takes(PAGE)
                        .answersPage(ServiceSummary.class, this::listTroubled),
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
                        .answers(InstancePage.class, this::listInstances),
                post(USER, "Registers a persistent instance")
                        .at("/v3/console/ops/instance")
                        .takes(ADDRESS, SERVICE, WEIGHT, NamingParams.METADATA, EXPECTED)
                        .returns(Form.ONE, Results.Ok.class)
                        .async(Responses.okAfter(this::addPersistent)),
                delete(USER, "Deregisters a persistent instance")
                        .at("/v3/console/ops/instance")
                        .errors(ErrorRule.MISSING_SERVICE_AS_INSTANCE_ERROR)
                        .takes(ADDRESS, SERVICE, EXPECTED)
                        .returns(Form.ONE, Results.Ok.class)
                        .async(Responses.okAfter(this::removePersistent)),
                delete(
                                USER,
                                "Removes the weight, enabled state and metadata that operators have"
                                        + " set for an instance")
                        .at("/v3/console/ops/instance/override")
                        .takes(SERVICE, ADDRESS, EXPECTED)
                        .returns(Form.ONE, Results.Ok.class)
                        .async(Responses.okAfter(this::resetOverride)));
    }

    private Page<ServiceSummary> listTroubled(Request request) {
        Stream<ServiceView> all =
                catalog.services(request.caller()).stream().map(EncodedValue::value);
        return page(request, all.filter(ConsoleServiceEndpoints::isTroubled).toList());
    }

    private static Param<NameExpression> ignoringCase(String name) {
        return text(name)
                .about("a regular expression")
                .or("")
                .map(text -> new NameExpression(name, "(?iu)" + text));
    }

    private Page<ServiceSummary> list(Request request) {
        boolean needsInstance = request.get(USED_ONLY) || request.get(STATE).isPresent();
        List<ServiceView> found =
                catalog.services(request.caller(), request.get(NAMESPACE)).stream()
                        .map(EncodedValue::value)
                        .filter(view -> request.get(NAME).test(view.name().name()))
                        .filter(view -> request.get(GROUP).test(view.name().group()))
                        .filter(view -> !request.get(UNUSABLE_ONLY) || view.callableCount() == 0)
                        .filter(view -> !needsInstance || hasInstance(request, view))
                        .toList();
        List<ServiceView> sorted =
                switch (request.get(SERVICE_ORDER).orElse(ServiceOrder.GROUP)) {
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

    private static boolean hasInstance(Request request, ServiceView view) {
        return view.instances().stream().anyMatch(one -> hasState(request, one));
    }

    private static boolean isTroubled(ServiceView view) {
        List<Instance> all = view.instances();
        return (!all.isEmpty() && all.stream().noneMatch(Instance::isCallable))
                || all.stream()
                        .anyMatch(one -> !one.ephemeral() && one.enabled() && !one.healthy());
    }

    private Page<ServiceSummary> page(Request request, List<ServiceView> found) {
        Page<ServiceView> page = Page.of(found, request.get(PAGE));
        Map<ServiceName, Long> counts = unconfirmed.counts(page.items());
        Predicate<Instance> isStaleCopy = staleCopies();
        return page.map(view -> ServiceSummary.of(view, counts, isStaleCopy));
    }

    private Predicate<Instance> staleCopies() {
        Set<String> links = unreachableLinks.get();
        return one ->
                one.healthy()
                        && CopyMark.isOfLink(one)
                        && links.contains(one.metadata().getOrDefault(CopyMark.ORIGIN_KEY, ""));
    }

    private InstancePage listInstances(Request request) {
        Page.Request wanted = request.get(PAGE);
        FaultException.requireAtMost("pageSize", wanted.size(), PAGE_MAX);
        ServiceView view = catalog.get(request.caller(), request.get(SERVICE));
        InstanceCluster cluster = view.cluster(request.get(CLUSTER));
        List<Instance> all =
                view.instances().stream()
                        .filter(one -> one.cluster().equals(cluster.name()))
                        .toList();
        Page<Instance> page = Page.of(select(request, all), wanted);
        Predicate<Instance> isStaleCopy = staleCopies();
        var asked = histories.contacts(request.caller(), view.name(), page.items());

        // Start the health checks of all instances before waiting for any result, so that the
        // checks run in parallel.
        var checked = page.map(one -> Map.entry(one, checks.check(view.name(), cluster, one)));
        var edited =
                StageFailures.await(catalog.edited(request.caller(), view.name(), page.items()))
                        .stream()
                        .collect(
                                Collectors.toMap(
                                        one -> one.instance().address(),
                                        one -> one,
                                        (one, _) -> one));
        var contacts = StageFailures.await(asked);
        return new InstancePage(
                ServiceSummary.of(view, unconfirmed.counts(List.of(view)), isStaleCopy),
                all.stream().anyMatch(Instance::ephemeral),
                !all.stream().allMatch(Instance::ephemeral),
                checked.map(
                        one ->
                                InstanceStatus.of(
                                        view.name(),
                                        Objects.requireNonNull(edited.get(one.getKey().address())),
                                        StageFailures.await(one.getValue()),
                                        Optional.ofNullable(contacts.get(one.getKey().address())),
                                        isStaleCopy.test(one.getKey()))));
    }

    private static List<Instance> select(Request request, List<Instance> all) {
        List<Instance> found =
                all.stream()
                        .filter(one -> hasState(request, one))
                        .filter(one -> request.get(ADDRESS_FILTER).test(one.address()))
                        .toList();
        List<Instance> byAddress =
                sorted(sorted(found, Instance::port), one -> AddressOrder.key(one.ip()));
        List<Instance> sorted =
                switch (request.get(INSTANCE_ORDER).orElse(InstanceOrder.ADDRESS)) {
                    case ADDRESS -> byAddress;
                    case WEIGHT -> sorted(byAddress, Instance::weight);
                    case ENABLED -> sorted(byAddress, Instance::enabled);
                };
        return request.get(DESCENDING) ? sorted.reversed() : sorted;
    }

    private CompletionStage<?> addPersistent(Request request) {
        Instance instance =
                Instance.at(request.get(SERVICE), request.get(ADDRESS))
                        .withEphemeral(false)
                        .withWeight(request.get(WEIGHT))
                        .withMetadata(request.get(NamingParams.METADATA));
        return instances.register(request.caller(), request.get(SERVICE), instance);
    }

    private CompletionStage<?> removePersistent(Request request) {
        Instance.Address at = request.get(ADDRESS);
        return instances.deregister(
                request.caller(), request.get(SERVICE), at.ip(), at.port(), false);
    }

    private CompletionStage<?> resetOverride(Request request) {
        return catalog.resetOverride(request.caller(), request.get(SERVICE), request.get(ADDRESS));
    }
}
