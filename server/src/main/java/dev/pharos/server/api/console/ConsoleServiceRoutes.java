package dev.pharos.server.api.console;

import static dev.pharos.server.api.http.Route.blocking;
import static dev.pharos.server.api.http.Route.prompt;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.InstanceFilter;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.InstanceJson;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.MetadataParser;
import dev.pharos.server.api.json.NameExpression;
import dev.pharos.server.api.json.NamingJson;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.Results;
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
import java.util.function.Predicate;

/** {@code ops/service} and {@code ops/instance}: what clients get of services, and why. */
public final class ConsoleServiceRoutes {
    private static final String SERVICE = "serviceName*, groupName, namespaceId";
    private static final String INSTANCE = SERVICE + ", ip*, port*, clusterName";

    /** Limit of instances on a page, since each may be checked. */
    private static final int PAGE_MAX = 100;

    private static final Comparator<Instance> BY_ADDRESS =
            Comparator.comparing((Instance one) -> AddressOrder.key(one.ip()))
                    .thenComparingInt(Instance::port);

    private final ServiceCatalogService catalog;
    private final InstanceService instances;
    private final InstanceCheckService checks;

    public ConsoleServiceRoutes(
            ServiceCatalogService catalog, InstanceService instances, InstanceCheckService checks) {
        this.catalog = catalog;
        this.instances = instances;
        this.checks = checks;
    }

    /** Returns the routes. {@code base} ends in {@code /ops}. */
    List<Route> routes(String base) {
        return List.of(
                blocking("GET", base + "/service/list", this::list)
                        .taking("namespaceId, name, group, withInstances, pageNo, pageSize"),
                blocking("GET", base + "/service/troubled", this::troubled)
                        .taking("pageNo, pageSize"),
                blocking("GET", base + "/instance/list", this::instances)
                        .taking(SERVICE + ", clusterName, pageNo, pageSize"),
                prompt("PATCH", base + "/instance", this::adjust)
                        .taking(INSTANCE + ", enabled, weight, metadata"),
                prompt("DELETE", base + "/instance", this::removePersistent).taking(INSTANCE),
                prompt("DELETE", base + "/instance/override", this::reset).taking(INSTANCE));
    }

    private CompletionStage<HttpResponse> list(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        Predicate<String> names = new NameExpression("name", "(?iu)" + fields.text("name", ""));
        Predicate<String> groups = new NameExpression("group", "(?iu)" + fields.text("group", ""));
        boolean withInstances = fields.flag("withInstances", false);
        return page(
                fields,
                catalog.services(fields.caller(), fields.namespace()),
                view ->
                        names.test(view.name().name())
                                && groups.test(view.name().group())
                                && !(withInstances && view.instances().isEmpty()));
    }

    /** Returns the services that nobody can call, or that have a dead persistent instance. */
    private CompletionStage<HttpResponse> troubled(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        return page(
                fields,
                catalog.services(fields.caller()),
                view ->
                        !view.instances().isEmpty()
                                && (view.instances().stream()
                                                .noneMatch(ConsoleServiceRoutes::isCallable)
                                        || view.instances().stream()
                                                .anyMatch(
                                                        one ->
                                                                !one.ephemeral()
                                                                        && one.enabled()
                                                                        && !one.healthy())));
    }

    private static CompletionStage<HttpResponse> page(
            RequestFields fields,
            Collection<EncodedValue<ServiceView>> all,
            Predicate<ServiceView> filter) {
        List<ServiceView> found = all.stream().map(EncodedValue::value).filter(filter).toList();
        return completedStage(
                Results.page(Page.of(found, fields.page()), ConsoleServiceRoutes::writeService));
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
                        all.stream().filter(ConsoleServiceRoutes::isCallable).count())
                .number("disabledCount", all.stream().filter(one -> !one.enabled()).count())
                .number("unhealthyCount", all.stream().filter(one -> !one.healthy()).count())
                .flag("isProtected", InstanceFilter.ALL.of(view).isProtected());
    }

    /** Returns the instances of a cluster, and the counts of the whole service. Blocks. */
    private CompletionStage<HttpResponse> instances(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        Page.Request wanted = fields.page();
        if (wanted.size() > PAGE_MAX) {
            throw new FaultException(new Fault.TooLarge("pageSize", wanted.size(), PAGE_MAX));
        }
        ServiceView view = catalog.get(fields.caller(), fields.service());
        InstanceCluster cluster =
                NamingJson.cluster(view, fields.text("clusterName", Instance.DEFAULT_CLUSTER));
        Page<Instance> page =
                Page.of(
                        view.instances().stream()
                                .filter(one -> one.cluster().equals(cluster.name()))
                                .sorted(BY_ADDRESS)
                                .toList(),
                        wanted);
        CompletionStage<Map<Instance.Address, InstanceCheckService.Check>> checked =
                completedStage(new HashMap<>());
        for (Instance instance : page.items()) {
            checked =
                    checked.thenCombine(
                            checks.check(view.name(), cluster, instance),
                            (all, check) -> {
                                all.put(instance.address(), check);
                                return all;
                            });
        }
        return checked.thenCombine(
                catalog.overrides(fields.caller(), view.name()),
                (found, overrides) ->
                        Results.object(
                                json -> {
                                    json.object("service", members -> writeService(members, view));
                                    Results.pageMembers(
                                            json,
                                            page,
                                            (members, one) -> {
                                                InstanceJson.membersWithoutId(
                                                        members, view.name(), one);
                                                writeCheck(
                                                        members,
                                                        requireNonNull(found.get(one.address())));
                                                Optional.ofNullable(overrides.get(one.address()))
                                                        .ifPresent(
                                                                override ->
                                                                        writeOverride(
                                                                                members, override));
                                            });
                                }));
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

    /** Overrides the named properties alone; {@code metadata} replaces that of the override. */
    private CompletionStage<HttpResponse> adjust(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        var adjust =
                new PersistentCommand.AdjustOverride(
                        fields.service(),
                        fields.address(),
                        fields.text("enabled").map(_ -> fields.flag("enabled", true)),
                        fields.text("weight").map(_ -> fields.values().decimal("weight", 1)),
                        fields.text("metadata").map(MetadataParser::parse));
        return instances.adjust(fields.caller(), adjust).thenApply(_ -> Results.ok());
    }

    private CompletionStage<HttpResponse> removePersistent(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        Instance.Address address = fields.address();
        return instances
                .deregister(fields.caller(), fields.service(), address.ip(), address.port(), false)
                .thenApply(_ -> Results.ok());
    }

    private CompletionStage<HttpResponse> reset(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        return catalog.resetOverride(fields.caller(), fields.service(), fields.address())
                .thenApply(_ -> Results.ok());
    }
}
