package dev.pharos.server.service.webhook;

import dev.pharos.core.webhook.Webhook;
import dev.pharos.core.webhook.WebhookEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Sends messages to the receivers of webhooks. Thread: any. */
public interface WebhookSender {
    /**
     * Why a receiver has not accepted a message.
     *
     * @param reason without any secret
     * @param mayBeContent whether a chat service has read the message and refused it
     * @param retryAfter how long the receiver wants the sender to wait; zero if it does not say
     */
    record Failure(String reason, boolean mayBeContent, Duration retryAfter) {}

    /** Sends events as one message; empty if it was accepted. Blocks for some seconds at most. */
    Optional<Failure> send(Webhook webhook, List<WebhookEvent> events);

    /** Like {@link #send}, but tells a chat only how many events its service has refused. */
    Optional<Failure> sendCounts(Webhook webhook, List<WebhookEvent> events);

    /** Returns why nothing can be sent to a URL, as far as that shows without a connection. */
    Optional<String> refusal(WebhookUrl url);
}
