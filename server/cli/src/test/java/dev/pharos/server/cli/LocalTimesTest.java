package dev.pharos.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.config.CliNode;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The commands print all times in one format, in the time zone of their machine. */
@Isolated
final class LocalTimesTest {
    private static final ZoneId SHANGHAI = ZoneId.of("Asia/Shanghai");
    private static final Pattern TIME =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d:\\d\\d)");

    private final TimeZone original = TimeZone.getDefault();

    @BeforeEach
    void changeZone() {
        TimeZone.setDefault(TimeZone.getTimeZone(SHANGHAI));
    }

    @AfterEach
    void restoreZone() {
        TimeZone.setDefault(original);
    }

    @Test
    void convertsTheTimesInAText() {
        assertThat(
                        Words.withLocalTimes(
                                "since 2026-01-31T20:00:00Z, 于2026-01-31T04:00:00.674+00:00。"))
                .isEqualTo("since 2026-02-01 04:00:00, 于2026-01-31 12:00:00。");
    }

    @Test
    void keepsNamesThatContainATime() {
        String text =
                "g/2026-01-31T20:00:00Z dump-2026-01-31T20:00:00Z 2026-01-31T20:00:00Z.yaml"
                        + " 2026-13-31T20:00:00Z";
        assertThat(Words.withLocalTimes(text)).isEqualTo(text);
    }

    @Test
    void printsLocalTimesInTablesReasonsAndRefusals(@TempDir Path folder) throws Exception {
        try (CliNode at = CliNode.withLogins(folder)) {
            String secret =
                    at.as("admin", "token create ci --role ann --expires 3s --json")
                            .exits(0)
                            .json()
                            .text("secret", "");
            at.as(
                            "ann",
                            "config put a.txt % --group g",
                            Files.writeString(folder.resolve("a.txt"), "1"))
                    .exits(0);
            registerWithoutHeartbeats(NodeCommand.localClient(folder.resolve("ann")));
            await().until(
                            () -> at.as("admin", "service history orders").out(),
                            seen -> seen.contains("no heartbeat"));

            for (String command :
                    List.of(
                            "audit",
                            "token list",
                            "config history a.txt --group g",
                            "service history orders")) {
                assertLocalTimes(at.as("admin", command).out());
            }
            assertThat(at.as("admin", "service history orders --json").out())
                    .containsPattern("no heartbeat since [^\"]*T[\\d:]+Z");
            await().untilAsserted(
                            () ->
                                    assertLocalTimes(
                                            catchThrowable(
                                                            () ->
                                                                    new NodeClient(at.base())
                                                                            .loggedIn("ci", secret))
                                                    + ""));
        }
    }

    private static void registerWithoutHeartbeats(NodeClient client) throws IOException {
        String timeouts = "preserved.heart.beat.interval=500,preserved.heart.beat.timeout=1000";
        client.post(
                "/v1/ns/instance",
                Map.of(
                        "serviceName",
                        "orders",
                        "ip",
                        "127.0.0.1",
                        "port",
                        "80",
                        "metadata",
                        timeouts));
    }

    /**
     * Checks that the text has times, and that each of them is near the present time in Shanghai.
     */
    private static void assertLocalTimes(String text) {
        assertThat(text).containsPattern(TIME).doesNotContainPattern("\\dT\\d\\d:");
        for (var found : TIME.matcher(text).results().toList()) {
            Instant shown =
                    LocalDateTime.parse(found.group(1) + "T" + found.group(2))
                            .atZone(SHANGHAI)
                            .toInstant();
            assertThat(Duration.between(shown, Instant.now()).abs())
                    .as(text)
                    .isLessThan(Duration.ofHours(1));
        }
    }
}
