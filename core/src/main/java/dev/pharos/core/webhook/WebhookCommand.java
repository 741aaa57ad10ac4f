package dev.pharos.core.webhook;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.Declaration.Audit;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Right;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A command that changes a webhook or the event queue. Administrators change webhooks, and nodes
 * change the queue.
 */
public sealed interface WebhookCommand extends Command<WebhookOutcome> {
    /**
     * Adds or replaces a webhook. Events that are queued for the webhook are kept.
     *
     * @param start the current end of the configuration history. If no webhook receives
     *     configuration events yet, events are created from this position on.
     */
    record Save(Webhook webhook, boolean isNew, HistoryCursor start) implements WebhookCommand {
        @Override
        public Declaration declaration() {
            return declared(Audit.TRAIL, () -> (isNew ? "add" : "change") + "-webhook " + webhook);
        }
    }

    /** Removes a webhook and the events that are queued for it. */
    record Remove(String name) implements WebhookCommand {
        @Override
        public Declaration declaration() {
            return declared(Audit.TRAIL, () -> "remove-webhook name=" + name);
        }
    }

    /**
     * Queues the events for the configuration history between {@code from} and {@code to}, and
     * records that the history has been processed up to {@code to}. Does nothing if the recorded
     * position is no longer {@code from}.
     */
    record Advance(HistoryCursor from, HistoryCursor to, List<WebhookEvent> events, long atMillis)
            implements WebhookCommand {
        public Advance {
            events = List.copyOf(events);
        }

        @Override
        public Declaration declaration() {
            return declared(Audit.LOG_FILE, () -> "queue-events count=" + events.size());
        }
    }

    /**
     * Records that ongoing situations, such as a gray release or a service without healthy
     * instances, have begun or ended.
     *
     * @param observer the name of the node or component that has noticed the changes
     */
    record Observe(String observer, List<Transition> transitions, long atMillis)
            implements WebhookCommand {
        public Observe {
            transitions = List.copyOf(transitions);
        }

        @Override
        public Declaration declaration() {
            return declared(Audit.LOG_FILE, () -> "observe-conditions count=" + transitions.size());
        }
    }

    /**
     * The beginning or the end of an ongoing situation, such as a service without healthy
     * instances. Several nodes may report the same situation.
     *
     * @param event the event to queue. For a beginning, it is queued only when the first node
     *     reports the situation. For an end, it is queued only when no node reports the situation
     *     any more.
     */
    record Transition(String topic, boolean holds, Optional<WebhookEvent> event) {}

    /**
     * Records an attempt to deliver all events up to the number {@code upTo}.
     *
     * @param failure the reason why the attempt failed, or empty if the receiver accepted the
     *     events
     */
    record RecordAttempt(String name, long upTo, Optional<String> failure, long atMillis)
            implements WebhookCommand {
        @Override
        public Declaration declaration() {
            return declared(Audit.LOG_FILE, () -> "record-delivery webhook=" + name);
        }
    }

    private static Declaration declared(Audit audit, Supplier<String> line) {
        return new Declaration(FeatureLevel.REVIEW, new Right.Admin("webhooks"), audit, line);
    }
}
