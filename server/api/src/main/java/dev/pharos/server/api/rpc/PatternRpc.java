package dev.pharos.server.api.rpc;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NamePattern;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.rpc.RpcCall.Answerer;
import dev.pharos.server.service.naming.PatternSubscriptionService;
import dev.pharos.server.service.naming.PatternSubscriptionService.Difference;
import dev.pharos.server.spi.NodeRuntime;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Handles the <i>fuzzy watch</i> of Nacos 3.0.3. With it, a 3.x client subscribes to all services
 * or all configurations whose names match a pattern.
 *
 * @param <N> the type of the names, for services or for configurations
 */
record PatternRpc<N>(
        NodeRuntime runtime, PatternSubscriptionService<N> patterns, NameFormat<N> format)
        implements Answerer {
    private static final int TOO_MANY_PATTERNS = 50310;
    private static final int TOO_MANY_NAMES = 50311;
    static final String SEPARATOR = ">>";

    /**
     * The maximum length of a pattern. The limit is higher than the length of any valid service or
     * configuration name.
     */
    private static final int LENGTH_MAX = 1000;

    @Override
    public CompletionStage<Payload> answer(RpcCall call) {
        String text = call.json().text("groupKeyPattern", "");
        String[] parts = text.split(SEPARATOR, 4);
        if (parts.length != 3 || text.length() > LENGTH_MAX) {
            throw FaultException.invalid(
                    "groupKeyPattern", text, Phrase.of("namespace>>group>>name"));
        }
        NamePattern pattern =
                new NamePattern(format.namespace().apply(parts[0]), parts[1], parts[2]);
        return switch (call.json().text("watchType", "")) {
            case "WATCH" -> CompletableFuture.completedStage(subscribe(call, pattern, text));
            case "CANCEL_WATCH" -> {
                patterns.unsubscribe(pattern, call.client());
                yield RpcResponses.now(call, _ -> {});
            }
            case String type ->
                    throw FaultException.invalid(
                            "watchType", type, new Phrase("WATCH or CANCEL_WATCH"));
        };
    }

    private Payload subscribe(RpcCall call, NamePattern pattern, String text) {
        Set<N> known =
                call.json().texts("receivedGroupKeys").stream()
                        .flatMap(key -> format.parse().apply(key).stream())
                        .collect(Collectors.toSet());
        PatternPushes<N> pushes = new PatternPushes<>(this, call, text);
        Difference<N> difference;
        try {
            difference = patterns.subscribe(call.caller(), pattern, known, call.client(), pushes);
        } catch (FaultException refused) {
            if (refused.fault() instanceof Fault.TooLarge tooMany) {
                return RpcResponses.refused(call, TOO_MANY_PATTERNS, tooMany.message(), _ -> {});
            }
            throw refused;
        }
        Optional<Fault> overload = pushes.removed(difference.removed());
        if (overload.isPresent()) {
            patterns.unsubscribe(pattern, call.client());
            throw new FaultException(overload.get());
        }
        pushes.list(difference.added(), call.json().flag("initializing", false));
        return difference.isComplete()
                ? RpcResponses.ok(call, _ -> {})
                : RpcResponses.refused(
                        call,
                        TOO_MANY_NAMES,
                        "too many names match the fuzzy watch pattern, so the list of matches is"
                                + " incomplete; use a narrower pattern",
                        _ -> {});
    }
}
