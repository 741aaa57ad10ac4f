package dev.pharos.server.service.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.webhook.Webhook;
import dev.pharos.core.webhook.WebhookEvent;
import dev.pharos.server.remote.webhook.ConsoleLinks;
import dev.pharos.server.remote.webhook.HttpWebhookSender;
import dev.pharos.server.remote.webhook.Receiver;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.AllowedNetworks;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests what follows when a receiver refuses a message with a publication and an outage. */
final class DeliveryTest {
    private final SystemRuntime runtime = new SystemRuntime((_, _) -> {});
    private final Receiver receiver = new Receiver();
    private final WebhookSender sender =
            new HttpWebhookSender(
                    runtime,
                    AllowedNetworks.parse(AllowedNetworks.LOOPBACK),
                    Duration.ofMinutes(1),
                    ConsoleLinks.NONE);

    DeliveryTest() throws IOException {}

    @AfterEach
    void stop() {
        receiver.close();
        runtime.close();
    }

    @Test
    void aRefusedNameHidesNoOutage() {
        receiver.refuse("casino");

        assertThat(deliver(Webhook.Format.DINGTALK).isDone()).isTrue();

        assertThat(receiver.messages()).hasSize(4);
        assertThat(receiver.messages().getLast().body())
                .contains("orders")
                .doesNotContain("casino");
    }

    @Test
    void givesUpNothingIfTheServiceRefusesEveryMessage() {
        receiver.answer(200, "{\"errcode\":310000,\"errmsg\":\"sign not match\"}");

        assertThat(deliver(Webhook.Format.DINGTALK).hasFailed()).isTrue();
    }

    @Test
    void givesUpNothingForAnOutageOrForAProgram() {
        receiver.answer(503, "");
        assertThat(deliver(Webhook.Format.SLACK).hasFailed()).isTrue();
        receiver.answer(400, "");
        assertThat(deliver(Webhook.Format.JSON).hasFailed()).isTrue();

        assertThat(receiver.messages()).hasSize(2);
    }

    private Delivery deliver(Webhook.Format format) {
        var webhook =
                new Webhook(
                        "w",
                        receiver.url("/"),
                        format,
                        "",
                        List.of(),
                        List.of(),
                        Webhook.Language.EN);
        var delivery =
                new Delivery(
                        webhook,
                        List.of(
                                event(
                                        WebhookEvent.Type.CONFIG_PUBLISHED,
                                        Map.of("dataId", "casino")),
                                event(
                                        WebhookEvent.Type.SERVICE_DOWN,
                                        Map.of("service", "orders"))));
        while (!delivery.isDone() && !delivery.hasFailed()) {
            var _ = delivery.sendNext(sender);
        }
        return delivery;
    }

    private static WebhookEvent event(WebhookEvent.Type type, Map<String, String> details) {
        return new WebhookEvent("1", type, 5, Optional.empty(), details);
    }
}
