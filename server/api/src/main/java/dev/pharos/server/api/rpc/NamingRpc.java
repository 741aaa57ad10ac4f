package dev.pharos.server.api.rpc;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.naming.InstanceJson;
import dev.pharos.server.api.json.naming.ServiceJson;
import dev.pharos.server.api.rpc.RpcCall.Answerer;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.service.naming.SubscriptionService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.ServiceList;
import dev.pharos.server.spi.client.SharedTail;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/** Handles the gRPC requests for services and instances, as Nacos 2.5.1 and 3.0.3 do. */
record NamingRpc(
        InstanceService instanceService,
        ServiceCatalogService catalog,
        SubscriptionService subscriptions,
        Redirects redirects,
        Executor encoder) {
    private static final String REGISTER = "registerInstance";
    private static final String DEREGISTER = "deregisterInstance";
    private static final String REGISTER_ALL = "batchRegisterInstance";

    private static final byte[] REGISTERED = done(REGISTER);
    private static final byte[] DEREGISTERED = done(DEREGISTER);
    private static final byte[] REGISTERED_ALL = done(REGISTER_ALL);

    /** Returns the handlers by request type. */
    Map<String, Answerer> table() {
        return Map.of(
                "InstanceRequest",
                this::instance,
                "PersistentInstanceRequest",
                this::persistent,
                "BatchInstanceRequest",
                this::batch,
                "ServiceQueryRequest",
                redirects.over(this::query),
                "ServiceListRequest",
                redirects.over(this::list),
                "SubscribeServiceRequest",
                redirects.over(this::subscribe));
    }

    /**
     * Registers or deregisters an ephemeral instance. A registration replaces all instances that
     * the same connection has registered for the service.
     */
    private CompletionStage<Payload> instance(RpcCall call) {
        ConnectedClient client = call.client();
        ServiceName service = call.service();
        if (call.registers(REGISTER, DEREGISTER)) {
            List<Instance> instances = List.of(InstanceJson.read(service, described(call), true));
            client.setHasInstances();
            var done = instanceService.register(call.writer(), service, client.id(), instances);
            return RpcResponses.after(done, call, REGISTERED);
        }
        List<Instance.Address> at =
                call.json().object("instance").stream()
                        .map(json -> InstanceJson.read(service, json, true).address())
                        .toList();
        var done = instanceService.deregister(call.caller(), service, client.id(), at);
        return RpcResponses.after(done, call, DEREGISTERED);
    }

    private CompletionStage<Payload> persistent(RpcCall call) {
        Caller caller = call.writer();
        ServiceName service = call.service();
        Instance instance = InstanceJson.read(service, described(call), false);
        if (call.registers(REGISTER, DEREGISTER)) {
            var done = instanceService.registerPersistent(caller, service, instance);
            return RpcResponses.after(done, call, REGISTERED);
        }
        var done =
                instanceService.deregister(caller, service, instance.ip(), instance.port(), false);
        return RpcResponses.after(done, call, DEREGISTERED);
    }

    private CompletionStage<Payload> batch(RpcCall call) {
        String type = call.json().text("type", "");
        if (!type.equals(REGISTER_ALL)) {
            throw FaultException.invalid("type", type, Phrase.of(REGISTER_ALL));
        }
        ServiceName service = call.service();
        List<Instance> instances =
                call.json().objects("instances").stream()
                        .map(json -> InstanceJson.read(service, json, true))
                        .toList();
        call.client().setHasInstances();
        var done = instanceService.register(call.writer(), service, call.client().id(), instances);
        return RpcResponses.after(done, call, REGISTERED_ALL);
    }

    private CompletionStage<Payload> query(RpcCall call) {
        String clusters = call.json().text("cluster", "");
        boolean healthyOnly = call.json().flag("healthyOnly", false);
        ServiceName service = call.service();
        ServiceList list = instanceService.query(call.caller(), service, clusters);
        return response(
                call, service, list, view -> ServiceJson.grpcEnd(view, clusters, healthyOnly));
    }

    private CompletionStage<Payload> list(RpcCall call) {
        String group = call.text("groupName").orElse(ServiceName.DEFAULT_GROUP);
        Namespace namespace = Namespace.ofServices(call.json().text("namespace", ""));
        List<String> names = catalog.names(call.caller(), namespace, group);
        long size = Math.max(0, call.json().number("pageSize", 0));
        long number = Math.max(1, call.json().number("pageNo", 1));
        List<String> page = Page.of(names, new Page.Request(number, size)).items();
        return RpcResponses.now(
                call, json -> json.number("count", names.size()).texts("serviceNames", page));
    }

    private CompletionStage<Payload> subscribe(RpcCall call) {
        ServiceName service = call.service();
        String clusters = call.json().text("clusters", "");
        ServiceList list;
        if (call.json().flag("subscribe", false)) {
            instanceService.query(call.caller(), service, clusters);
            list = begin(call, service, clusters);
            call.client().subscriptions().began(service, clusters, list);
        } else {
            subscriptions.unsubscribe(service, clusters, call.client());
            call.client().subscriptions().remove(service, clusters);
            list = instanceService.query(call.caller(), service, clusters);
        }
        return response(call, service, list, view -> ServiceJson.grpcEnd(view, clusters, false));
    }

    /**
     * Answers with the instance list of a service. A large response may wait for memory, and is
     * then built from the newest list.
     *
     * @param encode returns the cached JSON of the instances that the client has asked for
     */
    private CompletionStage<Payload> response(
            RpcCall call,
            ServiceName service,
            ServiceList list,
            Function<EncodedValue<ServiceView>, SharedTail> encode) {
        call.client().subscriptions().answered(list);
        boolean hasMany = RpcResponses.hasMany(list.view());
        if (!hasMany && encode.apply(list.view()).bytes().length <= Payload.SMALL_BYTES) {
            return completedStage(RpcResponses.service(call, list, encode.apply(list.view())));
        }
        RpcCall bare = call.withoutBody();
        Supplier<Payload> newest =
                () -> {
                    ServiceList now =
                            bare.client().subscriptions().answered(instanceService.list(service));
                    return RpcResponses.service(bare, now, encode.apply(now.view()));
                };
        return CompletableFuture.supplyAsync(
                () ->
                        RpcResponses.later(
                                bare, bare.client().prepare(encode.apply(list.view())), newest),
                hasMany ? encoder : Runnable::run);
    }

    private ServiceList begin(RpcCall call, ServiceName service, String clusters) {
        ConnectedClient client = call.client();
        if (!client.subscriptions().add(service, clusters)) {
            return instanceService.list(service);
        }
        try {
            return subscriptions.subscribe(call.caller(), service, clusters, client);
        } catch (FaultException refused) {
            client.subscriptions().remove(service, clusters);
            throw refused;
        }
    }

    private static byte[] done(String type) {
        return RpcResponses.success(json -> json.text("type", type));
    }

    private static JsonObject described(RpcCall call) {
        return call.json()
                .object("instance")
                .orElseThrow(() -> FaultException.invalid("instance", "", new Phrase("an object")));
    }
}
