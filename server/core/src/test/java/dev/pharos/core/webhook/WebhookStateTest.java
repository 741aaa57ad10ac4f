package dev.pharos.core.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WebhookStateTest {
    private static final WebhookEvent EVENT =
            new WebhookEvent(
                    "1", WebhookEvent.Type.CONFIG_PUBLISHED, 0, Optional.empty(), Map.of());

    private final WebhookState state = new WebhookState();

    WebhookStateTest() {
        for (String name : List.of("dead", "alive")) {
            var webhook =
                    new Webhook(
                            name,
                            "https://host:1/token?key=token",
                            Webhook.Format.JSON,
                            "token",
                            List.of(EVENT.kind()),
                            List.of(),
                            Webhook.Language.EN);
            state.apply(new WebhookCommand.Save(webhook, true, HistoryCursor.NONE));
        }
    }

    @Test
    void dropsTheOldestEventsForThoseWhoLackThem() {
        advance(WebhookState.QUEUED_MAX);
        state.apply(
                new WebhookCommand.RecordAttempt(
                        "alive", WebhookState.QUEUED_MAX, Optional.empty(), 1));
        advance(3);
        assertThat(state.view().waiting("alive")).hasSize(3);
        assertThat(state.view().waiting("dead")).hasSize(WebhookState.QUEUED_MAX);
        assertThat(state.view().entries().values())
                .extracting(one -> one.status().dropped())
                .containsExactly(0L, 3L);
    }

    @Test
    void announcesAConditionOnceUntilAllHaveSeenItEnd() {
        observe("a", true);
        observe("b", true);
        observe("a", false);
        observe("a", true);
        assertThat(state.view().waiting("alive")).hasSize(1);
        observe("a", false);
        observe("b", false);
        observe("b", true);
        assertThat(state.view().waiting("alive")).hasSize(2);
    }

    @Test
    void printsNoSecret() {
        assertThat(state.view().entries().values().toString())
                .contains("https://host:1 ")
                .doesNotContain("token");
    }

    private void advance(int count) {
        state.apply(
                new WebhookCommand.Advance(
                        HistoryCursor.NONE,
                        HistoryCursor.NONE,
                        Collections.nCopies(count, EVENT),
                        1));
    }

    private void observe(String observer, boolean holds) {
        var transition =
                new WebhookCommand.Transition(
                        "topic", holds, Optional.of(EVENT).filter(_ -> holds));
        state.apply(new WebhookCommand.Observe(observer, List.of(transition), 1));
    }
}
