package dev.pharos.testkit.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.GrayRelease.AddressRule;
import dev.pharos.server.cli.client.NodeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The writes of a link leave the edits at the target alone. */
final class LinkConditionsTest {
    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"from", "to"})
    void aNewContentKeepsAnEditedDescription(String direction) throws Exception {
        assumeTrue(LinkedPair.isOtherPharos(), "not every server has descriptions");
        try (LinkedPair pair = new LinkedPair(folder)) {
            Site source = direction.equals("from") ? pair.there : pair.here;
            Site target = direction.equals("from") ? pair.here : pair.there;
            source.publish(Site.GROUP, "app", "1", "desc", "first");
            pair.link("--configurations", direction);
            target.awaitContent("app", "1");
            source.publish(Site.GROUP, "app", "2", "desc", "second");
            await().until(() -> details(target), seen -> seen.contains("second"));

            target.publish(Site.GROUP, "app", "2", "desc", "edited");
            source.publish(Site.GROUP, "app", "3", "desc", "third");

            target.awaitContent("app", "3");
            assertThat(details(target)).contains("edited");
            pair.here.awaitStatus("the description or the tags differ");
        }
    }

    @Test
    void aRemovalOrAGrayReleaseThatIsBasedOnAnOlderVersionIsRefused() throws Exception {
        try (LinkedPair pair = new LinkedPair(folder)) {
            Site site = pair.here;
            site.publish("app", "edited");
            site.post(Map.of("betaIps", "127.0.0.8"), "app", "gray");
            Map<String, String> stale = condition("gray", "127.0.0.7");
            Map<String, String> retarget = new HashMap<>(stale);
            retarget.put("betaIps", "127.0.0.9");

            assertThat(send(site, "POST", "&content=gray", retarget)).doesNotContain("true");
            assertThat(send(site, "DELETE", "&beta=true", stale)).doesNotContain("true");
            assertThat(send(site, "DELETE", "", Map.of("If-Match", md5("old"))))
                    .doesNotContain("true");

            assertThat(send(site, "DELETE", "&beta=true", condition("gray", "127.0.0.8")))
                    .contains("true");
            assertThat(send(site, "DELETE", "", Map.of("If-Match", md5("edited"))))
                    .contains("true");
            assertThat(site.content("app")).isEmpty();
        }
    }

    private static Map<String, String> condition(String content, String addresses) {
        Expected expected =
                Expected.ofGray(ConfigContent.of(content, "", ""), new AddressRule(addresses));
        return Map.of(
                "If-Match",
                expected.md5(),
                "Pharos-If-Details",
                expected.metadataDigest().orElseThrow());
    }

    private static String md5(String content) {
        return ConfigContent.of(content, "", "").md5();
    }

    private static String send(
            Site site, String method, String further, Map<String, String> headers)
            throws IOException {
        String query = "?dataId=app&group=" + Site.GROUP + "&tenant=" + site.namespace + further;
        return NodeClient.forAddress(site.address)
                .ask(method, "/v1/cs/configs" + query, headers, "")
                .body();
    }

    private static String details(Site site) {
        return site.curl.read(Site.GROUP, "app", "tenant", site.namespace, "show", "all");
    }
}
