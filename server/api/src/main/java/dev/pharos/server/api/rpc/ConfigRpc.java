package dev.pharos.server.api.rpc;

import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.rpc.RpcCall.Answerer;
import dev.pharos.server.service.config.Application;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.Holds;
import dev.pharos.server.service.config.ListenedConfig;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.config.edit.ConfigEditor;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.ClientCache;
import dev.pharos.server.spi.client.SharedTail;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Handles the gRPC requests for configurations, as Nacos 2.5.1 and 3.0.3 do. */
record ConfigRpc(ConfigService configs, Redirects redirects, Executor encoder) {
    private static final byte[] DONE = RpcResponses.success(_ -> {});

    /** The error code for a configuration that does not exist. */
    private static final int ABSENT = 300;

    /**
     * A configuration up to this length is encoded as JSON directly on the event loop, because that
     * takes a few milliseconds at most.
     */
    private static final int INLINE_LENGTH_MAX = 256 << 10;

    /**
     * The cache key for an encoded query response. The response is cached in the {@link ConfigView}
     * of the configuration.
     */
    private record Form(String md5, Optional<GrayRelease.Rule> rule) {}

    /** Returns the handlers by request type. */
    Map<String, Answerer> table() {
        return Map.of(
                "ConfigQueryRequest",
                redirects.over(this::query),
                "ConfigPublishRequest",
                this::publish,
                "ConfigRemoveRequest",
                this::remove,
                "ConfigBatchListenRequest",
                this::listenOrRedirect);
    }

    /**
     * Does not redirect a Python client because of a refused listen request. If that client
     * replaces its connection during a listen request, it never listens again. It repeats a refused
     * request within five seconds.
     */
    private CompletionStage<Payload> listenOrRedirect(RpcCall call) {
        return call.client().isPythonSdk()
                ? listen(call).exceptionally(failure -> RpcResponses.failed(call, failure))
                : redirects.over(this::listen).answer(call);
    }

    private CompletionStage<Payload> query(RpcCall call) {
        Optional<String> tag = call.text("tag");
        ConfigKey key = key(call.json());
        ConfigReader reader = reader(call, tag);
        call.client().listening().delayFetched(key);
        Optional<ConfigView.SelectedVersion> found =
                configs.selectStored(call.caller(), key, reader);
        Holds holds = configs.listeners().holds();
        if (tag.isPresent() || !holds.isPossible(key) || holds.isBypassedBy(found)) {
            return answer(call, tag, key, reader, found);
        }
        RpcCall bare = call.withoutBody();
        return isHeld(call, key, Application.of(call.caller(), reader))
                .thenCompose(
                        isHeld -> {
                            if (isHeld) {
                                throw ConfigService.held(key);
                            }
                            return answer(
                                    bare,
                                    tag,
                                    key,
                                    reader,
                                    configs.selectStored(bare.caller(), key, reader));
                        });
    }

    /** Returns whether the client must use its snapshot. Each SDK offers other evidence. */
    private CompletionStage<Boolean> isHeld(RpcCall call, ConfigKey key, Application application) {
        Holds holds = configs.listeners().holds();
        Optional<ClientCache> cache = call.client().cache();
        if (cache.isPresent()) {
            String tenant = call.json().text("tenant", "");
            return holds.protectsSnapshot(
                    key, application, () -> cache.get().snapshot(key, tenant));
        }
        return call.client().listening().listensLate()
                ? holds.protectsPending(key, application)
                : CompletableFuture.completedStage(holds.protects(key, () -> application));
    }

    private CompletionStage<Payload> answer(
            RpcCall call,
            Optional<String> tag,
            ConfigKey key,
            ConfigReader reader,
            Optional<ConfigView.SelectedVersion> found) {
        // A held listener keeps its content, even if its application reads the stored content.
        Holds holds = configs.listeners().holds();
        if (tag.isEmpty()
                && (!holds.isHeld(key, call.client().md5(key)) || holds.isBypassedBy(found))) {
            call.client().listening().fetched(key, found);
        }
        int length = found.map(one -> one.content().text().length()).orElse(0);
        if (length <= Payload.SMALL_BYTES / ConfigValidator.JSON_BYTES_MAX) {
            return CompletableFuture.completedStage(found(call, tag, found));
        }
        RpcCall bare = call.withoutBody();
        if (length <= INLINE_LENGTH_MAX) {
            return CompletableFuture.completedStage(
                    RpcResponses.later(bare, length, () -> large(bare, tag, key, reader)));
        }
        return CompletableFuture.runAsync(
                        () ->
                                bare.client()
                                        .prepare(encoded(bare.caller(), key, found.orElseThrow())),
                        encoder)
                .thenApply(
                        _ -> RpcResponses.later(bare, length, () -> large(bare, tag, key, reader)));
    }

    private Payload large(RpcCall call, Optional<String> tag, ConfigKey key, ConfigReader reader) {
        Optional<ConfigView.SelectedVersion> found =
                configs.selectStored(call.caller(), key, reader);
        return found.isPresent()
                ? RpcResponses.shared(call, encoded(call.caller(), key, found.get()))
                : found(call, tag, found);
    }

    /**
     * Returns the encoded query response for a large configuration. The response is cached, because
     * all listeners fetch the same content after a change.
     */
    private SharedTail encoded(Caller caller, ConfigKey key, ConfigView.SelectedVersion large) {
        int length = large.content().text().length();
        Supplier<SharedTail> encode = () -> RpcResponses.fields(length, json -> write(json, large));
        Form form = new Form(large.content().md5(), large.gray().map(GrayRelease::rule));
        return configs.find(caller, key)
                .map(view -> view.encoded(form, _ -> encode.get()))
                .orElseGet(encode);
    }

    private static Payload found(
            RpcCall call, Optional<String> tag, Optional<ConfigView.SelectedVersion> found) {
        if (found.isPresent()) {
            return RpcResponses.ok(call, json -> write(json, found.get()));
        }
        return RpcResponses.refused(
                call,
                ABSENT,
                "config data not exist",
                json ->
                        json.number("lastModified", 0)
                                .flag("beta", false)
                                .text("tag", tag.orElse(null)));
    }

    /**
     * Writes the fields of a query response. The field {@code tag} is written only for a gray
     * release by tag. In any other response, that field would make the Go client fail.
     */
    private static void write(JsonWriter json, ConfigView.SelectedVersion selectedVersion) {
        ConfigContent content = selectedVersion.content();
        Optional<GrayRelease.Rule> rule = selectedVersion.gray().map(GrayRelease::rule);
        json.text("content", content.text())
                .text("encryptedDataKey", content.encryptedKey())
                .text("contentType", content.type())
                .text("md5", content.md5())
                .number("lastModified", selectedVersion.lastModified())
                .flag("beta", rule.filter(GrayRelease.AddressRule.class::isInstance).isPresent());
        if (rule.isPresent() && rule.get() instanceof GrayRelease.TagRule tagRule) {
            json.text("tag", tagRule.tag());
        }
    }

    private CompletionStage<Payload> publish(RpcCall call) {
        Map<String, String> more = call.json().textMap("additionMap");
        ConfigEdit edit =
                new ConfigEdit.Replace(
                        key(call.json()),
                        call.json().text("content", ""),
                        more.getOrDefault("type", ""),
                        more.getOrDefault("encryptedDataKey", ""),
                        description(more),
                        gray(more),
                        Expected.ofNacos(call.json().text("casMd5")));
        var options = new ConfigEditor.Options(more.getOrDefault("src_user", ""), false);
        return RpcResponses.after(configs.editor().write(call.writer(), edit, options), call, DONE);
    }

    private static ConfigMetadata description(Map<String, String> more) {
        return new ConfigMetadata(
                Optional.ofNullable(more.get("appName")),
                Optional.ofNullable(more.get("config_tags")).map(CommaList::parse),
                Optional.ofNullable(more.get("desc")),
                Optional.ofNullable(more.get("use")),
                Optional.ofNullable(more.get("effect")),
                Optional.ofNullable(more.get("schema")));
    }

    private static Optional<GrayRelease.Rule> gray(Map<String, String> more) {
        String ips = more.getOrDefault("betaIps", "");
        String tag = more.getOrDefault("tag", "");
        if (!ips.isBlank()) {
            return Optional.of(new GrayRelease.AddressRule(ips));
        }
        return tag.isBlank() ? Optional.empty() : Optional.of(new GrayRelease.TagRule(tag));
    }

    private CompletionStage<Payload> remove(RpcCall call) {
        ConfigKey key = key(call.json());
        String tag = call.json().text("tag", "");
        CompletionStage<Void> done =
                tag.isBlank()
                        ? configs.remove(call.writer(), key)
                        : configs.removeTag(call.writer(), key, tag, Optional.empty());
        return RpcResponses.after(done, call, DONE);
    }

    /**
     * Starts or stops listening to configurations. The listen requests of a client are processed in
     * order, so a slow request cannot undo a later request.
     */
    private CompletionStage<Payload> listen(RpcCall call) {
        List<ListenedConfig> named = new ArrayList<>();
        for (JsonObject context : call.json().objects("configListenContexts")) {
            ListenedConfig listening = listened(context);
            FaultException.requireAtMost("dataId", listening.length(), ListenedConfig.LENGTH_MAX);
            named.add(listening);
        }
        boolean isWanted = call.json().flag("listen", true);
        ConfigReader reader = reader(call, Optional.empty());
        ConnectedClient client = call.client();
        RpcCall bare = call.withoutBody();
        return client.inOrder(
                        () -> isWanted ? listen(named, reader, call) : unlisten(named, client))
                .thenCompose(
                        changed ->
                                client.listening()
                                        .awaitAnswerTime(named, changed)
                                        .thenApply(_ -> changed(bare, changed)));
    }

    private CompletionStage<List<ListenedConfig>> unlisten(
            List<ListenedConfig> named, ConnectedClient client) {
        for (ListenedConfig listening : named) {
            configs.listeners().unwatch(listening.key(), client);
            client.listening().remove(listening.key());
        }
        return CompletableFuture.completedStage(List.of());
    }

    /**
     * Subscribes to the configurations, and returns those whose md5 differs from the client's md5.
     *
     * <p>{@code findChanged} is called twice. The first call only checks that this node can answer
     * the request. The second call runs after subscribing and gives the result. In this order,
     * every change is either in the result or pushed later.
     */
    private CompletionStage<List<ListenedConfig>> listen(
            List<ListenedConfig> listened, ConfigReader reader, RpcCall call) {
        return configs.listeners()
                .findChanged(call.caller(), listened, reader)
                .thenCompose(
                        _ -> {
                            watch(listened, call);
                            return configs.listeners().findChanged(call.caller(), listened, reader);
                        });
    }

    /**
     * Subscribes the client to the configurations, and throws if a limit is reached. Removes the
     * subscriptions again if the client has disconnected in the meantime.
     */
    private void watch(List<ListenedConfig> listened, RpcCall call) {
        ConnectedClient client = call.client();
        for (ListenedConfig listening : listened) {
            boolean isNew = client.listening().add(listening);
            try {
                configs.listeners().watch(call.caller(), listening.key(), client);
            } catch (FaultException full) {
                if (isNew) {
                    client.listening().remove(listening.key());
                }
                throw full;
            }
            if (isNew) {
                client.listening()
                        .session()
                        .listens(call.caller(), listening.key(), listening.md5());
            }
        }
        client.listening().hasListened();
        if (client.isClosed()) {
            configs.listeners().removeChannel(client);
        }
    }

    private static Payload changed(RpcCall call, List<ListenedConfig> changed) {
        call.client().listening().delayAnnounced(changed);
        return RpcResponses.ok(
                call, json -> json.objects("changedConfigs", changed, ConfigRpc::write));
    }

    private static ConfigKey key(JsonObject json) {
        return new ConfigKey(
                Namespace.of(json.text("tenant", "")),
                json.text("group", ""),
                json.text("dataId", ""));
    }

    private static ListenedConfig listened(JsonObject json) {
        return ListenedConfig.of(
                json.text("dataId", ""),
                json.text("group", ""),
                json.text("tenant"),
                json.text("md5", ConfigContent.NO_MD5));
    }

    static JsonWriter write(JsonWriter json, ListenedConfig one) {
        return json.text("dataId", one.dataId())
                .text("group", one.group())
                .text("tenant", one.tenant().orElse(null));
    }

    private static ConfigReader reader(RpcCall call, Optional<String> tag) {
        return new ConfigReader(
                call.client().ip(),
                tag.or(() -> call.request().header("Vipserver-Tag")).or(call.client()::tag),
                tag.isPresent());
    }
}
