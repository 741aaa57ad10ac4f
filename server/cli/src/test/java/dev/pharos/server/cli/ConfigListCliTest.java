package dev.pharos.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.cli.config.CliNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConfigListCliTest {
    @Test
    void marksGrayReleasesAndPrintsHowToStopThoseOfARemovedConfiguration(@TempDir Path folder)
            throws Exception {
        try (CliNode at = new CliNode(folder)) {
            for (String dataId : List.of("plain", "tried", "removed")) {
                at.publish("", "g", dataId, "all");
            }
            at.publish("", "g", "tried", "some", "tag", "canary");
            at.publish("", "g", "removed", "some", "tag", "canary");
            at.running().ask("DELETE", "/v1/cs/configs?dataId=removed&group=g", "");

            CliNode.Result list = at.as("ann", "config list").exits(0);
            assertThat(list.out())
                    .containsPattern("(?m)plain +text +3$")
                    .containsPattern("tried +text +3 +tag_canary")
                    .containsPattern("removed +- +- +- +only tag_canary");
            String stop = "config gray removed --group g --namespace public --stop --tag canary";
            assertThat(list.err()).contains("pharos " + stop);
            assertThat(at.as("ann", "config get removed --group g").exits(1).err())
                    .contains("has a gray release for the tag canary", "--stop");
            await().untilAsserted(
                            () ->
                                    assertThat(at.as("admin", "doctor").out())
                                            .contains(
                                                    "public/g/removed was deleted without its gray"
                                                            + " release",
                                                    "in this state: 1",
                                                    stop.replace(" --stop", "") + " --stop"));
            assertThat(at.as("ann", "config list --data-id t* --json").json().objects("grays"))
                    .map(one -> one.text("dataId", ""))
                    .containsExactly("tried");

            at.as("ann", stop).exits(0);
            assertThat(at.as("ann", "config list").out()).doesNotContain("removed");
        }
    }

    @Test
    void treatsASkillAsOneThing(@TempDir Path folder) throws Exception {
        try (CliNode at = new CliNode(folder)) {
            String files = "skill_enc.706466__enc.7631";
            at.publish("", "g", "plain", "text");
            at.publish("", files, "SKILL.md", "text");
            at.publish(
                    "",
                    "skill_pdf",
                    "skill_index.json",
                    "{\"labels\":{},\"versions\":{\"v1\":[\"SKILL.md\"]}}");

            CliNode.Result list = at.as("admin", "config list").exits(0);
            assertThat(list.out()).contains("plain").doesNotContain("SKILL.md");
            assertThat(list.err()).containsOnlyOnce("skill pdf");
            assertThat(at.as("admin", "config list --group skill*").out()).contains("SKILL.md");
            assertThat(at.as("admin", "namespace list").out())
                    .containsPattern("public +public +1 ");
            assertThat(at.as("admin", "config remove SKILL.md --group " + files).exits(2).err())
                    .contains("skill pdf needs");
            Path junk = Files.writeString(folder.resolve("junk"), "oops");
            assertThat(
                            at.as("admin", "config put skill_index.json % --group skill_pdf", junk)
                                    .exits(2)
                                    .err())
                    .contains("skill pdf needs");
        }
    }
}
