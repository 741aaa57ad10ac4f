package dev.pharos.server.service.webhook;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.RequestEvent;
import dev.pharos.core.review.ReviewView;
import dev.pharos.core.webhook.WebhookEvent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Queues a webhook event for each revision of a change request that waits for review. */
public record RequestEvents(WebhookLog log, Supplier<ReviewView> reviews) {
    /**
     * Queues an event for each new or revised change request that waits for review. Only the leader
     * calls this. Blocks the caller.
     */
    public void check() {
        Conditions conditions = new Conditions(log, "requests");
        Map<String, Supplier<Optional<WebhookEvent>>> present = new LinkedHashMap<>();
        if (log.view().wants(WebhookEvent.Kind.REQUEST)) {
            Set<String> announced = conditions.held();
            for (ChangeRequest request : reviews.get().requests().values()) {
                String topic = "request " + request.id() + " " + request.revision();
                // A request that already has an event stays in "present" while it is being
                // published. Otherwise a failed publication, which reopens the request, would cause
                // a second event.
                if (request.status() == ChangeRequest.Status.OPEN
                        || (request.status().isPending() && announced.contains(topic))) {
                    present.put(topic, () -> Optional.of(event(request)));
                }
            }
        }
        conditions.update(present);
    }

    /**
     * Creates the event for a change request. The author's note is left out, because people may
     * quote configuration values in it.
     */
    private static WebhookEvent event(ChangeRequest request) {
        long atMillis =
                request.events().reversed().stream()
                        .filter(one -> one.kind() == RequestEvent.Kind.REVISED)
                        .findFirst()
                        .orElse(request.events().getFirst())
                        .by()
                        .atMillis();
        return new WebhookEvent(
                Conditions.id("request", request.id(), request.revision(), atMillis),
                WebhookEvent.Type.REQUEST_WAITING,
                atMillis,
                Optional.of(request.namespace()),
                Map.of(
                        "request",
                        Long.toString(request.id()),
                        "revision",
                        Integer.toString(request.revision()),
                        "user",
                        request.author(),
                        "configs",
                        ConfigKey.brief(request.proposal().keys())));
    }
}
