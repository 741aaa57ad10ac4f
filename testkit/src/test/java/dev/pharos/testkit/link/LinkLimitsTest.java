package dev.pharos.testkit.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A link stays within the limits of the other side. Only a real Nacos has these limits, so run the
 * test against one too. See {@link LinkedPair}.
 */
final class LinkLimitsTest {
    @TempDir private Path folder;

    @Test
    @Tag("all")
    void spreadsLargeBatchesOverConnections() throws Exception {
        try (LinkedPair pair = new LinkedPair(folder)) {
            pair.link();
            long before = connections(pair.there);
            String note = "x".repeat(800);
            // The services grow in turns, so that their batches must move to other connections.
            for (int port = 1; port <= 300; port++) {
                for (int service = 0; service < 8; service++) {
                    pair.here.register("large-" + service, port, note);
                }
            }
            pair.here.awaitStatus("old: in sync", "2400 copied to old");

            assertThat(connections(pair.there)).isGreaterThan(before);
            for (int service = 0; service < 8; service++) {
                String name = "large-" + service;
                await().untilAsserted(() -> assertThat(pair.there.ports(name)).hasSize(300));
            }
        }
    }

    private static long connections(Site site) {
        return Pattern.compile("\"appName\":\"Pharos-Link\"")
                .matcher(site.curl.ask("GET", "/v2/core/loader/current"))
                .results()
                .count();
    }

    @Test
    void copiesAContentThatIsTooLargeForAFormOfNacos() throws Exception {
        try (LinkedPair pair = new LinkedPair(folder)) {
            String content = "配置".repeat(130_000);
            pair.here.post(Map.of(), "large", content);
            pair.link("--configurations", "to");

            await().until(() -> pair.there.content("large"), seen -> seen.equals(content));
            pair.here.awaitStatus("old: in sync\n");
        }
    }

    @Test
    @Tag("all")
    void readsANamespaceWhoseContentsDoNotFitIntoOneResponse() throws Exception {
        try (LinkedPair pair = new LinkedPair(folder)) {
            for (int i = 0; i < 70; i++) {
                pair.there.post(Map.of(), "large-" + i, "x".repeat(1_000_000) + i);
            }
            pair.link();

            pair.here.awaitStatus("old: in sync", "70 equal on both sides");
            assertThat(pair.here.content("large-69")).endsWith("x69");
        }
    }
}
