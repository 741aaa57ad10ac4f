package dev.pharos.server.service.webhook;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.webhook.Webhook;
import dev.pharos.core.webhook.WebhookEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Sends messages to the receivers of webhooks. Implementations are thread-safe. */
public interface WebhookSender {
    /**
     * Describes why a receiver did not accept a message.
     *
     * @param phrase the error message, which contains no secrets
     * @param mayBeContent whether a chat service may have rejected the message because of its text
     * @param retryAfter how long the receiver asked the sender to wait, or zero if it did not say
     */
    record Failure(Phrase phrase, boolean mayBeContent, Duration retryAfter) {
        public String reason() {
            return phrase.english();
        }
    }

    /**
     * Sends events as one message. Returns the failure, or empty if the message was accepted.
     * Blocks for at most a few seconds.
     */
    Optional<Failure> send(Webhook webhook, List<WebhookEvent> events);

    /**
     * Sends a chat message that only says how many events there are. It is used after the chat
     * service has rejected the full text. The result has the same meaning as in {@link #send}.
     */
    Optional<Failure> sendCounts(Webhook webhook, List<WebhookEvent> events);

    /** Checks a URL without connecting to it. Returns the reason why it cannot be used, if any. */
    Optional<String> refusal(WebhookUrl url);
}
