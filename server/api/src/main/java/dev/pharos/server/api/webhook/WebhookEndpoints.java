package dev.pharos.server.api.webhook;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACES;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.endpoint.VersionDigests.EXPECTED;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.webhook.DeliveryStatus;
import dev.pharos.core.webhook.Webhook;
import dev.pharos.core.webhook.WebhookEvent;
import dev.pharos.core.webhook.WebhookView;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.service.webhook.WebhookService;
import dev.pharos.server.service.webhook.WebhookService.Values;
import java.net.URL;
import java.util.List;
import java.util.Optional;

/** Manages webhooks. Nacos has no such endpoints. */
public record WebhookEndpoints(WebhookService webhooks) implements Endpoints {

    private static final Param<String> NAME = text("name").required();
    private static final Param<Optional<String>> URL =
            text("url")
                    .about(
                            "The URL that receives the messages. Required for a new webhook. Send"
                                    + " this parameter in the request body. The API never shows the"
                                    + " full URL again.")
                    .optional();
    private static final Param<Optional<Webhook.Format>> FORMAT =
            text("format").oneOf(Webhook.Format.class).optional();
    private static final Param<Optional<String>> SECRET =
            raw("secret")
                    .about(
                            "The key for signing messages. Leave it empty to send unsigned"
                                    + " messages.")
                    .as(String::strip)
                    .optional();
    private static final Param<Optional<List<WebhookEvent.Kind>>> EVENTS =
            raw("events")
                    .about(
                            "The kinds of events to send, as a comma-separated list of config,"
                                    + " request, service and finding.")
                    .as(list -> CommaList.parse(list).stream().map(WebhookEndpoints::kind).toList())
                    .optional();
    private static final Param<Optional<Webhook.Language>> LANGUAGE =
            text("language").oneOf(Webhook.Language.class).optional();
    private static final Param<Values> VALUES =
            Param.of(WebhookEndpoints::values, URL, FORMAT, SECRET, EVENTS, NAMESPACES, LANGUAGE);

    /**
     * A webhook without its secrets, and the state of its deliveries.
     *
     * @param origin the URL up to its port. The rest is not shown, because it may contain a token.
     * @param signed whether the webhook has a secret
     * @param namespaces empty for all namespaces
     * @param lastSuccessAt milliseconds since 1970, or 0 for never
     * @param lastFailureAt milliseconds since 1970, or 0 for never
     * @param failures the number of attempts that have failed since the last success
     * @param waiting the number of events that are not delivered yet
     * @param dropped the number of events that were given up
     */
    @JsonTypeName("Webhook")
    public record WebhookStatus(
            String name,
            String digest,
            String origin,
            Webhook.Format format,
            boolean signed,
            List<WebhookEvent.Kind> events,
            List<Namespace> namespaces,
            Webhook.Language language,
            long lastSuccessAt,
            long lastFailureAt,
            Phrase lastFailure,
            int failures,
            int waiting,
            long dropped) {}

    /**
     * The result of a test message.
     *
     * @param failure empty if the message was delivered
     */
    public record WebhookTest(boolean delivered, Phrase failure) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(ADMIN, "Lists the webhooks with their delivery status")
                        .atOps("/webhook")
                        .answersList(WebhookStatus.class, this::list),
                post(ADMIN, "Adds a webhook")
                        .atOps("/webhook")
                        .takes(NAME, VALUES)
                        .confirms(r -> webhooks.add(r.caller(), r.get(NAME), r.get(VALUES))),
                put(ADMIN, "Changes only the given settings of a webhook")
                        .atOps("/webhook")
                        .takes(NAME, VALUES, EXPECTED)
                        .confirms(r -> webhooks.change(r.caller(), r.get(NAME), r.get(VALUES))),
                delete(ADMIN, "Removes a webhook")
                        .atOps("/webhook")
                        .takes(NAME, EXPECTED)
                        .confirms(r -> webhooks.remove(r.caller(), r.get(NAME))),
                post(
                                ADMIN,
                                "Sends a test message, and returns whether the "
                                        + "receiver has accepted it")
                        .atOps("/webhook/test")
                        .takes(NAME)
                        .answers(WebhookTest.class, this::test));
    }

    private static Values values(Request r) {
        return new Values(
                r.get(URL),
                r.get(FORMAT),
                r.get(SECRET),
                r.get(EVENTS),
                r.get(NAMESPACES),
                r.get(LANGUAGE));
    }

    private List<WebhookStatus> list(Request request) {
        WebhookView view = webhooks.list(request.caller());
        return view.entries().values().stream()
                .map(one -> status(one.webhook(), one.status(), view))
                .toList();
    }

    private static WebhookStatus status(Webhook webhook, DeliveryStatus status, WebhookView view) {
        return new WebhookStatus(
                webhook.name(),
                webhook.digest(),
                webhook.origin(),
                webhook.format(),
                !webhook.secret().isEmpty(),
                webhook.kinds(),
                webhook.namespaces(),
                webhook.language(),
                status.successMillis(),
                status.failureMillis(),
                ForeignText.ofStored(status.failure()),
                status.failures(),
                view.waiting(webhook.name()).size(),
                status.dropped());
    }

    private WebhookTest test(Request request) {
        Optional<Phrase> failure = webhooks.test(request.caller(), request.get(NAME));
        return new WebhookTest(failure.isEmpty(), failure.orElse(Phrase.EMPTY));
    }

    private static WebhookEvent.Kind kind(String word) {
        Phrase expected = new Phrase("config, request, service or finding");
        return Field.constant(WebhookEvent.Kind.class, "events", word, expected);
    }
}
