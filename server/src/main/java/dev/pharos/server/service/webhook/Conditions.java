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
 * Records ongoing conditions in the replicated log, such as a node's warnings or the existing gray
 * releases. A new leader sees from this record which conditions have already caused a webhook
 * event, and does not send those events again.
 *
 * <p>Each condition is identified by a string, called its topic. The observer is the component or
 * node that sees the condition.
 *
 * <p>At most {@value #HELD_MAX} conditions are recorded at a time. Further conditions are recorded
 * only after earlier conditions have ended.
 */
record Conditions(WebhookLog log, String observer) {
    private static final int HELD_MAX = 10_000;
    private static final int BATCH_MAX = 2_000;

    /**
     * Returns the ids (topics) of the ongoing conditions that the replicated log has recorded for
     * this observer.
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
