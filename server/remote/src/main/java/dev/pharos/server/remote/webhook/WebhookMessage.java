package dev.pharos.server.remote.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.webhook.Webhook;
import dev.pharos.core.webhook.WebhookEvent;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.files.Hmac;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * An HTTP request that carries events in a webhook's format.
 *
 * <p>The chat formats are for the group robots of DingTalk, Feishu and WeCom, and for the incoming
 * webhooks of Slack.
 */
record WebhookMessage(String url, Map<String, String> headers, ByteBuffer body) {
    /** The longest text that WeCom accepts. */
    private static final int WECOM_BYTES_MAX = 2_048;

    /**
     * The maximum size of a text for DingTalk, Feishu and Slack. Slack recommends at most 4,000
     * characters. DingTalk and Feishu accept about 20 KB.
     */
    private static final int CHAT_BYTES_MAX = 4_000;

    static WebhookMessage of(
            Webhook webhook, List<WebhookEvent> events, ConsoleLinks links, long nowMillis) {
        int bytesMax = webhook.format() == Webhook.Format.WECOM ? WECOM_BYTES_MAX : CHAT_BYTES_MAX;
        String text =
                webhook.format() == Webhook.Format.JSON
                        ? ""
                        : new ChatText(webhook, links).of(events, bytesMax);
        return of(webhook, events, links, text, nowMillis);
    }

    /**
     * Returns a chat message that gives only the number of events of each kind, and names no
     * configuration or service.
     */
    static WebhookMessage ofCounts(Webhook webhook, List<WebhookEvent> events, long nowMillis) {
        ChatText chat = new ChatText(webhook, ConsoleLinks.NONE);
        return of(webhook, events, ConsoleLinks.NONE, chat.counts(events), nowMillis);
    }

    private static WebhookMessage of(
            Webhook webhook,
            List<WebhookEvent> events,
            ConsoleLinks links,
            String text,
            long nowMillis) {
        return switch (webhook.format()) {
            case JSON -> json(webhook, events, links, nowMillis / 1000);
            case DINGTALK -> withBody(dingTalkUrl(webhook, nowMillis), textMessage(text));
            case FEISHU -> withBody(webhook.url(), feishuMessage(webhook, text, nowMillis / 1000));
            case WECOM -> withBody(webhook.url(), textMessage(text));
            case SLACK ->
                    withBody(
                            webhook.url(),
                            json ->
                                    json.text("text", text)
                                            .flag("mrkdwn", false)
                                            .flag("unfurl_links", false)
                                            .flag("unfurl_media", false));
        };
    }

    /**
     * Creates a message in the generic JSON format. The signature also covers the timestamp, so
     * that a receiver can reject a replayed message.
     */
    private static WebhookMessage json(
            Webhook webhook, List<WebhookEvent> events, ConsoleLinks links, long seconds) {
        BiConsumer<JsonWriter, WebhookEvent> event = (json, one) -> write(json, one, links);
        byte[] body =
                JsonWriter.object(
                        json ->
                                json.text("webhook", webhook.name())
                                        .objects("events", events, event));
        Map<String, String> headers =
                new TreeMap<>(Map.of("X-Pharos-Timestamp", Long.toString(seconds)));
        if (!webhook.secret().isEmpty()) {
            byte[] signature = hmac(webhook.secret(), seconds + "." + new String(body, UTF_8));
            headers.put("X-Pharos-Signature", "sha256=" + HexFormat.of().formatHex(signature));
        }
        return new WebhookMessage(webhook.url(), headers, ByteBuffer.wrap(body));
    }

    private static void write(JsonWriter json, WebhookEvent event, ConsoleLinks links) {
        json.text("id", event.id()).text("type", type(event)).number("at", event.atMillis());
        event.namespace().ifPresent(namespace -> json.text("namespace", namespace.id()));
        event.details().forEach(json::text);
        links.of(event).ifPresent(link -> json.text("url", link));
    }

    private static Consumer<JsonWriter> textMessage(String text) {
        return json ->
                json.text("msgtype", "text").object("text", inner -> inner.text("content", text));
    }

    /** Appends DingTalk's timestamp and HMAC signature to the URL, if the webhook has a secret. */
    private static String dingTalkUrl(Webhook webhook, long millis) {
        if (webhook.secret().isEmpty()) {
            return webhook.url();
        }
        String sign =
                Base64.getEncoder()
                        .encodeToString(hmac(webhook.secret(), millis + "\n" + webhook.secret()));
        String query = "timestamp=" + millis + "&sign=" + URLEncoder.encode(sign, UTF_8);
        return webhook.url() + (webhook.url().contains("?") ? "&" : "?") + query;
    }

    /**
     * Creates a message for Feishu. Its signature is in the body. The signature is the HMAC of an
     * empty text, with the timestamp and the secret as the key.
     */
    private static Consumer<JsonWriter> feishuMessage(Webhook webhook, String text, long seconds) {
        return json -> {
            if (!webhook.secret().isEmpty()) {
                byte[] sign = hmac(seconds + "\n" + webhook.secret(), "");
                json.text("timestamp", Long.toString(seconds))
                        .text("sign", Base64.getEncoder().encodeToString(sign));
            }
            json.text("msg_type", "text").object("content", inner -> inner.text("text", text));
        };
    }

    private static WebhookMessage withBody(String url, Consumer<JsonWriter> members) {
        return new WebhookMessage(url, Map.of(), ByteBuffer.wrap(JsonWriter.object(members)));
    }

    private static byte[] hmac(String key, String text) {
        return Hmac.sha256(key.getBytes(UTF_8), text);
    }

    /**
     * Returns the event's type name. For a gray release, the name begins with {@code gray.} instead
     * of {@code config.}, so that receivers do not mistake a stopped gray release for a removed
     * configuration.
     */
    private static String type(WebhookEvent event) {
        String type = event.type().name().toLowerCase(Locale.ROOT).replace('_', '.');
        return event.detail("gray").isEmpty() ? type : type.replace("config.", "gray.");
    }
}
