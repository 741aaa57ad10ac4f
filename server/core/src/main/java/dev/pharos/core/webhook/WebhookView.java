package dev.pharos.core.webhook;

import dev.pharos.core.memory.ImmutableTreeMap;
import java.util.List;

/**
 * An immutable view of the webhooks and their queued events.
 *
 * @param entries the webhooks by name
 * @param queue the queued events by number
 * @param conditions the ongoing situations that nodes have reported, by topic
 * @param lastNumber the number of the last event that was queued. It only increases.
 */
public record WebhookView(
        ImmutableTreeMap<String, Entry> entries,
        ImmutableTreeMap<Long, Queued> queue,
        ImmutableTreeMap<String, Condition> conditions,
        HistoryCursor cursor,
        long lastNumber) {
    /** The state before the first command. */
    public static final WebhookView EMPTY =
            new WebhookView(
                    ImmutableTreeMap.empty(),
                    ImmutableTreeMap.empty(),
                    ImmutableTreeMap.empty(),
                    HistoryCursor.NONE,
                    0);

    /** A webhook with its delivery status. */
    public record Entry(Webhook webhook, DeliveryStatus status) {}

    /** A queued event, with the names of the webhooks that have not received it yet. */
    public record Queued(long number, WebhookEvent event, List<String> recipients) {
        public Queued {
            recipients = List.copyOf(recipients);
        }
    }

    /**
     * An ongoing problem, such as a full disk or a service without healthy instances. It causes
     * only one event, even if several nodes report it.
     *
     * @param observers the nodes that currently report the problem
     */
    public record Condition(String topic, List<String> observers) {
        public Condition {
            observers = List.copyOf(observers);
        }
    }

    /** Returns whether any webhook subscribes to this kind of event. */
    public boolean wants(WebhookEvent.Kind kind) {
        return entries.values().stream().anyMatch(one -> one.webhook().kinds().contains(kind));
    }

    /** Returns the events that are queued for a webhook, oldest first. */
    public List<Queued> waiting(String name) {
        return queue.values().stream().filter(one -> one.recipients().contains(name)).toList();
    }

    public WebhookView with(Entry entry) {
        return new WebhookView(
                entries.with(entry.webhook().name(), entry), queue, conditions, cursor, lastNumber);
    }

    /**
     * Returns a copy in which this event is added or replaced. The event is removed if it has no
     * recipients.
     */
    public WebhookView with(Queued one) {
        var next =
                one.recipients().isEmpty()
                        ? queue.without(one.number())
                        : queue.with(one.number(), one);
        return new WebhookView(
                entries, next, conditions, cursor, Math.max(lastNumber, one.number()));
    }

    /**
     * Returns a copy in which the condition is added or replaced. A condition without observers is
     * removed.
     */
    public WebhookView with(Condition one) {
        var next =
                one.observers().isEmpty()
                        ? conditions.without(one.topic())
                        : conditions.with(one.topic(), one);
        return new WebhookView(entries, queue, next, cursor, lastNumber);
    }

    public WebhookView with(HistoryCursor next, long number) {
        return new WebhookView(entries, queue, conditions, next, number);
    }

    WebhookView without(String name) {
        return new WebhookView(entries.without(name), queue, conditions, cursor, lastNumber);
    }
}
