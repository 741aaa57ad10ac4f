package dev.pharos.server.remote.link;

import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.api.grpc.GrpcClient;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.naming.InstanceJson;
import dev.pharos.server.service.link.side.OtherSide;
import dev.pharos.server.service.link.side.Pace;
import dev.pharos.server.service.link.side.RefusedException;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.RepeatingTimer;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One gRPC connection to the other side, which subscribes to services and registers batches of
 * copies. Thread-safe. Its methods block.
 */
final class NamingConnection implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration SETUP_POLL = Duration.ofMillis(20);
    private static final int SETUP_POLLS_MAX = 150;
    private static final int NOT_REGISTERED = 301;
    private static final int DENIED = 403;

    /**
     * The error codes that say that the server cannot work now, and not that it refuses the
     * request.
     */
    private static final Set<Integer> UNAVAILABLE = Set.of(300, NOT_REGISTERED, 503);

    private final GrpcClient client;
    private final RemoteHttp login;
    private final Product product;
    private final OtherSide.Listener listener;
    private final RepeatingTimer timer = new RepeatingTimer();

    /**
     * The namespace of all services of this connection. A push of Nacos does not name the
     * namespace, so a connection serves only one namespace.
     */
    private final Namespace namespace;

    private volatile String id = "";

    NamingConnection(
            GrpcClient client,
            RemoteCatalog catalog,
            Namespace namespace,
            OtherSide.Listener listener) {
        this.client = client;
        this.login = catalog.http();
        this.product = catalog.product();
        this.namespace = namespace;
        this.listener = listener;
    }

    /** Sets up the connection, and returns it. Closes the connection if that fails. */
    NamingConnection open(NodeRuntime runtime) throws IOException {
        try {
            setUp(runtime);
            return this;
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private void setUp(NodeRuntime runtime) throws IOException {
        id = check("ServerCheckRequest", TIMEOUT).scalar("connectionId").orElse("");
        Map<String, String> labels =
                Map.of("source", "sdk", "module", "naming", "AppName", RemoteHttp.AGENT);
        Consumer<JsonWriter> fields =
                json ->
                        json.text("clientVersion", RemoteHttp.AGENT)
                                .text("tenant", namespace.id())
                                .texts("labels", labels);
        Phrase ended = new Phrase("the gRPC connection has ended ({reason})");
        client.openStream(
                payload("ConnectionSetupRequest", "", fields),
                this::receive,
                reason -> fail(ended.with("reason", RemoteHttp.brief(reason))));
        // Older servers do not confirm the setup. They refuse all requests until it is complete.
        for (int polls = 0; errorCode(check("HealthCheckRequest", TIMEOUT)) != 0; polls++) {
            if (polls == SETUP_POLLS_MAX) {
                throw new PhrasedException(new Phrase("the server does not accept the connection"));
            }
            Pace.sleep(runtime, SETUP_POLL);
        }
        timer.start(runtime, CHECK_INTERVAL, runtime.tasks(), this::keepAlive);
    }

    private JsonObject check(String type, Duration timeout) throws IOException {
        return parse(client.call(payload(type, "", _ -> {}), timeout));
    }

    private void keepAlive() {
        try {
            if (errorCode(check("HealthCheckRequest", CHECK_TIMEOUT)) == NOT_REGISTERED) {
                fail(new Phrase("the server has dropped the gRPC connection"));
            }
        } catch (IOException e) {
            fail(
                    new Phrase("the gRPC connection has failed ({reason})")
                            .with("reason", Phrase.messageOf(e)));
        }
    }

    /** Ends the session. */
    void fail(Phrase reason) {
        if (!timer.isClosed()) {
            listener.failed(reason);
        }
    }

    private void receive(Payload push) {
        try {
            JsonObject json = Json.parse(push.json());
            json.scalar("requestId").ifPresent(requestId -> acknowledge(push, requestId));
            if (push.type().equals("ConnectResetRequest")) {
                fail(new Phrase("the server has asked the link to use another node"));
            } else if (push.type().equals("NotifySubscriberRequest") && json.has("serviceInfo")) {
                JsonObject info = json.object("serviceInfo").orElseThrow();
                ServiceName service = RemoteCatalog.serviceName(namespace, info);
                listener.pushed(service, list(service, info));
            }
        } catch (InvalidJsonException e) {
            fail(
                    new Phrase("the server has sent an unexpected push: {reason}")
                            .with("reason", Phrase.messageOf(e)));
        }
    }

    private void acknowledge(Payload push, String requestId) {
        Consumer<JsonWriter> fields =
                json ->
                        json.number("resultCode", 200)
                                .number("errorCode", 0)
                                .flag("success", true)
                                .text("requestId", requestId);
        String type = push.type().replaceFirst("Request$", "Response");
        client.answer(Payload.of(type, JsonWriter.object(fields)));
    }

    /**
     * Parses a list. A list of r-nacos is not reliable, because copies can lack their mark there.
     * See {@link SingleCopies#read}.
     */
    private OtherSide.Pushed list(ServiceName service, JsonObject info) {
        boolean isProtected = info.flag("reachProtectionThreshold", false);
        return new OtherSide.Pushed(
                RemoteCatalog.instances(service, info.objects("hosts")),
                isProtected,
                !isProtected && product.kind() != Product.Kind.R_NACOS);
    }

    /** Starts or ends a subscription, and returns the current list. */
    OtherSide.Pushed subscribe(ServiceName service, boolean isWanted) throws IOException {
        JsonObject response =
                request(
                        "SubscribeServiceRequest",
                        service,
                        json -> json.flag("subscribe", isWanted).text("clusters", ""));
        try {
            return list(service, response.object("serviceInfo").orElse(response));
        } catch (InvalidJsonException e) {
            throw new RefusedException(RemoteHttp.unexpected(e));
        }
    }

    /**
     * Replaces the instances that this connection has registered for a service.
     *
     * @param before the instances of the previous batch
     */
    void registerBatch(ServiceName service, List<Instance> batch, Collection<Instance> before)
            throws IOException {
        if (batch.isEmpty() && !before.isEmpty() && product.kind() != Product.Kind.PHAROS) {
            // Unlike an empty batch, a deregistration lets Nacos drop the service later.
            deregister(service, before.iterator().next());
            return;
        }
        request(
                "BatchInstanceRequest",
                service,
                json ->
                        json.text("type", "batchRegisterInstance")
                                .objects("instances", batch, NamingConnection::write));
    }

    void register(ServiceName service, Instance instance) throws IOException {
        sendInstance("registerInstance", service, instance);
    }

    /** Removes an instance. If the instance is part of a batch, Nacos removes the whole batch. */
    void deregister(ServiceName service, Instance instance) throws IOException {
        sendInstance("deregisterInstance", service, instance);
    }

    private void sendInstance(String type, ServiceName service, Instance instance)
            throws IOException {
        request(
                "InstanceRequest",
                service,
                json -> json.text("type", type).object("instance", one -> write(one, instance)));
    }

    Namespace namespace() {
        return namespace;
    }

    /** Returns the id that the server has given to this connection. */
    String id() {
        return id;
    }

    private static void write(JsonWriter json, Instance instance) {
        InstanceJson.state(json, instance.withEphemeral(true))
                .texts("metadata", instance.metadata());
    }

    private JsonObject request(String type, ServiceName service, Consumer<JsonWriter> fields)
            throws IOException {
        return request(
                type,
                fields.andThen(
                        json ->
                                json.text("namespace", namespace.id())
                                        .text("groupName", service.group())
                                        .text("serviceName", service.name())
                                        .text("module", "naming")));
    }

    /** Sends a request with the login of the link, and returns its successful response. */
    JsonObject request(String type, Consumer<JsonWriter> all) throws IOException {
        String token = login.token();
        JsonObject response = parse(client.call(payload(type, token, all), TIMEOUT));
        if (errorCode(response) == DENIED && !login.tokenAfterDenial().equals(token)) {
            response = parse(client.call(payload(type, login.token(), all), TIMEOUT));
        }
        int code = errorCode(response);
        if (code == 0) {
            return response;
        }
        Phrase message =
                response.scalar("message")
                        .map(ForeignText::of)
                        .orElse(new Phrase("without a reason"));
        Phrase reason =
                new Phrase("error {code}, {message}")
                        .with("code", code)
                        .with("message", RemoteHttp.brief(message));
        throw UNAVAILABLE.contains(code)
                ? new PhrasedException(reason)
                : new RefusedException(reason);
    }

    /** Returns the error code of a response, or 0 for a success. */
    private static int errorCode(JsonObject response) {
        if (response.scalar("resultCode").equals(Optional.of("200"))) {
            return 0;
        }
        return response.scalar("errorCode")
                .filter(code -> code.matches("-?[1-9]\\d{0,8}"))
                .map(Integer::parseInt)
                .orElse(500);
    }

    private static JsonObject parse(Payload response) throws IOException {
        try {
            return Json.parse(response.json());
        } catch (InvalidJsonException e) {
            throw new PhrasedException(RemoteHttp.unexpected(e), e);
        }
    }

    private static Payload payload(String type, String token, Consumer<JsonWriter> fields) {
        Map<String, String> headers =
                token.isEmpty()
                        ? Map.of("app", RemoteHttp.AGENT)
                        : Map.of("app", RemoteHttp.AGENT, "accessToken", token);
        return new Payload(
                type,
                headers,
                "",
                JsonWriter.object(fields.andThen(json -> json.object("headers", _ -> {}))));
    }

    @Override
    public void close() {
        timer.close();
        client.close();
    }
}
