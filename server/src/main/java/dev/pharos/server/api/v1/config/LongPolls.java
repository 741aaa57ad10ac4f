package dev.pharos.server.api.v1.config;

import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.ConfigJson;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.ConfigService.ListenedConfig;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.ClientDirectory;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.Subscriber;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Long polling for 1.x clients, and queries for the clients that listen.
 *
 * <p>A poll for a configuration that has changed is answered at once. Any other one is parked: it
 * subscribes first and compares again afterwards, so that no change in between is lost.
 */
final class LongPolls {
    private static final long HOLD_MIN_MILLIS = 10_000;

    /** A client with a longer timeout gets an empty response after this time, and polls again. */
    private static final long HOLD_MAX_MILLIS = 600_000;

    /** Time before the client's timeout at which the response is sent. */
    private static final long EARLIER_MILLIS = 500;

    private final NodeRuntime runtime;
    private final ConfigService configs;
    private final ClientDirectory clients;
    private final Executor loop;
    private final AtomicLong numbers = new AtomicLong();

    LongPolls(NodeRuntime runtime, ConfigService configs, ClientDirectory clients) {
        this.runtime = runtime;
        this.configs = configs;
        this.clients = clients;
        this.loop = runtime.loop("long-poll");
    }

    CompletionStage<HttpResponse> listen(HttpCall call) {
        ConfigParameters parameters = new ConfigParameters(call);
        List<ListenedConfig> lines =
                ListenRequest.parse(parameters.text("Listening-Configs").orElse(""));
        ConfigReader reader = parameters.reader();
        CompletionStage<List<ListenedConfig>> changed =
                configs.findChanged(parameters.caller(), lines, reader);
        Optional<String> timeout = call.header("Long-Pulling-Timeout");
        if (timeout.isEmpty()) {
            return changed.thenApply(LongPolls::shortAnswer);
        }
        long clientMillis = ConfigParameters.number("Long-Pulling-Timeout", timeout.get());
        long hold =
                Math.clamp(clientMillis, HOLD_MIN_MILLIS + EARLIER_MILLIS, HOLD_MAX_MILLIS)
                        - EARLIER_MILLIS;
        boolean mayPark =
                call.header("Long-Pulling-Timeout-No-Hangup").filter("true"::equals).isEmpty();
        Caller caller = parameters.caller();
        LongPoll poll = new LongPoll(subscriber(call, caller), lines);
        return changed.thenCompose(
                found -> {
                    if (!found.isEmpty() || !mayPark) {
                        return CompletableFuture.completedStage(response(found));
                    }
                    try {
                        park(poll, caller, Duration.ofMillis(hold), call);
                        var _ =
                                configs.findChanged(caller, lines, reader)
                                        .whenComplete(poll::handleComparison);
                    } catch (FaultException refused) {
                        poll.refused(refused);
                    }
                    return poll.response();
                });
    }

    /**
     * Sets up the clean-up before it subscribes, so that a poll that is refused half-way is removed
     * too.
     */
    private void park(LongPoll poll, Caller caller, Duration hold, HttpCall call) {
        NodeRuntime.Timer timer = runtime.after(hold, loop, poll::unchanged);
        poll.response()
                .whenComplete(
                        (_, _) -> {
                            timer.cancel();
                            configs.removeChannel(poll);
                        });
        poll.keys().forEach(key -> configs.watch(caller, key, poll));
        if (poll.isAnswered()) { // answered while it subscribed to the other configurations
            configs.removeChannel(poll);
        }
        call.disconnected().thenRun(poll::unchanged);
        call.shutdown().thenRun(poll::unchanged);
    }

    /** Returns the response for these changes; it is empty when there are none. */
    static HttpResponse response(List<ListenedConfig> changed) {
        String body = changed.isEmpty() ? "" : ListenRequest.encode(changed);
        return ConfigResponses.uncached(ConfigResponses.json(body));
    }

    /**
     * Response for clients from before long polling. They read one of two headers, which are there
     * without a change too. Source: golden 21-config-v1-listener/short-*.
     */
    private static HttpResponse shortAnswer(List<ListenedConfig> changed) {
        return response(List.of())
                .withHeader("Probe-Modify-Response", ListenRequest.plain(changed))
                .withHeader("Probe-Modify-Response-New", ListenRequest.encode(changed).strip());
    }

    /** Returns the addresses that listen to a configuration, at all nodes. */
    CompletionStage<HttpResponse> listeners(HttpCall call) {
        ConfigParameters parameters = new ConfigParameters(call);
        parameters.number("sampleTime", 1);
        return clients.listeners(parameters.key()).thenApply(found -> status(found, true));
    }

    /** Returns the addresses that listen to a configuration at this node. */
    CompletionStage<HttpResponse> watchers(HttpCall call) {
        return clients.local()
                .listeners(new ConfigParameters(call).key())
                .thenApply(found -> status(found, false));
    }

    /** Returns the configurations that clients at an address listen to, at all nodes. */
    CompletionStage<HttpResponse> listenedBy(HttpCall call) {
        ConfigParameters parameters = new ConfigParameters(call);
        parameters.number("sampleTime", 1);
        Optional<String> tenant = parameters.text("tenant").filter(text -> !text.isBlank());
        boolean all = parameters.says("all", "true");
        return clients.listenedFrom(parameters.required("ip"))
                .thenApply(
                        watched -> {
                            Map<String, String> shown = new TreeMap<>();
                            watched.forEach(
                                    (key, md5) -> {
                                        String id = ConfigJson.tenant(key.namespace());
                                        if (tenant.map(id::equals).orElse(all || id.isEmpty())) {
                                            shown.put(ConfigJson.groupKey(key, false), md5);
                                        }
                                    });
                            return status(shown, true);
                        });
    }

    /** Returns the configurations that clients at an address listen to at this node. */
    CompletionStage<HttpResponse> watchedBy(HttpCall call) {
        return clients.local()
                .listenedFrom(new ConfigParameters(call).required("ip"))
                .thenApply(
                        watched -> {
                            Map<String, String> shown = new TreeMap<>();
                            watched.forEach(
                                    (key, md5) -> shown.put(ConfigJson.groupKey(key, false), md5));
                            return status(shown, false);
                        });
    }

    /** {@code lisenters} is misspelt on the wire. */
    private static HttpResponse status(Map<String, String> found, boolean withCollectStatus) {
        return ConfigResponses.json(
                JsonWriter.object(
                        json -> {
                            if (withCollectStatus) {
                                json.number("collectStatus", 200);
                            }
                            json.texts("lisentersGroupkeyStatus", found);
                        }));
    }

    private Subscriber subscriber(HttpCall call, Caller caller) {
        return new Subscriber(
                "poll-" + numbers.incrementAndGet(),
                caller.ip(),
                call.remote().getPort(),
                caller.agent(),
                caller.app());
    }
}
