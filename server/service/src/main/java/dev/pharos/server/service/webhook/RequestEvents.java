package dev.pharos.server.service.webhook;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.RequestEvent;
import dev.pharos.core.review.ReviewView;
import dev.pharos.core.webhook.WebhookEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Queues a webhook event for each revision of a change request that waits for review, and for each
 * decision. A decision is an approval or a rejection.
 *
 * <p>Decisions are read from the history of a request, because its status may change again between
 * two checks. The last handled decision of each request is recorded in {@link Conditions}, so that
 * a new leader continues after that decision.
 */
public record RequestEvents(WebhookLog log, Supplier<ReviewView> reviews) {
    /** Approvals and rejections cause events only while this condition is active. */
    private static final String WATCHING = "watching decisions";

    /** An approval or a rejection of one revision. A revision has at most one of each. */
    private record Decision(ChangeRequest request, int revision, RequestEvent step) {
        String topic() {
            return "decision " + request.id() + " " + revision + " " + step.kind();
        }

        WebhookEvent event() {
            long atMillis = step.by().atMillis();
            Map<String, String> details = details(request, revision, step.by().author().user());
            details.put("author", request.author());
            return new WebhookEvent(
                    Conditions.id(topic(), atMillis),
                    step.kind() == RequestEvent.Kind.APPROVED
                            ? WebhookEvent.Type.REQUEST_APPROVED
                            : WebhookEvent.Type.REQUEST_REJECTED,
                    atMillis,
                    Optional.of(request.namespace()),
                    details);
        }
    }

    /**
     * Queues the events for everything that has happened since the last call on any node. The
     * leader calls this regularly. Blocks the caller.
     */
    public void check() {
        Conditions conditions = new Conditions(log, "requests");
        Map<String, Supplier<Optional<WebhookEvent>>> present = new LinkedHashMap<>();
        if (log.view().wants(WebhookEvent.Kind.REQUEST)) {
            if (recordDecisions() || isWatching()) {
                present.put(WATCHING, Optional::empty);
            }
            Set<String> announced = conditions.held();
            for (ChangeRequest request : reviews.get().requests().values()) {
                String topic = "request " + request.id() + " " + request.revision();
                // A request that already has an event stays in "present" while it is being
                // published. Otherwise a failed publication, which reopens the request, would cause
                // a second event.
                if (request.status() == ChangeRequest.Status.OPEN
                        || (request.status().isPending() && announced.contains(topic))) {
                    present.put(topic, () -> Optional.of(waiting(request)));
                }
            }
        }
        conditions.update(present);
    }

    private boolean isWatching() {
        return log.view().conditions().get(WATCHING).isPresent();
    }

    /**
     * Records the new decisions, and returns whether all of them have been recorded. After a
     * failure, a later check tries again.
     */
    private boolean recordDecisions() {
        Conditions conditions = new Conditions(log, "decisions");
        Set<String> handled = conditions.held();
        boolean wasWatching = isWatching();
        if (wasWatching && toRecord(handled, true).keySet().equals(handled)) {
            return true;
        }
        // A stale view of the requests would repeat events, so wait for the log first. Give up if
        // another node records decisions in the meantime.
        if (!WebhookLog.succeeds(log.log().barrier())) {
            return false;
        }
        Map<String, Supplier<Optional<WebhookEvent>>> present = toRecord(handled, wasWatching);
        return handled.equals(conditions.held())
                && wasWatching == isWatching()
                && conditions.update(present);
    }

    /**
     * Returns the last handled decision of each request, and the decisions after it. Without
     * events, it returns only the latest decision of each request.
     */
    private Map<String, Supplier<Optional<WebhookEvent>>> toRecord(
            Set<String> handled, boolean withEvents) {
        Map<String, Supplier<Optional<WebhookEvent>>> present = new LinkedHashMap<>();
        for (ChangeRequest request : reviews.get().requests().values()) {
            List<Decision> newestFirst = new ArrayList<>();
            int revision = request.revision();
            for (RequestEvent step : request.events().reversed()) {
                if (step.kind() == RequestEvent.Kind.REVISED) {
                    revision--;
                } else if (step.kind() == RequestEvent.Kind.APPROVED
                        || step.kind() == RequestEvent.Kind.REJECTED) {
                    Decision decision = new Decision(request, revision, step);
                    newestFirst.add(decision);
                    if (!withEvents || handled.contains(decision.topic())) {
                        break;
                    }
                }
            }
            for (Decision one : newestFirst.reversed()) {
                present.put(
                        one.topic(),
                        () -> withEvents ? Optional.of(one.event()) : Optional.empty());
            }
        }
        return present;
    }

    private static WebhookEvent waiting(ChangeRequest request) {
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
                details(request, request.revision(), request.author()));
    }

    /**
     * Returns the details of an event. Notes and reasons are left out, because people may quote
     * configuration values in them. The configurations are known only for the current revision.
     */
    private static Map<String, String> details(ChangeRequest request, int revision, String user) {
        Map<String, String> details = new HashMap<>();
        details.put("request", Long.toString(request.id()));
        details.put("revision", Integer.toString(revision));
        details.put("user", user);
        if (revision == request.revision()) {
            Phrase configs = ConfigKey.briefPhrase(request.proposal().keys());
            details.put("configs", configs.english());
            details.put("configsZh", configs.chinese());
        }
        return details;
    }
}
