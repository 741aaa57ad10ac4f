package dev.pharos.server.remote.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.webhook.Webhook;
import dev.pharos.core.webhook.Webhook.Format;
import dev.pharos.core.webhook.WebhookEvent;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.service.webhook.WebhookSender.Failure;
import dev.pharos.server.service.webhook.WebhookUrl;
import dev.pharos.server.spi.AllowedNetworks;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Formats, answers and the guard of networks. The signatures were computed with Python's hmac. */
final class HttpWebhookSenderTest {
    private static final long NOW = 1_700_000_000_123L;
    private static final ConsoleLinks LINKS = new ConsoleLinks("https://pharos.invalid/nacos");
    private static final List<WebhookEvent> ONE = List.of(published("app.yaml", "ann"));

    private final SystemRuntime runtime = new SystemRuntime((_, _) -> {});
    private final Receiver receiver = new Receiver();
    private final HttpWebhookSender sender = sender(AllowedNetworks.LOOPBACK, 60);

    HttpWebhookSenderTest() throws IOException {}

    @AfterEach
    void stop() {
        receiver.close();
        runtime.close();
    }

    @Test
    void signsAsEachFormatRequires() {
        WebhookMessage json = message(Format.JSON, "key", ONE);
        assertThat(body(json))
                .isEqualTo(
                        "{\"webhook\":\"w\",\"events\":[{\"id\":\"1\","
                                + "\"type\":\"config.published\",\"at\":5,"
                                + "\"namespace\":\"public\","
                                + "\"dataId\":\"app.yaml\",\"group\":\"g\",\"user\":\"ann\"}]}");
        assertThat(json.headers())
                .containsEntry("X-Pharos-Timestamp", "1700000000")
                .containsEntry(
                        "X-Pharos-Signature",
                        "sha256="
                                + "29b0975c98c989f70914094f1eb7a8da45dfcb2a9e25d"
                                + "3e19a51e9cc61f1ae67");
        WebhookMessage dingTalk = message(Format.DINGTALK, "key", ONE);
        assertThat(dingTalk.url())
                .endsWith(
                        "?t=1&timestamp=1700000000123&sign="
                                + "h1vcFV1EpUOfGSaDiG%2FpLPzLgwqmp94MAuEo1DSx7ZU%3D");
        assertThat(body(dingTalk))
                .isEqualTo(body(message(Format.WECOM, "", ONE)))
                .isEqualTo(
                        "{\"msgtype\":\"text\","
                                + "\"text\":{\"content\":\"Pharos\\nPublished"
                                + " public/g/app.yaml by ann\"}}");
        assertThat(body(message(Format.FEISHU, "key", ONE)))
                .startsWith(
                        "{\"timestamp\":\"1700000000\",\"sign\":\""
                                + "q6Oev4Wrs23QSZVkmQVsgFJ6N6asqz82R5NA5r3kxD0=\","
                                + "\"msg_type\":\"text\",\"content\":{\"text\":\"Pharos");
        assertThat(body(message(Format.SLACK, "", ONE)))
                .startsWith("{\"text\":\"Pharos")
                .contains("\"mrkdwn\":false");
    }

    @Test
    void keepsTheTextOfUsersText() {
        String hostile =
                "@all <!channel> <at user_id=\"all\"></at> [a](http://x.invalid) &lt;\nnext";
        for (Format format : List.of(Format.DINGTALK, Format.FEISHU, Format.WECOM, Format.SLACK)) {
            assertThat(body(message(format, "", List.of(published(hostile, hostile)))))
                    .doesNotContain("@", "<", ">", "](", "://", "\\nnext");
        }
        assertThat(body(message(Format.SLACK, "", List.of(published(hostile, "")))))
                .contains("&amp;lt;");
    }

    @Test
    void linksToARequestButDefusesTheTextOfUsers() {
        var details = Map.of("request", "7", "revision", "2", "user", "http://x.invalid");
        var event =
                new WebhookEvent(
                        "1",
                        WebhookEvent.Type.REQUEST_REJECTED,
                        5,
                        Optional.of(new Namespace("a @all")),
                        details);
        String link = "https://pharos.invalid/nacos/#/requests/detail?namespaceId=a+%40all&id=7";
        Webhook chat = webhook("", Format.DINGTALK, "");

        assertThat(new ChatText(chat, LINKS).of(List.of(event), 2_048).lines())
                .containsExactly(
                        "Pharos",
                        "Change request 7 (revision 2) was rejected by http：//x.invalid",
                        link);
        assertThat(new ChatText(chat, ConsoleLinks.NONE).of(List.of(event), 2_048))
                .doesNotContain("://");
        assertThat(new ChatText(chat, LINKS).counts(List.of(event, event)))
                .endsWith("\nRejected change requests: 2");
        assertThat(
                        new ChatText(chat, LINKS)
                                .of(Collections.nCopies(99, event), 2_048)
                                .getBytes(UTF_8))
                .hasSizeLessThanOrEqualTo(2_048);
        assertThat(Json.parse(body(message(Format.SLACK, "", List.of(event)))).text("text", ""))
                .endsWith(link.replace("&", "&amp;"));
    }

    @Test
    void fitsAnImportIntoOneMessageThatHidesNoFinding() {
        List<WebhookEvent> events =
                new ArrayList<>(Collections.nCopies(5_000, published("配置.yaml", "ann")));
        events.add(
                new WebhookEvent(
                        "2",
                        WebhookEvent.Type.FINDING_REPORTED,
                        5,
                        Optional.empty(),
                        Map.of("finding", "disk-full", "cause", "满".repeat(1_000))));
        String text =
                Json.parse(body(message(Format.WECOM, "", events)))
                        .object("text")
                        .orElseThrow()
                        .text("content", "");
        assertThat(text)
                .contains("disk-full")
                .containsPattern("and 49\\d\\d more configuration changes");
        assertThat(text.getBytes(UTF_8).length).isLessThanOrEqualTo(2_048);
    }

    @Test
    void doesNotBlameTheContentForARateLimit() {
        assertThat(mayBeContent(Format.DINGTALK, "{\"errcode\":410100}")).isFalse();
        assertThat(mayBeContent(Format.WECOM, "{\"errcode\":45009}")).isFalse();
        assertThat(mayBeContent(Format.FEISHU, "{\"code\":11232}")).isFalse();
        assertThat(mayBeContent(Format.FEISHU, "{\"code\":9499,\"msg\":\"too many request\"}"))
                .isFalse();
        assertThat(mayBeContent(Format.FEISHU, "{\"code\":9499,\"msg\":\"Bad Request\"}")).isTrue();
        assertThat(mayBeContent(Format.DINGTALK, "{\"errcode\":430101}")).isTrue();
    }

    private boolean mayBeContent(Format format, String answer) {
        receiver.answer(200, answer);
        return sender.send(webhook(receiver.url("/send"), format, ""), ONE)
                .orElseThrow()
                .mayBeContent();
    }

    @Test
    void takesAnErrorCodeWithStatus200ForAFailure() {
        String url = receiver.url("/send?key=t0ken-t0ken");
        receiver.answer(200, "{\"errcode\":45009,\"errmsg\":\"too often: t0ken-t0ken\"}");
        assertThat(sender.send(webhook(url, Format.WECOM, ""), ONE))
                .map(Failure::reason)
                .contains("errcode 45009: too often: ***");
        receiver.answer(200, "{\"code\":19024,\"msg\":\"Key Words Not Found\"}");
        assertThat(sender.send(webhook(url, Format.FEISHU, ""), ONE))
                .map(Failure::reason)
                .contains("code 19024: Key Words Not Found");
        receiver.answer(200, "<html>");
        assertThat(sender.send(webhook(url, Format.DINGTALK, ""), ONE))
                .map(Failure::reason)
                .contains(
                        "the answer has no errcode; check that the format of the webhook matches"
                                + " the chat service");
        receiver.answer(404, "no_service");
        assertThat(sender.send(webhook(url, Format.SLACK, ""), ONE))
                .map(Failure::reason)
                .contains("status 404: no_service");
        receiver.answer(200, "{\"errcode\":0}");
        assertThat(sender.send(webhook(url, Format.DINGTALK, "key"), ONE)).isEmpty();
    }

    @Test
    void readsHowLongToWaitAfterARateLimit() {
        receiver.answer(429, "rate_limited");
        assertThat(sender.send(webhook(receiver.url(""), Format.SLACK, ""), ONE))
                .get()
                .extracting(Failure::reason, Failure::mayBeContent, Failure::retryAfter)
                .containsExactly("status 429: rate_limited", false, Duration.ofMinutes(2));
    }

    /** Makes no connection. */
    @Test
    void acceptsAHostNameWithAnUnderscore() {
        WebhookUrl url = WebhookUrl.parse("http://my_hook:8080/a_b").orElseThrow();
        assertThat(url.host()).isEqualTo("my_hook");
        assertThat(url.port()).isEqualTo(8080);
        assertThat(url.uri()).hasPath("/a_b");
        assertThat(sender.refusal(url)).isEmpty();
        for (String other : List.of("http://a@my_hook", "http://my_hook:0", "http://my_hook:x")) {
            assertThat(WebhookUrl.parse(other)).as(other).isEmpty();
        }
    }

    @Test
    void followsNoRedirect() {
        receiver.answer(307, "");
        assertThat(sender.send(webhook(receiver.url(""), Format.JSON, ""), ONE))
                .map(Failure::reason)
                .contains("status 307; redirects are not followed");
        assertThat(receiver.messages()).hasSize(1);
    }

    @Test
    void checksTheAddressThatANameResolvesTo() {
        String url = receiver.url("/").replace("127.0.0.1", "localhost");
        assertThat(
                        sender("127.0.9.0/24", 60)
                                .send(webhook(url, Format.JSON, ""), ONE)
                                .orElseThrow()
                                .reason())
                .endsWith("is outside pharos.webhooks.allowed-networks");
        assertThat(receiver.messages()).isEmpty();
    }

    /** Makes no connection. */
    @Test
    void refusesLinkLocalAndOwnAddressesByDefault() {
        HttpWebhookSender standard = sender(AllowedNetworks.FOR_WEBHOOKS, 1);
        for (String host :
                List.of(
                        "169.254.1.1",
                        "[fe80::1]",
                        "[::ffff:169.254.1.1]",
                        "127.0.0.1",
                        "[::1]",
                        "0.0.0.0",
                        "[::]")) {
            assertThat(standard.refusal(WebhookUrl.parse("http://" + host).orElseThrow()))
                    .as(host)
                    .isPresent();
        }
        assertThat(standard.refusal(WebhookUrl.parse("http://192.0.2.1").orElseThrow())).isEmpty();
    }

    @Test
    void givesUpOnAReceiverThatNeverAnswers() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Webhook webhook = webhook("http://127.0.0.1:" + silent.getLocalPort(), Format.JSON, "");
            assertThat(sender(AllowedNetworks.LOOPBACK, 1).send(webhook, ONE))
                    .map(Failure::reason)
                    .contains("no answer within 1 s");
        }
    }

    private HttpWebhookSender sender(String networks, int seconds) {
        return new HttpWebhookSender(
                runtime, AllowedNetworks.parse(networks), Duration.ofSeconds(seconds), LINKS);
    }

    private static WebhookMessage message(Format format, String secret, List<WebhookEvent> events) {
        return WebhookMessage.of(
                webhook("http://127.0.0.1/?t=1", format, secret), events, LINKS, NOW);
    }

    private static String body(WebhookMessage message) {
        return UTF_8.decode(message.body().duplicate()).toString();
    }

    @Test
    void endOfAGrayReleaseDoesNotReadLikeARemoval() {
        var details = Map.of("group", "g", "dataId", "a", "gray", "beta", "user", "(operator)");
        var ended =
                new WebhookEvent(
                        "1",
                        WebhookEvent.Type.CONFIG_REMOVED,
                        5,
                        Optional.of(Namespace.PUBLIC),
                        details);
        var chinese =
                new Webhook(
                        "w",
                        receiver.url("/"),
                        Format.DINGTALK,
                        "",
                        List.of(),
                        List.of(),
                        Webhook.Language.ZH);
        assertThat(new ChatText(chinese, LINKS).of(List.of(ended), 2000))
                .contains("已结束 public/g/a 的灰度发布（灰度版本 beta），操作人（本机运维）");
    }

    private static Webhook webhook(String url, Format format, String secret) {
        return new Webhook("w", url, format, secret, List.of(), List.of(), Webhook.Language.EN);
    }

    private static WebhookEvent published(String dataId, String user) {
        return new WebhookEvent(
                "1",
                WebhookEvent.Type.CONFIG_PUBLISHED,
                5,
                Optional.of(Namespace.PUBLIC),
                Map.of("group", "g", "dataId", dataId, "user", user));
    }
}
