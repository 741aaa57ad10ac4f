package dev.pharos.server.api.naming;

import static dev.pharos.server.api.endpoint.Access.APPLICATION;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.naming.NamingParams.SERVICE;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.model.IpAddresses;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Changes the metadata of several instances at once. */
public record MetadataEndpoints(InstanceService instances, ServiceCatalogService catalog)
        implements Endpoints {
    private static final String[] PATHS = {
        "/v1/ns/instance/metadata/batch",
        "/v2/ns/instance/metadata/batch",
        "/v3/admin/ns/instance/metadata/batch"
    };
    private static final Param<NavigableMap<String, String>> CHANGED =
            NamingParams.metadata().required();
    private static final Param<Optional<Boolean>> PERSISTENT =
            text("consistencyType")
                    .known("ephemeral", "persist")
                    .about("the default is both kinds of instances")
                    .as("persist"::equals)
                    .optional();
    private static final Param<Set<Instance.Address>> NAMED =
            text("instances")
                    .about("a JSON array of {ip, port, clusterName}; the default is all instances")
                    .as(MetadataEndpoints::addresses)
                    .or(Set.of());

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                put(APPLICATION, "Adds metadata to instances of a service")
                        .at(PATHS)
                        .takes(SERVICE, CHANGED, PERSISTENT, NAMED)
                        .async(this::merge),
                delete(APPLICATION, "Removes metadata keys from instances of a service")
                        .at(PATHS)
                        .takes(SERVICE, CHANGED, PERSISTENT, NAMED)
                        .async(this::drop));
    }

    private CompletionStage<HttpResponse> merge(Request r) {
        return change(
                r, at -> catalog.mergeMetadata(r.caller(), r.get(SERVICE), at, r.get(CHANGED)));
    }

    private CompletionStage<HttpResponse> drop(Request request) {
        List<String> keys = List.copyOf(request.get(CHANGED).keySet());
        return change(
                request,
                at -> catalog.dropMetadata(request.caller(), request.get(SERVICE), at, keys));
    }

    private CompletionStage<HttpResponse> change(
            Request request, Function<List<Instance.Address>, CompletionStage<Void>> change) {
        Set<Instance.Address> named = request.get(NAMED);
        List<Instance> chosen =
                instances.view(request.caller(), request.get(SERVICE)).value().instances().stream()
                        .filter(
                                one ->
                                        request.get(PERSISTENT)
                                                .map(persistent -> persistent != one.ephemeral())
                                                .orElse(true))
                        .filter(one -> named.isEmpty() || named.contains(canonical(one.address())))
                        .toList();
        List<String> updated = chosen.stream().map(MetadataEndpoints::shown).toList();
        CompletionStage<Void> done =
                chosen.isEmpty()
                        ? completedStage(null)
                        : change.apply(chosen.stream().map(Instance::address).toList());
        return done.thenApply(
                _ -> Responses.object(request, json -> json.texts("updated", updated)));
    }

    private static Set<Instance.Address> addresses(String json) {
        Set<Instance.Address> addresses = new TreeSet<>();
        for (JsonObject one : Json.listParameter("instances", json)) {
            String cluster = one.text("clusterName", Instance.DEFAULT_CLUSTER);
            addresses.add(
                    canonical(
                            new Instance.Address(
                                    one.text("ip", ""), one.integer("port", 0), cluster)));
        }
        return addresses;
    }

    private static String shown(Instance one) {
        String kind = one.ephemeral() ? "ephemeral" : "persist";
        return one.ip() + ":" + one.port() + ":unknown:" + one.cluster() + ":" + kind;
    }

    private static Instance.Address canonical(Instance.Address at) {
        return new Instance.Address(IpAddresses.canonical(at.ip()), at.port(), at.cluster());
    }
}
