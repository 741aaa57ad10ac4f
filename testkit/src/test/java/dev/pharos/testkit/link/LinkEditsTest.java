package dev.pharos.testkit.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.OperatorLogin;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Operators edit copies and originals on both sides. See {@link LinkedPair} for other servers. */
final class LinkEditsTest {
    private static LinkedPair pair;

    @BeforeAll
    static void link(@TempDir Path folder) throws Exception {
        pair = new LinkedPair(folder);
        pair.link();
    }

    @AfterAll
    static void close() {
        pair.close();
    }

    /** Sends all metadata back, as the console of Nacos does. */
    private static void send(
            String method,
            Site site,
            String service,
            double weight,
            boolean isEnabled,
            String note) {
        Map<String, String> metadata =
                new TreeMap<>(site.listed(service).getFirst().textMap("metadata"));
        metadata.put("note", note);
        String json =
                new String(
                        JsonWriter.object(all -> metadata.forEach(all::text)),
                        StandardCharsets.UTF_8);
        site.instance(
                method,
                service,
                81,
                "weight",
                Double.toString(weight),
                "enabled",
                Boolean.toString(isEnabled),
                "metadata",
                json);
    }

    private static void awaitOnBothSides(
            String service, double weight, boolean isEnabled, String note) {
        for (Site site : List.of(pair.here, pair.there)) {
            await().untilAsserted(
                            () ->
                                    assertThat(site.instances(service))
                                            .as(service + " at " + site.address)
                                            .map(
                                                    one ->
                                                            List.<Object>of(
                                                                    one.weight(),
                                                                    one.enabled(),
                                                                    one.note()))
                                            .containsExactly(List.of(weight, isEnabled, note)));
        }
    }

    private static void awaitValues(Site site, String service, String... expected) {
        await().untilAsserted(
                        () ->
                                assertThat(site.instances(service))
                                        .as(service)
                                        .map(one -> one.weight() + " " + one.enabled())
                                        .containsExactly(expected));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void pharosRefusesEveryEditOfACopyAndNamesTheOriginal(boolean isOriginalHere) {
        assumeTrue(!isOriginalHere || LinkedPair.isOtherPharos(), "Nacos accepts the edits");
        String service = "edited-" + isOriginalHere;
        Site home = isOriginalHere ? pair.here : pair.there;
        Site away = isOriginalHere ? pair.there : pair.here;
        home.register(service, 81, "first", "ephemeral", "false");
        awaitOnBothSides(service, 1, true, "first");
        String[] form = {
            "namespaceId", away.namespace,
            "ip", "127.0.0.1",
            "port", "81",
            "weight", "3",
            "enabled", "false",
            "metadata", "{\"note\":\"edited\"}",
            "instances", "[{\"ip\":\"127.0.0.1\",\"port\":81}]"
        };
        String[] refusal = {"copy", service + " at " + (isOriginalHere ? "pharos" : "old")};

        for (String request :
                List.of(
                        "PUT /v1/ns/instance",
                        "PATCH /v1/ns/instance",
                        "PUT /v1/ns/instance/metadata/batch",
                        "DELETE /v1/ns/instance/metadata/batch",
                        "PUT /v2/ns/instance",
                        "PATCH /v2/ns/instance",
                        "PUT /v3/admin/ns/instance",
                        "PUT /v3/admin/ns/instance/partial",
                        "PUT /v3/console/ns/instance")) {
            String[] words = request.split(" ", -1);
            String name = words[0].equals("PATCH") ? Site.GROUP + "@@" + service : service;
            String token = OperatorLogin.token(away.address).orElseThrow();
            var response =
                    away.curl.send(
                            words[0],
                            words[1],
                            Site.concat(form, "serviceName", name, "accessToken", token));
            assertThat(response.body()).as(request).contains(refusal);
            assertThat(response.statusCode()).as(request).isBetween(400, 409);
        }
        Cli.Result disabled =
                Cli.runAt(
                        away.address,
                        "service",
                        "disable",
                        service,
                        "127.0.0.1:81",
                        "--namespace",
                        away.namespace);
        assertThat(disabled.text()).contains(refusal);
        assertThat(disabled.status()).isNotZero();
        awaitOnBothSides(service, 1, true, "first");

        home.instance(
                "PATCH", service, 81, "ephemeral", "false", "weight", "4", "enabled", "false");
        awaitOnBothSides(service, 4, false, "first");
        home.deregister(service, 81, "ephemeral", "false");
    }

    /** A second node that runs the link registers its own copies, which can be outdated. */
    @Test
    void anOutdatedCopyFromAnotherNodeDoesNotChangeTheOriginal() {
        pair.there.register("outdated", 81, "first", "weight", "2");
        awaitOnBothSides("outdated", 2, true, "first");

        send("POST", pair.here, "outdated", 0, true, "first");
        pair.here.awaitStatus("outdated 127.0.0.1:81", "may be registered on both sides");
        pair.here.deregister("outdated", 81);
        awaitOnBothSides("outdated", 2, true, "first");
    }

    @Test
    void theEditOfAnEarlierInstanceSkipsACopyAndWaitsForTheNextInstance() {
        pair.here.register("moving", 81, "earlier");
        pair.here.instance("PATCH", "moving", 81, "enabled", "false", "lasting", "true");
        pair.here.deregister("moving", 81);
        pair.there.register("moving", 81, "moved");
        awaitOnBothSides("moving", 1, true, "moved");

        pair.there.deregister("moving", 81);
        pair.here.register("moving", 81, "back");
        awaitValues(pair.here, "moving", "1.0 false");
        pair.here.deregister("moving", 81);
    }

    /**
     * Nacos 1 stores an edit in the instance itself. A registration at the address of a copy has
     * the same effect on a Pharos that the link reaches over HTTP.
     */
    @Test
    void aChangeOfTheOriginalKeepsAnEditOnTheOtherSide(@TempDir Path folder) throws Exception {
        try (LinkedPair own = new LinkedPair(folder)) {
            own.here.register("orders", 81, "first");
            own.link("--protocol", "http");
            own.there.awaitPorts("orders", "81 from pharos");

            send(
                    LinkedPair.isOtherPharos() ? "POST" : "PUT",
                    own.there,
                    "orders",
                    3,
                    true,
                    "first");
            own.here.instance("PATCH", "orders", 81, "weight", "2", "enabled", "false");
            awaitValues(own.there, "orders", "3.0 false");
            own.here.awaitStatus("old: not in sync", "keeps the edit", "orders 127.0.0.1:81");
            awaitValues(own.here, "orders", "2.0 false");
            assertThat(own.pharosOk("link", "overwrite", "old", "--all"))
                    .contains("orders 127.0.0.1:81");

            own.here.instance("PATCH", "orders", 81, "weight", "3");
            own.here.awaitStatus("old: in sync");
            own.here.instance("PATCH", "orders", 81, "weight", "4", "enabled", "true");
            awaitValues(own.there, "orders", "4.0 true");
        }
    }

    /** A node that is cut off registers the copy as it was before the partition. */
    @Test
    void anOutdatedCopyOnTheOtherSideDoesNotChangeTheOriginal() {
        assumeTrue(LinkedPair.isOtherPharos(), "Nacos 2 lists the copies of both nodes");
        pair.here.register("cut-off", 81, "first");
        awaitOnBothSides("cut-off", 1, true, "first");
        Map<String, String> outdated = pair.there.listed("cut-off").getFirst().textMap("metadata");
        pair.here.instance("PATCH", "cut-off", 81, "weight", "2");
        awaitOnBothSides("cut-off", 2, true, "first");
        // The link has read the new weight when it copies an instance that was registered later.
        pair.there.register("cut-off", 82);
        pair.here.awaitPorts("cut-off", "81", "82 from old");
        pair.there.deregister("cut-off", 82);

        pair.there.instance(
                "POST",
                "cut-off",
                81,
                "metadata",
                JsonWriter.string(json -> outdated.forEach(json::text)));

        pair.here.awaitStatus("cut-off 127.0.0.1:81");
        awaitValues(pair.here, "cut-off", "2.0 true");
        pair.there.deregister("cut-off", 81);
        awaitOnBothSides("cut-off", 2, true, "first");
    }

    @Test
    void namesAnAddressThatGetsOtherCallsOnEachSide() {
        pair.here.register("twice", 81, "", "weight", "2");
        pair.there.register("twice", 81, "", "weight", "5");
        pair.here.awaitStatus(
                "old: not in sync",
                "this cluster call it with the weight 2, and clients of the other side call it with"
                        + " the weight 5",
                "twice 127.0.0.1:81");

        pair.here.deregister("twice", 81);
        pair.here.awaitStatus("old: in sync");
    }
}
