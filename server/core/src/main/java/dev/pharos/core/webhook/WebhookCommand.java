package dev.pharos.core.webhook;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.Declaration.Audit;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Right;
import dev.pharos.core.model.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A command that changes a webhook or the event queue. Administrators change webhooks, and nodes
 * change the queue.
 */
public sealed interface WebhookCommand extends Command<Outcome> {
    @Override
    default Declaration declaration() {
        return switch (this) {
            case Save save -> declared(Audit.TRAIL, save::describe);
            case Remove(String name) ->
                    declared(
                            Audit.TRAIL,
                            () -> new Phrase("remove-webhook name={name}").with("name", name));
            case Advance advance ->
                    declared(Audit.LOG_FILE, () -> "queue-events count=" + advance.events().size());
            case Observe observe ->
                    declared(
                            Audit.LOG_FILE,
                            () -> "observe-conditions count=" + observe.transitions().size());
            case RecordAttempt attempt ->
                    declared(Audit.LOG_FILE, () -> "record-delivery webhook=" + attempt.name());
        };
    }

    /**
     * Adds or replaces a webhook. Events that are queued for the webhook are kept.
     *
     * @param start the current end of the configuration history. If this is the first webhook for
     *     configuration changes, only history rows after {@code start} cause events.
     */
    record Save(Webhook webhook, boolean isNew, HistoryCursor start) implements WebhookCommand {
        private Phrase describe() {
            return (isNew
                            ? new Phrase("add-webhook {webhook}")
                            : new Phrase("change-webhook {webhook}"))
                    .with("webhook", webhook.describe());
        }
    }

    /** Removes a webhook and the events that are queued for it. */
    record Remove(String name) implements WebhookCommand {}

    /**
     * Queues webhook events for new rows of the configuration history, and moves the history cursor
     * from {@code from} to {@code to}. The cursor marks the rows that already have events. Does
     * nothing if the cursor is not at {@code from}.
     */
    record Advance(HistoryCursor from, HistoryCursor to, List<WebhookEvent> events, long atMillis)
            implements WebhookCommand {
        public Advance {
            events = List.copyOf(events);
        }
    }

    /**
     * Records that ongoing situations, such as a gray release or a service without healthy
     * instances, have begun or ended. The command needs the highest feature level of its events.
     *
     * @param observer the name of the node or component that has noticed the changes
     */
    record Observe(String observer, List<Transition> transitions, long atMillis)
            implements WebhookCommand {
        public Observe {
            transitions = List.copyOf(transitions);
        }
    }

    /**
     * The beginning or the end of an ongoing situation, such as a service without healthy
     * instances. Several nodes may report the same situation.
     *
     * @param event the event to queue. A begin event is queued when the first node reports the
     *     beginning. An end event is queued when the last node reports the end.
     */
    record Transition(String topic, boolean holds, Optional<WebhookEvent> event) {}

    /**
     * Records an attempt to deliver all events up to the number {@code upTo}.
     *
     * @param failure the reason why the attempt failed, or empty if the receiver accepted the
     *     events
     */
    record RecordAttempt(String name, long upTo, Optional<String> failure, long atMillis)
            implements WebhookCommand {}

    private static Declaration declared(Audit audit, Supplier<?> line) {
        return new Declaration(
                FeatureLevel.BASE, new Right.Admin(new Phrase("webhooks")), audit, line);
    }
}
