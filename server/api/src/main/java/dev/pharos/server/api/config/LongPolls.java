package dev.pharos.server.api.config;

import static dev.pharos.server.api.config.ConfigParams.READER;
import static dev.pharos.server.api.endpoint.Access.APPLICATION;
import static dev.pharos.server.api.endpoint.Field.header;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.response.ConfigResponses;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.ListenedConfig;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.Readiness;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.Subscriber;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Serves the long polls of Nacos 1.x clients.
 *
 * <p>If a configuration has already changed, the poll is answered at once. Otherwise, the poll
 * waits. A waiting poll subscribes to its configurations first and then compares the md5 values
 * again, so that no change is missed.
 *
 * <p>A node that is not ready refuses the poll instead of letting it wait, because a client fails
 * over to another node only after an error.
 */
public final class LongPolls implements Endpoints {
    private static final long HOLD_MIN_MILLIS = 10_000;

    /**
     * The longest time that a poll waits. After this time, the client gets an empty response and
     * polls again, even if it asked for a longer timeout.
     */
    private static final long HOLD_MAX_MILLIS = 600_000;

    /** How long before the client's timeout the server answers a waiting poll. */
    private static final long EARLIER_MILLIS = 500;

    private static final Param<List<ListenedConfig>> LINES =
            text("Listening-Configs")
                    .about(ListenRequest.EXPECTED.english())
                    .as(ListenRequest::parse)
                    .required(ListenRequest.EXPECTED);
    private static final Param<Optional<Long>> TIMEOUT =
            header("Long-Pulling-Timeout")
                    .about("the client's timeout in milliseconds")
                    .longInteger()
                    .optional();
    private static final Param<Boolean> NO_WAIT =
            header("Long-Pulling-Timeout-No-Hangup").is("true");

    private final NodeRuntime runtime;
    private final ConfigService configs;
    private final Readiness readiness;
    private final Executor loop;
    private final AtomicLong numbers = new AtomicLong();

    public LongPolls(NodeRuntime runtime, ConfigService configs, Readiness readiness) {
        this.runtime = runtime;
        this.readiness = readiness;
        this.configs = configs;
        this.loop = runtime.loop("long-poll");
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                post(
                                APPLICATION,
                                "Waits until one of the listed configurations differs from the"
                                        + " client's copy")
                        .at("/v1/cs/configs/listener")
                        .takes(LINES, READER, TIMEOUT, NO_WAIT)
                        .longPoll(this::listen));
    }

    private CompletionStage<HttpResponse> listen(Request request) {
        List<ListenedConfig> lines = request.get(LINES);
        ConfigReader reader = request.get(READER);
        // Drops the unverified token, which would stay in memory while the poll waits.
        Caller caller = request.caller().with(request.call().principal());
        CompletionStage<List<ListenedConfig>> changed =
                configs.listeners().findChanged(caller, lines, reader);
        Optional<Long> timeout = request.get(TIMEOUT);
        if (timeout.isEmpty()) {
            return changed.thenApply(LongPolls::shortAnswer);
        }

        long hold =
                Math.clamp(timeout.get(), HOLD_MIN_MILLIS + EARLIER_MILLIS, HOLD_MAX_MILLIS)
                        - EARLIER_MILLIS;
        boolean mayPark = !request.get(NO_WAIT);
        HttpCall call = request.call();
        Subscriber subscriber = subscriber(call, caller);
        String socketIp = call.remote().getAddress().getHostAddress();
        return changed.thenCompose(
                found -> {
                    var session =
                            new PollSession(
                                    configs.periods().open(subscriber, socketIp), reader, !mayPark);
                    LongPoll poll = new LongPoll(subscriber, lines, session);
                    session.begin(caller, lines, poll.response);
                    if (!found.isEmpty() || !mayPark) {
                        poll.changed(found);
                        return poll.response;
                    }
                    try {
                        FaultException.throwIfPresent(readiness.unreadyReason());
                        poll.park(caller, Duration.ofMillis(hold), call);
                        var _ =
                                configs.listeners()
                                        .findChanged(caller, lines, reader)
                                        .whenComplete(poll::handleComparison);
                    } catch (FaultException refused) {
                        poll.response.completeExceptionally(refused);
                    }
                    return poll.response.thenApply(response -> unlessRevoked(caller, response));
                });
    }

    /** Hides the changes from a caller whose API token was revoked while the poll was waiting. */
    private static HttpResponse unlessRevoked(Caller caller, HttpResponse response) {
        return caller.principal().isRevoked() ? response(List.of()) : response;
    }

    /**
     * Returns the response that lists the changed configurations. Its body is empty if nothing has
     * changed.
     */
    private static HttpResponse response(List<ListenedConfig> changed) {
        String body = changed.isEmpty() ? "" : ListenRequest.encode(changed);
        return ConfigResponses.uncached(ConfigResponses.json(body));
    }

    /**
     * Returns the response for old clients that do not use long polling. These clients read the
     * changes from one of two headers. Both headers are sent even if nothing has changed, as in
     * Nacos.
     */
    private static HttpResponse shortAnswer(List<ListenedConfig> changed) {
        return response(List.of())
                .withHeader("Probe-Modify-Response", ListenRequest.plain(changed))
                .withHeader("Probe-Modify-Response-New", ListenRequest.encode(changed).strip());
    }

    private Subscriber subscriber(HttpCall call, Caller caller) {
        return new Subscriber(
                "poll-" + numbers.incrementAndGet(),
                caller.ip(),
                call.remote().getPort(),
                caller.agent(),
                caller.app());
    }

    /** A waiting long poll. It is answered once, when any of its configurations changes. */
    private final class LongPoll implements PushChannel {
        private final Subscriber subscriber;
        private final Map<ConfigKey, ListenedConfig> lines = new TreeMap<>();
        private final CompletableFuture<HttpResponse> response = new CompletableFuture<>();

        private final Set<ConfigKey> returned;
        private final PollSession session;

        /**
         * Creates a poll. If the client's previous poll was answered with a change, this new poll
         * proves that the answer has arrived. The constructor records this.
         */
        LongPoll(Subscriber subscriber, List<ListenedConfig> lines, PollSession session) {
            this.session = session;
            this.subscriber = subscriber;

            this.returned = configs.listeners().returned(subscriber, lines);
            lines.forEach(line -> this.lines.put(line.key(), line));
        }

        @Override
        public boolean offer(ChangeEvent event) {
            if (response.isDone()) {
                return false;
            }
            switch (event) {
                case ChangeEvent.ServiceChanged _ -> {}
                case ChangeEvent.ConfigChanged changed -> {
                    ListenedConfig line = lines.get(changed.key());
                    if (line != null) {
                        changed(List.of(line));
                        changed.acknowledgement().arrived();
                    }
                }
            }
            return true;
        }

        @Override
        public Subscriber subscriber() {
            return subscriber;
        }

        @Override
        public String md5(ConfigKey key) {
            ListenedConfig line = lines.get(key);
            return line == null ? ConfigContent.NO_MD5 : line.md5();
        }

        @Override
        public boolean hasReturned(ConfigKey key) {
            return returned.contains(key);
        }

        /**
         * Handles the result of comparing the client's md5 values with the stored md5 values. The
         * poll is answered if a configuration has changed, or if the comparison ended with an
         * error.
         */
        void handleComparison(@Nullable List<ListenedConfig> changed, @Nullable Throwable failure) {
            if (failure != null) {
                response.completeExceptionally(failure);
            } else if (changed != null && !changed.isEmpty()) {
                changed(changed);
            }
        }

        /**
         * Answers the poll with the changed configurations. The notification must be recorded
         * before the answer is sent, because the client's next poll looks up the record and may
         * arrive at once.
         */
        synchronized void changed(List<ListenedConfig> changed) {
            if (!response.isDone()) {
                configs.listeners().told(subscriber, changed);
                session.answer(changed);
                response.complete(LongPolls.response(changed));
            }
        }

        synchronized void unchanged() {
            session.answer(List.of());
            response.complete(LongPolls.response(List.of()));
        }

        /**
         * Subscribes this poll to its configurations, and starts its timer.
         *
         * <p>A cleanup callback removes the subscriptions when the poll ends. Register this
         * callback first, because subscribing can fail halfway.
         */
        void park(Caller caller, Duration hold, HttpCall call) {
            NodeRuntime.Timer timer = runtime.after(hold, loop, this::unchanged);
            var _ =
                    response.whenComplete(
                            (_, _) -> {
                                timer.cancel();
                                configs.listeners().removeChannel(this);
                            });
            lines.keySet().forEach(key -> configs.listeners().watch(caller, key, this));
            if (response.isDone()) {
                // The poll may have been answered during the loop above. Its cleanup callback then
                // missed the subscriptions that were added afterwards, so remove them here.
                configs.listeners().removeChannel(this);
            }
            call.disconnected().thenRun(session::close).thenRun(this::unchanged);
            call.shutdown().thenRun(this::unchanged);
        }
    }
}
