package dev.pharos.testkit.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.server.api.json.JsonWriter;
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

    /** Edits an instance as the console of Nacos does, which sends all metadata back. */
    private static void edit(
            Site site, String service, double weight, boolean isEnabled, String note) {
        send("PUT", site, service, weight, isEnabled, note);
    }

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
    void anEditOfACopyReachesTheOriginalAndDoesNotHideLaterChanges(boolean isOriginalHere) {
        String service = "edited-" + isOriginalHere;
        Site home = isOriginalHere ? pair.here : pair.there;
        Site away = isOriginalHere ? pair.there : pair.here;
        home.register(service, 81, "first");
        awaitOnBothSides(service, 1, true, "first");
        home.register(service, 81, "first", "weight", "2");
        awaitOnBothSides(service, 2, true, "first");

        edit(away, service, 3, false, "first");
        awaitOnBothSides(service, 3, false, "first");
        await().untilAsserted(
                        () ->
                                assertThat(pair.here.curl.ask("GET", "/v3/console/ops/audit"))
                                        .contains("\"link old\""));
        home.instance("PATCH", service, 81, "weight", "4", "enabled", "true");
        awaitOnBothSides(service, 4, true, "first");
        home.register(service, 81, "second");
        awaitOnBothSides(service, 4, true, "second");

        edit(away, service, 4, true, "edited");
        pair.here.awaitStatus("undone: somebody has changed", service + " 127.0.0.1:81");
        awaitOnBothSides(service, 4, true, "second");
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

    /** The link forgets idle services. A change of its services has the same effect at once. */
    @Test
    void aNewCopyInANewServiceLosesTheEditOfAnEarlierInstance(@TempDir Path folder)
            throws Exception {
        try (LinkedPair own = new LinkedPair(folder)) {
            own.link("--services", "known");
            own.here.register("later", 81, "earlier");
            own.here.instance("PATCH", "later", 81, "enabled", "false");
            own.here.deregister("later", 81);
            own.there.register("later", 81, "new");

            own.pharosOk("link", "change", "old", "--services", "known,later");

            await().until(
                            () -> own.here.instances("later"),
                            seen -> seen.stream().anyMatch(Site.Listed::enabled));
        }
    }

    @Test
    void anEditThatChangesNothingNeitherKeepsACopyOnlineNorMarksALaterInstance() {
        for (String service : List.of("offline", "moved")) {
            pair.here.register(service, 81, "first");
            awaitOnBothSides(service, 1, true, "first");
            edit(pair.there, service, 1, true, "first");
        }
        pair.here.instance("PATCH", "offline", 81, "enabled", "false");
        pair.here.deregister("moved", 81);
        pair.there.awaitPorts("moved");
        pair.there.register("moved", 81, "first");

        awaitOnBothSides("offline", 1, false, "first");
        pair.here.awaitPorts("moved", "81 from old");
    }

    @Test
    void aScriptForThePersistentOriginalCanEditItsCopy() {
        pair.there.register("persistent", 81, "first", "ephemeral", "false");
        awaitOnBothSides("persistent", 1, true, "first");
        pair.here.instance(
                "PUT", "persistent", 81, "ephemeral", "false", "weight", "2", "enabled", "true");
        awaitOnBothSides("persistent", 2, true, "first");
        pair.here.awaitPorts("persistent", "81 from old");
    }

    @Test
    void anEditThatCouldNotArriveNeitherReachesALaterInstanceNorIsUndoneByARestart(
            @TempDir Path folder) throws Exception {
        try (LinkedPair own = new LinkedPair(folder)) {
            own.there.register("orders", 81);
            own.there.register("orders", 82);
            own.link("--grace", "600");
            own.here.awaitPorts("orders", "81 from old", "82 from old");
            own.line.cut();
            own.here.awaitStatus("unreachable");
            own.here.instance("PATCH", "orders", 81, "weight", "0");
            own.there.deregister("orders", 81);
            own.line.repair();
            own.here.awaitPorts("orders", "82 from old");
            own.there.register("orders", 81);
            await().untilAsserted(
                            () ->
                                    assertThat(own.here.instances("orders"))
                                            .map(Site.Listed::weight)
                                            .containsExactly(1.0, 1.0));

            own.line.cut();
            own.here.awaitStatus("unreachable");
            own.here.instance("PATCH", "orders", 82, "enabled", "false");
            own.restartHere();
            own.line.repair();
            awaitValues(own.there, "orders", "1.0 true", "1.0 false");
            own.here.awaitStatus("old: in sync");
        }
    }

    @Test
    void aStartingLinkForwardsTheEditsOfOldCopiesButNotOfEarlierInstances(@TempDir Path folder)
            throws Exception {
        assumeTrue(LinkedPair.isOtherPharos(), "the persistent instances would stay on the server");
        try (LinkedPair own = new LinkedPair(folder)) {
            own.here.register("billing", 83, "", "ephemeral", "false");
            own.here.register("billing", 84, "", "ephemeral", "false");
            own.here.register("late", 81);
            own.here.register("unlisted", 81, "", "ephemeral", "false");
            own.link();
            own.there.awaitPorts("late", "81 from pharos");
            own.there.awaitPorts("billing", "83 from pharos", "84 from pharos");
            own.there.awaitPorts("unlisted", "81 from pharos");
            // After a cut, the other side would drop the copies before all of them are edited.
            own.line.fallSilent();
            own.there.instance("PUT", "late", 81, "enabled", "false");
            own.there.instance("PUT", "billing", 83, "enabled", "false");
            own.there.instance("PUT", "billing", 84, "enabled", "false");
            own.there.instance("PUT", "billing", 84, "enabled", "true", "weight", "7");
            own.there.deregister("billing", 84);
            own.line.cut();
            own.there.awaitPorts("unlisted");
            own.there.instance("PUT", "unlisted", 81, "enabled", "false");
            own.here.register("leaves", 81);
            own.here.instance("PATCH", "leaves", 81, "weight", "5");
            // Release 0.5.0 has stored the edit of a copy in this form.
            own.here.register("upgraded", 81);
            own.here.instance("PATCH", "upgraded", 81, "enabled", "false", "lasting", "true");
            own.there.register("upgraded", 81);
            own.there.register("comes", 81);
            own.there.instance("PATCH", "comes", 81, "enabled", "false");
            own.there.deregister("comes", 81);

            own.restartHere();
            own.here.awaitStatus("unreachable");
            own.there.register("leaves", 81);
            own.here.register("comes", 81);
            own.line.repair();

            await().untilAsserted(
                            () -> {
                                assertThat(own.here.instances("leaves"))
                                        .map(Site.Listed::weight)
                                        .containsExactly(1.0);
                                assertThat(own.there.instances("comes"))
                                        .map(Site.Listed::enabled)
                                        .containsExactly(true);
                            });
            own.there.awaitPorts("late");
            own.here.register("late", 81);
            for (Site site : List.of(own.here, own.there)) {
                awaitValues(site, "billing", "1.0 false", "7.0 true");
                awaitValues(site, "late", "1.0 false");
            }
            awaitValues(own.here, "upgraded", "1.0 false");
            awaitValues(own.there, "upgraded", "1.0 true");
            awaitValues(own.there, "unlisted", "1.0 false");
            awaitValues(own.here, "unlisted", "1.0 true");

            // After the same edit of the original, the copy follows the original again.
            own.here.instance("PATCH", "unlisted", 81, "ephemeral", "false", "enabled", "false");
            own.here.instance("PATCH", "unlisted", 81, "ephemeral", "false", "weight", "3");
            awaitValues(own.there, "unlisted", "3.0 false");
            own.here.instance("PATCH", "unlisted", 81, "ephemeral", "false", "enabled", "true");
            awaitValues(own.there, "unlisted", "3.0 true");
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
