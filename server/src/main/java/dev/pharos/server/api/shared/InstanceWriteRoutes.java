package dev.pharos.server.api.shared;

import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.NamingSetting;
import dev.pharos.core.naming.PersistentCommand.AdjustOverride;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.MetadataParser;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingSettingsService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** {@code ns/instance}: registers, changes and deregisters instances. */
public final class InstanceWriteRoutes {
    private static final String ADDRESS =
            "serviceName*, ip*, port*, groupName, namespaceId, clusterName";
    private static final String INSTANCE =
            ADDRESS + ", weight, healthy, enabled, ephemeral, metadata";
    private static final String BATCH =
            "serviceName*, metadata*, groupName, namespaceId, consistencyType, instances";

    private final InstanceService instances;
    private final NamingSettingsService settings;
    private final MetadataBatch batch;

    public InstanceWriteRoutes(
            InstanceService instances,
            ServiceCatalogService catalog,
            NamingSettingsService settings) {
        this.instances = instances;
        this.settings = settings;
        this.batch = new MetadataBatch(instances, catalog);
    }

    /** Returns the routes. {@code base} ends in {@code ns}. */
    public List<Route> routes(String base) {
        String metadata = base + "/instance/metadata/batch";
        return List.of(
                prompt("POST", base + "/instance", this::register).taking(INSTANCE),
                prompt("DELETE", base + "/instance", this::deregister)
                        .taking(ADDRESS + ", ephemeral"),
                update(base),
                prompt("PUT", metadata, call -> changed(batch.merge(call, target(call))))
                        .taking(BATCH),
                prompt("DELETE", metadata, call -> changed(batch.drop(call, target(call))))
                        .taking(BATCH));
    }

    /** Returns the route that changes an instance. */
    public Route update(String base) {
        return prompt("PUT", base + "/instance", this::update).taking(INSTANCE);
    }

    /** Returns the route that changes only what the request names. */
    public Route adjust(String path) {
        return prompt("PUT", path, this::adjust).taking(ADDRESS + ", weight, enabled, metadata");
    }

    /** Registers an instance. An ephemeral one needs heartbeats from now on. */
    public CompletionStage<HttpResponse> register(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ServiceName service = fields.service();
        Instance instance = instance(fields, service);
        Caller caller = fields.caller();
        return (instance.ephemeral()
                        ? instances.register(caller, service, instance)
                        : instances.registerPersistent(caller, service, instance))
                .thenApply(_ -> Results.ok());
    }

    /** Deregisters an instance; an unknown one is no error. */
    public CompletionStage<HttpResponse> deregister(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        Instance.Address address = fields.address();
        return instances
                .deregister(
                        fields.caller(),
                        fields.service(),
                        address.ip(),
                        address.port(),
                        isEphemeral(fields))
                .thenApply(_ -> Results.ok());
    }

    private CompletionStage<HttpResponse> update(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ServiceName service = fields.service();
        return instances
                .override(fields.caller(), service, instance(fields, service), true)
                .thenApply(_ -> Results.ok());
    }

    private CompletionStage<HttpResponse> adjust(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        AdjustOverride change =
                new AdjustOverride(
                        fields.service(),
                        fields.address(),
                        fields.text("enabled").map(_ -> fields.flag("enabled", true)),
                        fields.text("weight").map(_ -> fields.values().decimal("weight", 1)),
                        fields.text("metadata").map(MetadataParser::parse));
        return instances.adjust(fields.caller(), change).thenApply(_ -> Results.ok());
    }

    private Instance instance(RequestFields fields, ServiceName service) {
        Instance.Address address = fields.address();
        return new Instance(
                address.ip(),
                address.port(),
                address.cluster(),
                fields.values().decimal("weight", 1),
                fields.flag("healthy", true),
                fields.flag("enabled", true),
                isEphemeral(fields),
                MetadataParser.parse(fields.text("metadata")),
                Instance.defaultId(address.ip(), address.port(), address.cluster(), service));
    }

    private boolean isEphemeral(RequestFields fields) {
        return fields.flag("ephemeral", settings.current().isOn(NamingSetting.EPHEMERAL));
    }

    private static MetadataBatch.Target target(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        return new MetadataBatch.Target(fields.caller(), fields.service());
    }

    private static CompletionStage<HttpResponse> changed(CompletionStage<List<String>> updated) {
        return updated.thenApply(all -> Results.object(json -> json.texts("updated", all)));
    }
}
