package dev.pharos.server.service.webhook;

import dev.pharos.core.webhook.WebhookCommand.Observe;
import dev.pharos.core.webhook.WebhookCommand.Transition;
import dev.pharos.core.webhook.WebhookEvent;
import dev.pharos.core.webhook.WebhookView.Condition;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records in the replicated log which conditions currently exist. A condition is a state that lasts
 * for a while, such as a node's warning or a gray release. The record prevents a new leader from
 * sending a second webhook event for the same condition.
 *
 * <p>The id of a condition is called its topic. The observer is the component or node that reports
 * the condition.
 *
 * <p>At most {@value #HELD_MAX} conditions are recorded at a time. Further conditions wait until a
 * recorded condition ends.
 */
record Conditions(WebhookLog log, String observer) {
    private static final int HELD_MAX = 10_000;
    private static final int BATCH_MAX = 2_000;

    /**
     * Returns the ids of the conditions that this observer has recorded as begun, but not yet as
     * ended.
     */
    Set<String> held() {
        return log.view().conditions().values().stream()
                .filter(one -> one.observers().contains(observer))
                .map(Condition::topic)
                .collect(Collectors.toSet());
    }

    /** Works like {@link #update(Map, Function)}, but sends no event when a condition ends. */
    boolean update(Map<String, Supplier<Optional<WebhookEvent>>> present) {
        return update(present, _ -> Optional.empty());
    }

    /**
     * Records in the replicated log which conditions have begun or ended. Returns whether all these
     * changes have been recorded. Blocks the caller.
     *
     * @param present the ongoing conditions by their id (topic), each with the event to send when
     *     it begins
     * @param ending takes the id of a condition that has ended, and returns the event to send
     */
    boolean update(
            Map<String, Supplier<Optional<WebhookEvent>>> present,
            Function<String, Optional<WebhookEvent>> ending) {
        Set<String> held = held();
        Stream<Transition> ended =
                held.stream()
                        .filter(topic -> !present.containsKey(topic))
                        .map(topic -> new Transition(topic, false, ending.apply(topic)));
        Stream<Transition> begun =
                present.entrySet().stream()
                        .filter(one -> !held.contains(one.getKey()))
                        .limit(Math.max(0, HELD_MAX - held.size()))
                        .map(one -> new Transition(one.getKey(), true, one.getValue().get()));
        List<Transition> batch = Stream.concat(ended, begun).limit(BATCH_MAX).toList();
        return batch.isEmpty()
                || (log.append(new Observe(observer, batch, log.runtime().millis()))
                        && batch.size() < BATCH_MAX);
    }

    /** Returns an id for a webhook event. The same values always give the same id. */
    static String id(Object... values) {
        return UUID.nameUUIDFromBytes(Arrays.toString(values).getBytes(StandardCharsets.UTF_8))
                .toString();
    }
}
