package dev.pharos.server.remote.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.Language;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.webhook.Webhook;
import dev.pharos.core.webhook.WebhookEvent;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Formats webhook events as the plain text of one chat message. If some events do not fit, the
 * message says how many events were left out.
 */
record ChatText(Webhook webhook, ConsoleLinks links) {
    private static final int LINE_BYTES_MAX = 900;

    /** The space reserved for the lines that say how many events were left out. */
    private static final int RESERVED_BYTES = 250;

    /**
     * The first line of every message. A DingTalk or Feishu robot can be set to accept only
     * messages that contain a keyword, and this word can serve as that keyword.
     */
    private static final String KEYWORD = "Pharos";

    private static final Phrase REFUSED =
            new Phrase(
                    "The chat service has refused a message with event details, so Pharos sends"
                            + " only the number of events. If the details do not arrive later, see"
                            + " the Pharos console.");

    private static final Pattern INVISIBLE =
            Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]");

    /**
     * Returns the text of a chat message for the events. If not all events fit, each kind of event
     * gets about the same number of lines. For example, the many events of a large import cannot
     * push out an alert.
     */
    String of(List<WebhookEvent> events, int bytesMax) {
        Map<WebhookEvent.Kind, Deque<WebhookEvent>> left = new EnumMap<>(WebhookEvent.Kind.class);
        events.forEach(one -> left.computeIfAbsent(one.kind(), _ -> new ArrayDeque<>()).add(one));
        Map<WebhookEvent.Kind, List<String>> shown = new EnumMap<>(WebhookEvent.Kind.class);
        int room = bytesMax - RESERVED_BYTES;
        for (int before = 0; before != room; ) {
            before = room;
            for (var kind : left.entrySet()) {
                String line = kind.getValue().isEmpty() ? "" : entry(kind.getValue().getFirst());
                if (!line.isEmpty() && bytes(line) < room) {
                    room -= bytes(line) + 1;
                    kind.getValue().removeFirst();
                    shown.computeIfAbsent(kind.getKey(), _ -> new ArrayList<>()).add(line);
                }
            }
        }
        List<String> lines = new ArrayList<>(List.of(KEYWORD));
        left.forEach(
                (kind, others) -> {
                    lines.addAll(shown.getOrDefault(kind, List.of()));
                    if (!others.isEmpty()) {
                        lines.add(inLanguage(more(kind).with("n", others.size())));
                    }
                });
        return String.join("\n", lines);
    }

    /**
     * Returns a text that gives only the number of events of each kind, and names no configuration
     * or service. This text is sent after a chat service has refused the full text.
     */
    String counts(List<WebhookEvent> events) {
        List<String> lines = new ArrayList<>(List.of(KEYWORD, inLanguage(REFUSED)));
        Map<Phrase, Integer> counts = new LinkedHashMap<>();
        events.stream()
                .map(WebhookEvent::type)
                .sorted()
                .forEach(type -> counts.merge(counted(type), 1, Integer::sum));
        counts.forEach((label, count) -> lines.add(inLanguage(label.with("n", count))));
        return String.join("\n", lines);
    }

    private static Phrase counted(WebhookEvent.Type type) {
        return switch (type) {
            case CONFIG_PUBLISHED, CONFIG_REMOVED -> new Phrase("Configuration changes: {n}");
            case REQUEST_WAITING -> new Phrase("Change requests waiting for review: {n}");
            case REQUEST_APPROVED -> new Phrase("Approved change requests: {n}");
            case REQUEST_REJECTED -> new Phrase("Rejected change requests: {n}");
            case SERVICE_DOWN -> new Phrase("Services without a usable instance: {n}");
            case FINDING_REPORTED, WEBHOOK_TEST -> new Phrase("Findings: {n}");
        };
    }

    private static Phrase more(WebhookEvent.Kind kind) {
        return switch (kind) {
            case CONFIG -> new Phrase("… and {n} more configuration changes");
            case REQUEST -> new Phrase("… and {n} more change requests");
            case SERVICE -> new Phrase("… and {n} more services");
            case FINDING -> new Phrase("… and {n} more findings");
        };
    }

    /** Returns the line of an event. If the event has a link, the link follows on its own line. */
    private String entry(WebhookEvent event) {
        return line(event) + links.of(event).map(link -> "\n" + escaped(link)).orElse("");
    }

    private String line(WebhookEvent event) {
        String line = inert(inLanguage(sentence(event)));
        if (bytes(line) <= LINE_BYTES_MAX) {
            return line;
        }
        CharBuffer fitting = CharBuffer.wrap(line);
        UTF_8.newEncoder().encode(fitting, ByteBuffer.allocate(LINE_BYTES_MAX), true);
        return line.substring(0, fitting.position()) + "…";
    }

    private static Phrase sentence(WebhookEvent event) {
        String place =
                event.namespace().map(Namespace::id).orElse("") + "/" + event.detail("group") + "/";
        Phrase user = BuiltInUsers.describe(event.detail("user"));
        Phrase by = ifPresent(new Phrase(" by {user}"), user);
        return switch (event.type()) {
            case CONFIG_PUBLISHED, CONFIG_REMOVED ->
                    change(event, place + event.detail("dataId")).plus(by);
            case REQUEST_WAITING -> waiting(event, user);
            case REQUEST_APPROVED, REQUEST_REJECTED -> decision(event, by);
            case SERVICE_DOWN ->
                    new Phrase("Service {name} has no usable instance ({count} registered)")
                            .with("name", place + event.detail("service"))
                            .with("count", event.detail("instances"));
            case FINDING_REPORTED ->
                    new Phrase(
                                    "Problem {code} at {place}, reported by node {node}: {cause}."
                                            + " Remedy: {remedy}")
                            .with("code", event.detail("finding"))
                            .with("place", bilingual(event, "place"))
                            .with("node", event.detail("node"))
                            .with(
                                    "cause",
                                    new Phrase(event.detail("cause"), event.detail("causeZh")))
                            .with(
                                    "remedy",
                                    new Phrase(event.detail("remedy"), event.detail("remedyZh")));
            case WEBHOOK_TEST -> new Phrase("Test message{by}").with("by", by);
        };
    }

    private static Phrase change(WebhookEvent event, String config) {
        boolean isPublished = event.type() == WebhookEvent.Type.CONFIG_PUBLISHED;
        String gray = event.detail("gray");
        if (gray.isEmpty()) {
            return isPublished
                    ? new Phrase("Published {config}").with("config", config)
                    : new Phrase("Removed {config}").with("config", config);
        }
        Phrase template =
                isPublished
                        ? new Phrase("Published {config} (gray release {name})")
                        : new Phrase("Ended the gray release of {config} (named {name})");
        return template.with("config", config).with("name", gray);
    }

    private static Phrase waiting(WebhookEvent event, Phrase user) {
        Phrase template =
                new Phrase(
                        "Change request {id} (revision {revision}){by} is waiting for review:"
                                + " {configs}");
        Phrase by = ifPresent(Phrase.inContext("author of a request", " by {user}"), user);
        return request(template, event, by).with("configs", bilingual(event, "configs"));
    }

    private static Phrase decision(WebhookEvent event, Phrase by) {
        Phrase template =
                event.type() == WebhookEvent.Type.REQUEST_APPROVED
                        ? new Phrase("Change request {id} (revision {revision}) was approved{by}")
                        : new Phrase("Change request {id} (revision {revision}) was rejected{by}");
        Phrase sentence = request(template, event, by);
        Phrase configs = bilingual(event, "configs");
        return configs.isEmpty() ? sentence : sentence.plus(new Phrase(": ")).plus(configs);
    }

    private static Phrase request(Phrase template, WebhookEvent event, Phrase by) {
        return template.with("id", event.detail("request"))
                .with("revision", event.detail("revision"))
                .with("by", by);
    }

    /** Returns a detail in both languages. An event of an older release has no Chinese text. */
    private static Phrase bilingual(WebhookEvent event, String detail) {
        String english = event.detail(detail);
        return new Phrase(english, event.details().getOrDefault(detail + "Zh", english));
    }

    private static Phrase ifPresent(Phrase template, Phrase value) {
        return value.isEmpty() ? Phrase.EMPTY : template.with("user", value);
    }

    private String inLanguage(Phrase phrase) {
        return Language.of(webhook.language().name().toLowerCase(Locale.ROOT)).text(phrase);
    }

    /**
     * Changes a line so that a chat service shows no mentions, links or line breaks in it. Special
     * characters are replaced by similar full-width characters. Escaping them would work only in
     * Slack.
     */
    private String inert(String line) {
        String text =
                INVISIBLE
                        .matcher(line)
                        .replaceAll(" ")
                        .replace('<', '＜')
                        .replace('>', '＞')
                        .replace('@', '＠')
                        .replace("](", "]（")
                        .replace("://", "：//");
        return escaped(text);
    }

    private String escaped(String text) {
        return webhook.format() == Webhook.Format.SLACK ? text.replace("&", "&amp;") : text;
    }

    private static int bytes(String text) {
        return text.getBytes(UTF_8).length;
    }
}
