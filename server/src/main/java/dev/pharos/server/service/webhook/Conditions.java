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
 * Records in the replicated log which conditions one observer currently sees, such as findings or
 * gray releases. This ensures that each condition causes only one event, even if the leader
 * changes.
 *
 * <p>At most {@value #HELD_MAX} conditions are recorded at a time. Further conditions wait until
 * others end.
 */
record Conditions(WebhookLog log, String observer) {
    private static final int HELD_MAX = 10_000;
    private static final int BATCH_MAX = 2_000;

    /** Returns the topics of the conditions that the log has recorded for this observer. */
    Set<String> held() {
        return log.view().conditions().values().stream()
                .filter(one -> one.observers().contains(observer))
                .map(Condition::topic)
                .collect(Collectors.toSet());
    }

    /** Updates conditions that cause no event when they end. */
    boolean update(Map<String, Supplier<Optional<WebhookEvent>>> present) {
        return update(present, _ -> Optional.empty());
    }

    /**
     * Writes the conditions that have begun or ended to the log. Returns whether the log is now up
     * to date. Blocks the caller.
     *
     * @param present the topics of the current conditions, each with the event to send when it
     *     begins
     * @param ending returns the event to send when the condition with a topic ends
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

    /** Returns an event id that is derived only from these values. */
    static String id(Object... values) {
        return UUID.nameUUIDFromBytes(Arrays.toString(values).getBytes(StandardCharsets.UTF_8))
                .toString();
    }
}
