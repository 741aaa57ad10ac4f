package dev.pharos.server.api.naming;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.naming.NamingParams.ADDRESS_FILTER;
import static dev.pharos.server.api.naming.NamingParams.SEARCHED_ADDRESS;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.naming.GroupedNames;
import dev.pharos.server.api.json.naming.InstanceJson;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.effect.EffectService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.service.naming.ServiceHistoryService;
import dev.pharos.server.service.naming.ServiceHistoryService.Gone;
import dev.pharos.server.service.naming.ServiceHistoryService.GoneInstances;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.login.LoginReport;
import dev.pharos.server.spi.naming.AddressFilter;
import dev.pharos.server.spi.naming.InstanceEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Lists the events of a service, and searches for instances by address. Operators use these
 * endpoints to find an instance, or to learn why it was removed.
 *
 * @param suspects finds the clients at some addresses that have disconnected soon after a change
 * @param refusals finds the clients whose requests for a service were refused
 */
public record ServiceHistoryEndpoints(
        ServiceHistoryService histories,
        ServiceCatalogService catalog,
        BiFunction<Caller, List<String>, EffectService.Suspects> suspects,
        BiFunction<Caller, ServiceName, List<LoginReport.Entry>> refusals)
        implements Endpoints {
    /**
     * The service whose events are listed. The form {@code group@@name} is accepted too, because
     * users copy it from logs.
     */
    static final Param<ServiceName> SERVICE =
            Param.of(
                    NAMESPACE,
                    text("groupName").or(ServiceName.DEFAULT_GROUP),
                    text("serviceName").about("a name, or groupName@@serviceName").required(),
                    GroupedNames::service);

    private static final Param<Optional<InstanceEvent.Kind>> KIND =
            text("event")
                    .about("lists only events of this kind")
                    .oneOf(InstanceEvent.Kind.class)
                    .optional();
    private static final Param<Boolean> OLDEST_FIRST = text("oldestFirst").flag().or(false);

    /** The maximum number of removed instances in a search result. */
    private static final int GONE_MAX = 100;

    /** The events that a bad configuration can cause. */
    private static final Set<InstanceEvent.Kind> FAILURES =
            Set.of(
                    InstanceEvent.Kind.REMOVED,
                    InstanceEvent.Kind.UNHEALTHY,
                    InstanceEvent.Kind.UNCONFIRMED);

    private record Found(ServiceName service, Instance instance) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                                USER,
                                "Lists the events of a service's instances, with the reason for"
                                        + " each event")
                        .at("/v3/admin/ns/service/history", "/v3/console/ns/service/history")
                        .takes(SERVICE, ADDRESS_FILTER, KIND, OLDEST_FIRST, PAGE)
                        .blocking(this::history),
                get(
                                USER,
                                "Finds the instances that have a given address, in all namespaces."
                                        + " Includes removed instances")
                        .at("/v3/admin/ns/instance/search", "/v3/console/ns/instance/search")
                        .takes(SEARCHED_ADDRESS, PAGE)
                        .blocking(this::search));
    }

    private HttpResponse history(Request request) {
        ServiceName service = request.get(SERVICE);
        var history = histories.history(request.caller(), service).toCompletableFuture().join();
        AddressFilter filter = request.get(ADDRESS_FILTER);
        Optional<InstanceEvent.Kind> kind = request.get(KIND);
        List<ServiceHistoryService.Entry> found =
                history.entries().stream()
                        .filter(one -> filter.test(one.event().address()))
                        .filter(one -> kind.isEmpty() || kind.get() == one.event().kind())
                        .toList();
        var page = Page.of(request.get(OLDEST_FIRST) ? found : found.reversed(), request.get(PAGE));
        List<String> ips =
                page.items().stream()
                        .map(ServiceHistoryService.Entry::event)
                        .filter(event -> FAILURES.contains(event.kind()))
                        .map(event -> event.address().ip())
                        .distinct()
                        .toList();
        EffectService.Suspects changes = suspects.apply(request.caller(), ips);
        List<LoginReport.Entry> refused = refusals.apply(request.caller(), service);
        return Results.object(
                json ->
                        Results.pageMembers(
                                json.texts("silentNodes", history.silentNodes())
                                        .texts("nodesWithoutChanges", changes.silentNodes())
                                        .message("refusedClients", refused),
                                page,
                                (item, entry) -> writeEvent(item, entry, changes)));
    }

    /** Writes an event, with the change that a client at its address received shortly before. */
    private void writeEvent(
            JsonWriter json, ServiceHistoryService.Entry entry, EffectService.Suspects changes) {
        new EventJson(histories::nameOf).write(json, entry);
        InstanceEvent event = entry.event();
        changes.before(event.address().ip(), event.atMillis())
                .filter(_ -> FAILURES.contains(event.kind()))
                .ifPresent(
                        one ->
                                json.object(
                                        "change",
                                        change ->
                                                change.text(
                                                                "namespaceId",
                                                                one.key().namespace().id())
                                                        .text("groupName", one.key().group())
                                                        .text("dataId", one.key().dataId())
                                                        .number(
                                                                "receivedAt",
                                                                one.departure().receivedAt())
                                                        .number(
                                                                "afterMillis",
                                                                one.departure().afterMillis())));
    }

    private HttpResponse search(Request request) {
        AddressFilter filter = request.get(SEARCHED_ADDRESS);
        List<Found> found = new ArrayList<>();
        Set<Map.Entry<ServiceName, Instance.Address>> present = new HashSet<>();
        for (EncodedValue<ServiceView> view : catalog.services(request.caller())) {
            for (Instance instance : view.value().instances()) {
                if (filter.test(instance.address())) {
                    found.add(new Found(view.value().name(), instance));
                    present.add(Map.entry(view.value().name(), instance.address()));
                }
            }
        }
        GoneInstances removed =
                histories.gone(request.caller(), filter).toCompletableFuture().join();
        // Do not list an instance as removed if it is registered now. Another node may not know yet
        // that the instance has registered again.
        List<Gone> gone =
                removed.all().stream().filter(one -> !present.contains(key(one))).toList();
        Page<Found> page = Page.of(found, request.get(PAGE));
        boolean isTruncated = removed.isTruncated() || gone.size() > GONE_MAX;
        return Results.object(
                json -> {
                    Results.pageMembers(json, page, ServiceHistoryEndpoints::write);
                    json.objects("gone", gone.stream().limit(GONE_MAX).toList(), this::writeGone)
                            .flag("goneTruncated", isTruncated)
                            .texts("silentNodes", removed.silentNodes());
                });
    }

    private static Map.Entry<ServiceName, Instance.Address> key(Gone gone) {
        return Map.entry(gone.service(), gone.removal().event().address());
    }

    private void writeGone(JsonWriter json, Gone gone) {
        new EventJson(histories::nameOf).write(writeName(json, gone.service()), gone.removal());
    }

    private static JsonWriter writeName(JsonWriter json, ServiceName service) {
        return json.text("namespaceId", service.namespace().id())
                .text("groupName", service.group())
                .text("serviceName", service.name());
    }

    private static void write(JsonWriter json, Found found) {
        Instance instance = found.instance();
        InstanceJson.state(writeName(json, found.service()), instance);
        Optional.ofNullable(instance.metadata().get(CopyMark.ORIGIN_KEY))
                .filter(origin -> !origin.isBlank())
                .ifPresent(origin -> json.text("copyFrom", origin));
    }
}
