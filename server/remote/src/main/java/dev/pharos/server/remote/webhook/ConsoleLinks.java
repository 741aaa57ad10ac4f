package dev.pharos.server.remote.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.webhook.WebhookEvent;
import java.net.URLEncoder;
import java.util.Optional;

/**
 * Creates the links from webhook messages to pages of the console.
 *
 * @param consoleUrl the address of the console in a browser, or an empty string for no links
 */
public record ConsoleLinks(String consoleUrl) {
    public static final ConsoleLinks NONE = new ConsoleLinks("");

    /**
     * Returns the link for an event, or empty if the event is not about a change request. The
     * values in the link are URL-encoded, so they cannot add a mention or a line to a chat message.
     */
    Optional<String> of(WebhookEvent event) {
        if (consoleUrl.isEmpty() || event.kind() != WebhookEvent.Kind.REQUEST) {
            return Optional.empty();
        }
        String namespace = event.namespace().orElse(Namespace.PUBLIC).id();
        return Optional.of(
                consoleUrl
                        + (consoleUrl.endsWith("/") ? "" : "/")
                        + "#/requests/detail?namespaceId="
                        + URLEncoder.encode(namespace, UTF_8)
                        + "&id="
                        + URLEncoder.encode(event.detail("request"), UTF_8));
    }
}
