package dev.pharos.server.service.webhook;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.pharos.core.webhook.Webhook;
import dev.pharos.core.webhook.WebhookEvent;
import dev.pharos.server.service.webhook.WebhookSender.Failure;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers one batch of events, usually as one message.
 *
 * <p>A chat service may reject a message because of its text, for example because a data id looks
 * like a link. Such a message must not block later events, so the delivery continues in two steps:
 *
 * <ol>
 *   <li>It sends only the number of events. If this message fails too, the text was not the cause,
 *       and the delivery fails.
 *   <li>It sends one message for each kind of event, and drops any message whose text is rejected.
 * </ol>
 *
 * <p>The class is not thread-safe.
 */
final class Delivery {
    private static final Logger LOG = LoggerFactory.getLogger(Delivery.class);

    private enum Step {
        WHOLE,
        COUNTS,
        KINDS,
        /** The delivery is complete, and the events are not sent again. */
        DONE,
        /** The events must be sent again, in a new batch. */
        FAILED
    }

    private final Webhook webhook;
    private final List<WebhookEvent> events;
    private final Deque<List<WebhookEvent>> kinds = new ArrayDeque<>();
    private Step step = Step.WHOLE;

    Delivery(Webhook webhook, List<WebhookEvent> events) {
        this.webhook = webhook;
        this.events = events;
    }

    boolean isDone() {
        return step == Step.DONE;
    }

    boolean hasFailed() {
        return step == Step.FAILED;
    }

    /**
     * Sends the next message. Returns a failure if a retry is needed, and empty otherwise. Blocks
     * the caller.
     */
    Optional<Failure> sendNext(WebhookSender sender) {
        return switch (step) {
            case WHOLE -> sendWhole(sender);
            case COUNTS -> sendCounts(sender);
            case KINDS -> sendKind(sender);
            case DONE, FAILED -> throw new IllegalStateException("the delivery has ended");
        };
    }

    private Optional<Failure> sendWhole(WebhookSender sender) {
        Optional<Failure> failure = sender.send(webhook, events);
        step = failure.map(one -> one.mayBeContent() ? Step.COUNTS : Step.FAILED).orElse(Step.DONE);
        return failure;
    }

    private Optional<Failure> sendCounts(WebhookSender sender) {
        Optional<Failure> failure = sender.sendCounts(webhook, events);
        kinds.addAll(
                events.stream()
                        .collect(groupingBy(WebhookEvent::kind, TreeMap::new, toList()))
                        .values());
        step = failure.isEmpty() ? Step.KINDS : Step.FAILED;
        return failure;
    }

    private Optional<Failure> sendKind(WebhookSender sender) {
        Optional<Failure> failure = sender.send(webhook, kinds.getFirst());
        if (failure.isPresent() && !failure.get().mayBeContent()) {
            return failure;
        }
        List<WebhookEvent> sent = kinds.removeFirst();
        failure.ifPresent(
                refusal ->
                        LOG.warn(
                                "webhook={} rejected a detailed message (events={}), so Pharos sent"
                                        + " only the number of events. Reason for the rejection:"
                                        + " {}",
                                webhook.name(),
                                sent.size(),
                                refusal.reason()));
        step = kinds.isEmpty() ? Step.DONE : Step.KINDS;
        return Optional.empty();
    }
}
