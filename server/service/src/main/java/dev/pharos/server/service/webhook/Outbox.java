package dev.pharos.server.service.webhook;

import dev.pharos.core.webhook.Webhook;
import dev.pharos.core.webhook.WebhookCommand;
import dev.pharos.core.webhook.WebhookEvent;
import dev.pharos.core.webhook.WebhookView;
import dev.pharos.core.webhook.WebhookView.Queued;
import dev.pharos.server.service.webhook.WebhookSender.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the queued events of one webhook in order, with exponential backoff after failures.
 *
 * <p>{@link #run} blocks, and must not be called concurrently. Any thread may call {@link
 * #addDirect}.
 */
final class Outbox {
    private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);

    private static final Duration BACKOFF_MAX = Duration.ofMinutes(1);
    private static final int JSON_EVENTS_MAX = 500;
    private static final int DIRECT_MAX = 256;

    private final String name;
    private final WebhookLog log;
    private final WebhookSender sender;
    private final ChatPace pace;

    /** The events that could not be queued in the replicated log. This node sends them itself. */
    private final Queue<WebhookEvent> direct = new ArrayBlockingQueue<>(DIRECT_MAX);

    /**
     * A successful delivery that is not recorded in the replicated log yet. It is kept here so that
     * the same events are not sent again.
     */
    private Optional<WebhookCommand.RecordAttempt> unrecorded = Optional.empty();

    private Optional<Webhook> tried = Optional.empty();
    private int failures;
    private long dueMillis;

    /**
     * Whether a chat message is waiting for the rate limit. If so, {@link #dueMillis} is the time
     * that {@link ChatPace} has reserved for it.
     */
    private boolean hasTurn;

    /** A batch of events that needs several messages, of which only some have been sent. */
    private Optional<Batch> unfinished = Optional.empty();

    /**
     * Events that are delivered together.
     *
     * @param upTo the number of the last event that comes from the replicated log, or 0 if there is
     *     no such event
     * @param directCount how many of the events come from {@link #direct}
     */
    private record Batch(Delivery delivery, long upTo, int directCount) {}

    Outbox(String name, WebhookLog log, WebhookSender sender, ChatPace pace) {
        this.name = name;
        this.log = log;
        this.sender = sender;
        this.pace = pace;
    }

    void addDirect(WebhookEvent event) {
        if (!direct.offer(event)) {
            LOG.warn(
                    "a message about a problem (finding) is not sent to webhook={}, because this"
                            + " node's queue for the webhook is full: it holds {} findings",
                    name,
                    DIRECT_MAX);
        }
    }

    /**
     * Sends all messages that are due. Only the leader sends the events that are queued in the
     * replicated log.
     */
    void run(BooleanSupplier leads) {
        boolean hasSent = true;
        while (hasSent) {
            if (unrecorded.isPresent() && log.append(unrecorded.get())) {
                unrecorded = Optional.empty();
            }
            hasSent =
                    log.view()
                            .entries()
                            .get(name)
                            .map(WebhookView.Entry::webhook)
                            .filter(this::isDue)
                            .map(webhook -> send(webhook, leads.getAsBoolean()))
                            .orElse(false);
        }
    }

    /**
     * Returns whether it is time for the next attempt. If the webhook was edited, the backoff is
     * reset.
     */
    private boolean isDue(Webhook webhook) {
        if (!tried.equals(Optional.of(webhook))) {
            tried = Optional.of(webhook);
            failures = 0;
            hasTurn = false;
            unfinished = Optional.empty();
            dueMillis = log.runtime().steadyMillis();
        }
        return log.runtime().steadyMillis() >= dueMillis;
    }

    /** Sends one message, and returns whether the next one may follow at once. */
    private boolean send(Webhook webhook, boolean isLeading) {
        unfinished = unfinished.filter(batch -> isLeading || batch.upTo() == 0);
        Optional<Batch> next = unfinished.or(() -> collect(webhook, isLeading));
        if (next.isEmpty()) {
            hasTurn = false;
            return false;
        }
        if (isChat(webhook) && !takeTurn(webhook)) {
            return false;
        }
        Batch batch = next.get();
        Delivery delivery = batch.delivery();
        Optional<Failure> failure = delivery.sendNext(sender);
        unfinished = next.filter(_ -> !delivery.isDone() && !delivery.hasFailed());
        if (failure.isPresent()) {
            backOff(batch, failure.get());
        } else if (delivery.isDone()) {
            finish(batch);
        }
        return failure.isEmpty();
    }

    private static boolean isChat(Webhook webhook) {
        return webhook.format() != Webhook.Format.JSON;
    }

    private long lastSent() {
        return unrecorded.map(WebhookCommand.RecordAttempt::upTo).orElse(0L);
    }

    private Optional<Batch> collect(Webhook webhook, boolean isLeading) {
        long sent = lastSent();
        List<Queued> queued =
                isLeading
                        ? log.view().waiting(name).stream()
                                .filter(one -> one.number() > sent)
                                .limit(isChat(webhook) ? Long.MAX_VALUE : JSON_EVENTS_MAX)
                                .toList()
                        : List.of();
        List<WebhookEvent> own = List.copyOf(direct);
        List<WebhookEvent> events =
                Stream.concat(queued.stream().map(Queued::event), own.stream()).toList();
        long upTo = queued.isEmpty() ? 0 : queued.getLast().number();
        return events.isEmpty()
                ? Optional.empty()
                : Optional.of(new Batch(new Delivery(webhook, events), upTo, own.size()));
    }

    /**
     * Returns whether the rate limit of the chat robot allows a message now. If not, reserves a
     * later time for the message.
     */
    private boolean takeTurn(Webhook webhook) {
        long now = log.runtime().steadyMillis();
        if (!hasTurn) {
            dueMillis = pace.reserve(webhook.url(), now);
        }
        hasTurn = dueMillis > now;
        return !hasTurn;
    }

    private void backOff(Batch batch, Failure failure) {
        if (failures == 0) {
            LOG.warn(
                    "delivery to webhook={} failed and will be retried: {}",
                    name,
                    failure.reason());
        }
        long backoff = Math.min(1_000L << Math.min(failures++, 10), BACKOFF_MAX.toMillis());
        dueMillis =
                log.runtime().steadyMillis() + Math.max(backoff, failure.retryAfter().toMillis());
        log.append(attempt(batch, Optional.of(failure.phrase().encode())));
    }

    private void finish(Batch batch) {
        if (failures > 0) {
            LOG.info("webhook={} works again, after {} failures", name, failures);
        }
        failures = 0;
        for (int i = 0; i < batch.directCount(); i++) {
            direct.remove();
        }
        unrecorded = Optional.of(attempt(batch, Optional.empty()));
    }

    private WebhookCommand.RecordAttempt attempt(Batch batch, Optional<String> failure) {
        return new WebhookCommand.RecordAttempt(
                name, Math.max(batch.upTo(), lastSent()), failure, log.runtime().millis());
    }
}
