package dev.pharos.testkit.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.testkit.cluster.Cli;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checklist of a move, and the commands that it prints. See {@link LinkedPair}. */
final class LinkChecklistTest {
    @TempDir private Path folder;

    private static Map<String, JsonObject> checklist(Site site) {
        return Json.parse(site.link("status", "--json").text())
                .objects("links")
                .getFirst()
                .objects("checklist")
                .stream()
                .collect(Collectors.toMap(one -> one.text("topic", ""), one -> one));
    }

    /** Waits until a step is open, runs its command, and waits until the step is done. */
    private static void complete(Site site, String topic, String name) {
        JsonObject step =
                await().until(
                                () -> checklist(site).get(topic),
                                one -> one != null && one.text("state", "").equals("open"));
        assertThat(step.texts("names")).singleElement().asString().endsWith(name);
        assertThat(site.link("status").text())
                .contains("run: " + step.text("command", ""))
                .doesNotContain("the move is finished");
        String[] words = step.text("command", "").substring("pharos ".length()).split(" ", -1);
        Cli.Result result = Cli.runAt(site.address, words);
        assertThat(result.status()).as(result.text()).isZero();
        await().until(() -> checklist(site).get(topic).text("state", ""), "done"::equals);
    }

    @Test
    void finishesOnlyAfterThePrintedCommandsHaveMovedEverything() throws Exception {
        try (LinkedPair pair = new LinkedPair(folder)) {
            Site there = pair.there;
            Site here = pair.here;
            there.publish("app.yaml", "limit: 1");
            there.publish("gray.yaml", "limit: 1");
            String[] orders = {
                "namespaceId", there.namespace, "serviceName", "DEFAULT_GROUP@@orders"
            };
            there.curl.ask(
                    "POST", "/v1/ns/service", Site.concat(orders, "protectThreshold", "0.3"));
            there.curl.ask(
                    "PUT",
                    "/v1/ns/cluster",
                    Site.concat(
                            orders,
                            "clusterName",
                            "DEFAULT",
                            "checkPort",
                            "80",
                            "useInstancePort4Check",
                            "true",
                            "healthChecker",
                            "{\"type\":\"NONE\"}"));
            there.register("orders", 81, "", "ephemeral", "false");
            pair.link();
            here.awaitPorts("orders", "81 from old");

            there.publish(
                    Site.GROUP,
                    "app.yaml",
                    "limit: 1",
                    "desc",
                    "the limits",
                    "config_tags",
                    "b,a",
                    "type",
                    "yaml");
            here.awaitStatus("old: in sync, except for", "the description or the tags differ");
            assertThat(here.link("change", "old", "--configurations", "to").text())
                    .contains("/app.yaml would replace their different type", "--force");
            complete(here, "configurations", "/app.yaml");
            here.linkOk("change", "old", "--configurations", "none");
            there.post(Map.of("betaIps", "127.0.0.1"), "gray.yaml", "limit: 2");
            complete(here, "gray-releases", "/gray.yaml");
            complete(here, "service-settings", "@@orders");
            complete(here, "persistent-instances", "@@orders 127.0.0.1:81");

            assertThat(here.content("gray.yaml")).isEqualTo("limit: 2");
            assertThat(here.curl.ask("GET", "/v1/ns/service", orders))
                    .contains("\"protectThreshold\":0.3", "NONE");
            here.awaitPorts("orders", "81");
            here.awaitStatus("these instances are registered on both sides");
            assertThat(here.awaitStatus("the move is finished"))
                    .startsWith("old: in sync\n")
                    .containsPattern("stays behind +history: ");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"from", "to"})
    void copiesAGrayReleaseAndKeepsWhatAnOperatorDoesAtTheTarget(String direction)
            throws Exception {
        try (LinkedPair pair = new LinkedPair(folder)) {
            Site source = direction.equals("from") ? pair.there : pair.here;
            Site target = direction.equals("from") ? pair.here : pair.there;
            String[] stop = {
                "tenant", source.namespace, "group", Site.GROUP, "dataId", "app", "beta", "true"
            };
            source.publish("app", "main");
            pair.link("--configurations", direction);
            source.post(Map.of("betaIps", "127.0.0.1,127.0.0.9"), "app", "gray");
            target.awaitContent("app", "gray");
            pair.here.awaitStatus("old: in sync\n");

            target.curl.ask("DELETE", "/v1/cs/configs", stop);
            pair.here.awaitStatus(
                    "old: not in sync", "different gray releases", "it was removed", "/app#gray");
            target.awaitContent("app", "main");
            pair.here.linkOk("overwrite", "old", "--all");
            target.awaitContent("app", "gray");

            source.curl.ask("DELETE", "/v1/cs/configs", stop);
            target.awaitContent("app", "main");
            pair.here.awaitStatus("old: in sync\n", "1 equal on both sides");
        }
    }

    @Test
    void turnsTheDirectionOnlyAfterAConfirmationIfSomethingWouldBeLost() throws Exception {
        try (LinkedPair pair = new LinkedPair(folder)) {
            List.of("deleted", "edited", "equal")
                    .forEach(dataId -> pair.there.publish(dataId, "1"));
            pair.link();
            pair.here.awaitStatus("3 equal on both sides");
            pair.here.remove("deleted");
            pair.here.publish("edited", "2");

            Cli.Result refused = pair.here.link("change", "old", "--configurations", "to");
            String group = pair.here.namespace + "/DEFAULT_GROUP/";
            assertThat(refused.status()).isNotZero();
            assertThat(refused.text())
                    .contains(
                            "would delete " + group + "deleted at old",
                            "would overwrite " + group + "edited at old",
                            "--force")
                    .doesNotContain("equal");
            pair.line.cut();
            assertThat(pair.here.link("change", "old", "--configurations", "to").text())
                    .contains("cannot check", "--force");
            pair.line.repair();
            pair.here.awaitStatus("copying from old", "not in sync");
            assertThat(pair.there.content("deleted")).isEqualTo("1");

            pair.here.linkOk("change", "old", "--configurations", "to", "--force");
            pair.there.awaitContent("deleted", "");
            pair.there.awaitContent("edited", "2");
        }
    }
}
