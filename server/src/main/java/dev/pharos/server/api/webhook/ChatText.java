package dev.pharos.server.api.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.BuiltInUsers;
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
                            + " the Pharos console.",
                    "聊天服务拒收了一条关于以下事件的消息。如果随后没有详情，请在控制台中查看。");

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
                        lines.add(inLanguage(more(kind).with(others.size())));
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
        counts.forEach((label, count) -> lines.add(inLanguage(label.with(count))));
        return String.join("\n", lines);
    }

    private static Phrase counted(WebhookEvent.Type type) {
        return switch (type) {
            case CONFIG_PUBLISHED, CONFIG_REMOVED ->
                    new Phrase("Configuration changes: {n}", "配置变更：{n}");
            case REQUEST_WAITING ->
                    new Phrase("Change requests waiting for review: {n}", "等待审批的变更单：{n}");
            case REQUEST_APPROVED -> new Phrase("Approved change requests: {n}", "已批准的变更单：{n}");
            case REQUEST_REJECTED -> new Phrase("Rejected change requests: {n}", "已驳回的变更单：{n}");
            case SERVICE_DOWN ->
                    new Phrase("Services without a usable instance: {n}", "没有可用实例的服务：{n}");
            case FINDING_REPORTED, WEBHOOK_TEST -> new Phrase("Findings: {n}", "待处理问题：{n}");
        };
    }

    private static Phrase more(WebhookEvent.Kind kind) {
        return switch (kind) {
            case CONFIG -> new Phrase("… and {n} more configuration changes", "……另有 {n} 项配置变更");
            case REQUEST -> new Phrase("… and {n} more change requests", "……另有 {n} 个变更单");
            case SERVICE -> new Phrase("… and {n} more services", "……另有 {n} 个服务");
            case FINDING -> new Phrase("… and {n} more findings", "……另有 {n} 个待处理问题");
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
        Phrase by = ifPresent(new Phrase(" by {user}", "，操作人 {user}"), user);
        return switch (event.type()) {
            case CONFIG_PUBLISHED, CONFIG_REMOVED ->
                    change(event, place + event.detail("dataId")).plus(by);
            case REQUEST_WAITING ->
                    new Phrase(
                                    "Change request {id} (revision {revision}){by} is waiting for"
                                            + " review: {configs}",
                                    "变更单 #{id}（修订版 {revision}）等待审批{by}：{configs}")
                            .with(
                                    event.detail("request"),
                                    event.detail("revision"),
                                    ifPresent(new Phrase(" by {user}", "，提交人 {user}"), user),
                                    bilingual(event, "configs"));
            case REQUEST_APPROVED ->
                    decision(
                            new Phrase(
                                    "Change request {id} (revision {revision}) was approved{by}",
                                    "变更单 #{id}（修订版 {revision}）已批准{by}"),
                            event,
                            by);
            case REQUEST_REJECTED ->
                    decision(
                            new Phrase(
                                    "Change request {id} (revision {revision}) was rejected{by}",
                                    "变更单 #{id}（修订版 {revision}）已驳回{by}"),
                            event,
                            by);
            case SERVICE_DOWN ->
                    new Phrase(
                                    "Service {name} has no usable instance ({count} registered)",
                                    "服务 {name} 没有可用实例（已注册 {count} 个）")
                            .with(place + event.detail("service"), event.detail("instances"));
            case FINDING_REPORTED ->
                    new Phrase(
                                    "Problem {code} at {place}, reported by node {node}: {cause}."
                                            + " Remedy: {remedy}",
                                    "节点 {node} 报告了待处理问题 {code}（{place}）：{cause}。处理方法：{remedy}")
                            .with(
                                    event.detail("finding"),
                                    bilingual(event, "place"),
                                    event.detail("node"),
                                    new Phrase(event.detail("cause"), event.detail("causeZh")),
                                    new Phrase(event.detail("remedy"), event.detail("remedyZh")));
            case WEBHOOK_TEST -> new Phrase("Test message{by}", "测试消息{by}").with(by);
        };
    }

    private static Phrase change(WebhookEvent event, String config) {
        boolean isPublished = event.type() == WebhookEvent.Type.CONFIG_PUBLISHED;
        String gray = event.detail("gray");
        if (gray.isEmpty()) {
            return isPublished
                    ? new Phrase("Published {config}", "已发布 {config}").with(config)
                    : new Phrase("Removed {config}", "已删除 {config}").with(config);
        }
        Phrase template =
                isPublished
                        ? new Phrase(
                                "Published {config} (gray release {name})",
                                "已灰度发布 {config}（灰度版本 {name}）")
                        : new Phrase(
                                "Ended the gray release of {config} (named {name})",
                                "已结束 {config} 的灰度发布（灰度版本 {name}）");
        return template.with(config, gray);
    }

    private static Phrase decision(Phrase template, WebhookEvent event, Phrase by) {
        Phrase sentence = template.with(event.detail("request"), event.detail("revision"), by);
        Phrase configs = bilingual(event, "configs");
        return configs.isEmpty() ? sentence : sentence.plus(new Phrase(": ", "：")).plus(configs);
    }

    /** Returns a detail in both languages. An event of an older release has no Chinese text. */
    private static Phrase bilingual(WebhookEvent event, String detail) {
        String english = event.detail(detail);
        return new Phrase(english, event.details().getOrDefault(detail + "Zh", english));
    }

    private static Phrase ifPresent(Phrase template, Phrase value) {
        return value.isEmpty() ? Phrase.EMPTY : template.with(value);
    }

    private String inLanguage(Phrase phrase) {
        return webhook.language() == Webhook.Language.ZH ? phrase.chinese() : phrase.english();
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
