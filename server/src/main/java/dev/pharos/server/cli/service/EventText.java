package dev.pharos.server.cli.service;

import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.output.Words;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;

/** Describes the events of instances for people. */
final class EventText {
    private static final Map<String, String> KINDS =
            Map.of(
                    "registered",
                    "注册",
                    "removed",
                    "移除",
                    "healthy",
                    "恢复健康",
                    "unhealthy",
                    "不健康",
                    "enabled",
                    "上线",
                    "disabled",
                    "下线");

    private EventText() {}

    static Phrase kind(JsonObject event) {
        return Words.translated(event.text("event", "").toLowerCase(Locale.ROOT), KINDS);
    }

    /**
     * Returns the reason for an event. The node sends only an English message, so the Chinese text
     * is built from the type and the values of the reason. An unknown type keeps the English
     * message.
     */
    static Phrase reason(JsonObject event) {
        return event.object("reason")
                .map(reason -> new Phrase(reason.text("message", ""), chinese(reason)))
                .orElse(Phrase.EMPTY);
    }

    private static String chinese(JsonObject reason) {
        String node = reason.text("node", "");
        return switch (reason.text("type", "")) {
            case "REQUEST" -> request(reason);
            case "NO_HEARTBEAT" ->
                    (reason.flag("exact", true) ? "自 " : "至少自 ")
                            + Instant.ofEpochMilli(reason.number("since", 0))
                                    .truncatedTo(ChronoUnit.SECONDS)
                            + " 起没有心跳";
            case "CONNECTION_ENDED" -> "连接 " + reason.text("connection", "") + " 已断开";
            case "NODE_OUT_OF_REACH" ->
                    "其客户端所在的节点不可达" + part("：", String.join(" 或 ", reason.texts("nodes")));
            case "CHECK" -> "健康检查：" + check(reason);
            case "CAUGHT_UP" -> "从节点 " + node + " 同步得知；实际发生时间可能更早";
            case "REPLICATED" -> "由节点 " + node + " 通报；原因未知";
            case "PROBABLY_NO_HEARTBEAT" -> "可能是没有心跳；由节点 " + node + " 通报，未附原因";
            case "HEARTBEAT" -> "心跳已恢复";
            case "CLIENT_NOT_BACK" -> "连接断开后，客户端没有重新连接";
            case "NODE_IN_REACH" -> "其客户端所在的节点已恢复可达";
            case "EARLIER_OVERRIDE" -> "运维人员此前将此地址上的实例下线";
            case "REQUEST_ELSEWHERE" -> "请求；调用方未知";
            case "CHECK_ELSEWHERE" -> "健康检查；结果未知";
            default -> reason.text("message", "");
        };
    }

    private static String request(JsonObject reason) {
        return "来自 "
                + reason.text("ip", "")
                + " 的请求"
                + part("，用户 ", BuiltInUsers.describe(reason.text("user", "")).chinese())
                + part("，应用 ", reason.text("app", ""))
                + part("，客户端 ", reason.text("agent", ""))
                + part("，连接 ", reason.text("connection", ""));
    }

    private static String check(JsonObject reason) {
        if (reason.has("httpStatus")) {
            return "HTTP 状态码 " + reason.number("httpStatus", 0);
        }
        return switch (reason.text("result", "")) {
            case "ALIVE" -> "通过";
            case "NO_RESPONSE" -> "超时前没有收到有效响应";
            case "REFUSED" -> "连接被拒绝";
            case "NOT_ALLOWED" -> "地址不在允许的网段内";
            default -> reason.text("result", "");
        };
    }

    private static String part(String label, String value) {
        return value.isEmpty() ? "" : label + value;
    }
}
