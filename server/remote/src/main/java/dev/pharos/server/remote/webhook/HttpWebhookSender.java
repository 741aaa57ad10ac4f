package dev.pharos.server.remote.webhook;

import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.webhook.Webhook;
import dev.pharos.core.webhook.WebhookEvent;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.webhook.WebhookSender;
import dev.pharos.server.service.webhook.WebhookUrl;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.server.spi.NodeRuntime;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Posts webhook messages to addresses in the allowed networks, and checks the responses. */
public record HttpWebhookSender(
        NodeRuntime runtime, AllowedNetworks networks, Duration timeout, ConsoleLinks links)
        implements WebhookSender {
    private static final int REASON_MAX = 300;

    /**
     * The minimum length of a token in a webhook's URL. Error messages mask each part of the URL
     * that is at least this long. Shorter parts are ordinary words such as {@code send}.
     */
    private static final int TOKEN_MIN = 6;

    @Override
    public Optional<Failure> send(Webhook webhook, List<WebhookEvent> events) {
        return post(webhook, WebhookMessage.of(webhook, events, links, runtime.millis()));
    }

    @Override
    public Optional<Failure> sendCounts(Webhook webhook, List<WebhookEvent> events) {
        return post(webhook, WebhookMessage.ofCounts(webhook, events, runtime.millis()));
    }

    private Optional<Failure> post(Webhook webhook, WebhookMessage message) {
        try {
            ReceiverResponse response =
                    new HttpPost(runtime, this::isAllowed, timeout).send(message);
            boolean mayBeContent =
                    webhook.format() != Webhook.Format.JSON
                            && response.isVerdict()
                            && !isBusy(webhook.format(), response);
            return failure(webhook.format(), response)
                    .map(reason -> withoutSecrets(reason, webhook))
                    .map(reason -> new Failure(reason, mayBeContent, response.retryAfter()));
        } catch (IOException | IllegalArgumentException e) {
            String text = Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
            Phrase reason = ForeignText.of(text, e);
            return Optional.of(new Failure(withoutSecrets(reason, webhook), false, Duration.ZERO));
        }
    }

    @Override
    public Optional<String> refusal(WebhookUrl url) {
        try {
            return Optional.of(InetAddress.ofLiteral(url.host()))
                    .filter(address -> !isAllowed(address))
                    .map(address -> outside(address).english());
        } catch (IllegalArgumentException _) {
            // The host is a name and not an IP address. Its addresses are checked later, each time
            // a message is sent.
            return Optional.empty();
        }
    }

    /**
     * Checks an address against the allowed networks. 0.0.0.0 is always refused, because a
     * connection to it reaches this machine even if loopback addresses are not allowed.
     */
    private boolean isAllowed(InetAddress address) {
        return !address.isAnyLocalAddress() && networks.contains(address);
    }

    static Phrase outside(InetAddress address) {
        return new Phrase("{address} is outside pharos.webhooks.allowed-networks")
                .with("address", address.getHostAddress());
    }

    /**
     * Returns why a delivery failed, or empty if it succeeded. The result never contains the whole
     * response body, only the error text of a chat service. Otherwise a user could point a webhook
     * at an internal server, and read its responses in the error messages.
     */
    private static Optional<Phrase> failure(Webhook.Format format, ReceiverResponse response) {
        int status = response.status();
        if (status / 100 == 3) {
            return Optional.of(
                    new Phrase("status {status}; redirects are not followed")
                            .with("status", status));
        }
        String word = response.body().strip();
        Optional<Phrase> error =
                switch (format) {
                    case JSON -> Optional.empty();
                    case DINGTALK, WECOM -> error(fields(response), "errcode", "errmsg");
                    case FEISHU -> error(fields(response), "code", "msg");
                    case SLACK ->
                            Optional.of(Phrase.of(word))
                                    .filter(_ -> status / 100 != 2 && word.matches("[a-z_]{1,60}"));
                };
        if (status / 100 == 2) {
            return error;
        }
        return Optional.of(
                error.isPresent()
                        ? new Phrase("status {status}: {answer}")
                                .with("status", status)
                                .with("answer", error.get())
                        : new Phrase("status {status}").with("status", status));
    }

    /** Returns the JSON object in the body, or an empty object for any other body. */
    private static JsonObject fields(ReceiverResponse response) {
        return Json.read(response.body()).orElse(JsonObject.EMPTY);
    }

    /** Returns whether the body has an error code that means "rate limited" or "service busy". */
    private static boolean isBusy(Webhook.Format format, ReceiverResponse response) {
        String code =
                fields(response)
                        .scalar(format == Webhook.Format.FEISHU ? "code" : "errcode")
                        .orElse("");
        String body = response.body().toLowerCase(Locale.ROOT);
        return switch (format) {
            case JSON, SLACK -> false;
            case DINGTALK -> Set.of("-1", "90030", "130101", "410100").contains(code);
            case WECOM -> Set.of("-1", "45009", "45033").contains(code);
            // Feishu uses the code 9499 both for rate limits and for bad requests, so also check
            // the error text.
            case FEISHU ->
                    code.equals("11232") || (code.equals("9499") && body.contains("too many"));
        };
    }

    /**
     * Returns the error in a chat service's response body, or empty if it reports success.
     * DingTalk, Feishu and WeCom report failures and rate limits with status 200 and an error code.
     */
    private static Optional<Phrase> error(JsonObject answer, String codeName, String textName) {
        // Earlier versions of Feishu send the result code only in the field StatusCode.
        Optional<String> code = answer.scalar(codeName).or(() -> answer.scalar("StatusCode"));
        if (code.isEmpty()) {
            return Optional.of(
                    new Phrase(
                                    "the answer has no {field}; check that the format of the"
                                            + " webhook matches the chat service")
                            .with("field", codeName));
        }
        String text = answer.scalar(textName).orElse("");
        return code.filter(one -> !one.equals("0"))
                .map(one -> ForeignText.of(codeName + " " + one + ": " + text));
    }

    /**
     * Masks secrets in a failure reason: the webhook's secret, and the tokens in its URL. This is
     * needed because a receiver that refuses a token often quotes the token. Also shortens a long
     * reason.
     */
    private static Phrase withoutSecrets(Phrase phrase, Webhook webhook) {
        String reason = phrase.english();
        String text = webhook.secret().isEmpty() ? reason : reason.replace(webhook.secret(), "***");
        for (String part : webhook.url().substring(webhook.origin().length()).split("[/?&=]", -1)) {
            text = part.length() < TOKEN_MIN ? text : text.replace(part, "***");
        }
        text = text.replaceAll("[\\p{Cc}\\p{Cf}]", " ");
        text = text.length() <= REASON_MAX ? text : text.substring(0, REASON_MAX) + "…";
        // The values of the phrase still hold whatever was removed from its text.
        return text.equals(reason) ? phrase : ForeignText.of(text);
    }
}
