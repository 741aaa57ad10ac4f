package dev.pharos.server.api.shared;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.MetadataParser;
import dev.pharos.server.api.json.TrimmedParameters;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Changes the metadata of several instances at once, the same in all API generations. */
public final class MetadataBatch {
    private final InstanceService instances;
    private final ServiceCatalogService catalog;

    /** The caller, and the service whose instances it changes. */
    public record Target(Caller caller, ServiceName service) {}

    public MetadataBatch(InstanceService instances, ServiceCatalogService catalog) {
        this.instances = instances;
        this.catalog = catalog;
    }

    /** Adds the metadata that a request names; returns the changed instances. */
    public CompletionStage<List<String>> merge(HttpCall call, Target target) {
        NavigableMap<String, String> metadata = metadata(call);
        return change(
                call,
                target,
                chosen ->
                        catalog.mergeMetadata(target.caller(), target.service(), chosen, metadata));
    }

    /** Removes the metadata that a request names; returns the changed instances. */
    public CompletionStage<List<String>> drop(HttpCall call, Target target) {
        List<String> keys = List.copyOf(metadata(call).keySet());
        return change(
                call,
                target,
                chosen -> catalog.dropMetadata(target.caller(), target.service(), chosen, keys));
    }

    private CompletionStage<List<String>> change(
            HttpCall call,
            Target target,
            Function<List<Instance.Address>, CompletionStage<Void>> change) {
        List<Instance> chosen = chosen(call, target);
        List<Instance.Address> addresses = chosen.stream().map(Instance::address).toList();
        CompletionStage<Void> done =
                addresses.isEmpty() ? completedStage(null) : change.apply(addresses);
        return done.thenApply(_ -> chosen.stream().map(MetadataBatch::shown).toList());
    }

    private List<Instance> chosen(HttpCall call, Target target) {
        TrimmedParameters parameters = new TrimmedParameters(call::parameter);
        boolean persistent =
                parameters.text("consistencyType").filter("persist"::equals).isPresent();
        Optional<Set<Instance.Address>> named =
                parameters
                        .text("instances")
                        .map(text -> addresses(Json.listParameter("instances", text)))
                        .filter(addresses -> !addresses.isEmpty());
        return instances.view(target.caller(), target.service()).value().instances().stream()
                .filter(one -> one.ephemeral() != persistent)
                .filter(one -> named.isEmpty() || named.get().contains(one.address()))
                .toList();
    }

    private static Set<Instance.Address> addresses(List<JsonObject> instances) {
        Set<Instance.Address> addresses = new TreeSet<>();
        for (JsonObject one : instances) {
            String cluster = one.text("clusterName", Instance.DEFAULT_CLUSTER);
            addresses.add(
                    new Instance.Address(one.text("ip", ""), one.integer("port", 0), cluster));
        }
        return addresses;
    }

    private static NavigableMap<String, String> metadata(HttpCall call) {
        return MetadataParser.parse(new TrimmedParameters(call::parameter).required("metadata"));
    }

    private static String shown(Instance instance) {
        return instance.ip()
                + ":"
                + instance.port()
                + ":unknown:"
                + instance.cluster()
                + (instance.ephemeral() ? ":ephemeral" : ":persist");
    }
}
