package dev.pharos.server.api.webhook;

import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import java.util.List;

/** Translates the reason for a failed delivery, which the cluster stores only in English. */
final class DeliveryFailures {
    private static final List<Phrase> TRANSLATIONS =
            List.of(
                    new Phrase(
                            "status {status}; redirects are not followed",
                            "HTTP 状态码 {status}；不会跟随重定向"),
                    new Phrase(
                            "status {status}: the answer has no {field}; check that the format of"
                                    + " the webhook matches the chat service",
                            "HTTP 状态码 {status}，且响应中没有 {field}；请检查 Webhook 的格式是否与聊天服务一致"),
                    new Phrase("status {status}: {answer}", "HTTP 状态码 {status}（原始错误信息：“{answer}”）"),
                    new Phrase("status {status}", "HTTP 状态码 {status}"),
                    new Phrase(
                            "the answer has no {field}; check that the format of the webhook"
                                    + " matches the chat service",
                            "响应中没有 {field}；请检查 Webhook 的格式是否与聊天服务一致"),
                    new Phrase(
                            "{address} is outside pharos.webhooks.allowed-networks",
                            "{address} 不在 pharos.webhooks.allowed-networks 的范围内"),
                    new Phrase("the answer is not HTTP", "响应不是 HTTP"),
                    new Phrase("the answer has an invalid length", "响应的长度无效"),
                    new Phrase("the answer has a line that is too long", "响应中有一行过长"),
                    new Phrase(
                            "the connection was closed before the answer was complete",
                            "响应尚未完整，连接已关闭"),
                    new Phrase("the name {host} cannot be resolved", "无法解析主机名 {host}"),
                    new Phrase("no answer within {seconds} s", "{seconds} 秒内没有响应"),
                    new Phrase("the URL of the webhook is not valid", "Webhook 的 URL 无效"));

    private DeliveryFailures() {}

    static Phrase describe(String reason) {
        return ForeignText.of(reason, TRANSLATIONS);
    }
}
