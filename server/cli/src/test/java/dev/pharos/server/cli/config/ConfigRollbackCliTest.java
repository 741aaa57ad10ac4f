package dev.pharos.server.cli.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.review.RollbackPlan;
import dev.pharos.server.cli.config.CliNode.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The way back to a former time; each test has its own namespace. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ConfigRollbackCliTest {

    private final CliNode at;

    ConfigRollbackCliTest(@TempDir Path folder) throws Exception {
        this.at = new CliNode(folder);
    }

    @AfterAll
    void stop() throws IOException {
        at.close();
    }

    @Test
    void undoesAScriptThatOverwrote30AndDeleted5() throws IOException {
        for (int i = 0; i < 35; i++) {
            at.publish(
                    "day",
                    "g",
                    "c" + i,
                    "a: " + i,
                    "type",
                    "yaml",
                    "desc",
                    "d" + i,
                    "config_tags",
                    "x,y");
        }
        at.publish("day", "g", "bare", "{ never parsed", "type", "json");
        Instant time = mark();
        for (int i = 0; i < 30; i++) {
            at.publish("day", "g", "c" + i, "oops");
        }
        for (int i = 30; i < 35; i++) {
            at.running().answer("DELETE", "/v1/cs/configs?tenant=day&group=g&dataId=c" + i, "");
        }
        at.publish("day", "g", "bare", "{}", "desc", "new", "config_tags", "z", "appName", "shop");
        at.publish("day", "g", "newer", "1");

        assertThat(back("day", time, "").exits(1).out())
                .contains("5 to restore, 31 to change, 1 to remove", "-oops\n+a: 7", "add --apply");
        assertThat(back("day", time, " --brief --json").exits(1).out()).doesNotContain("oops");
        assertThat(fields("day", "c0")).startsWith("oops");

        String id =
                back("day", time, " --apply --json")
                        .exits(0)
                        .json()
                        .object("request")
                        .orElseThrow()
                        .text("id", "");
        for (int i = 0; i < 35; i++) {
            assertThat(fields("day", "c" + i))
                    .containsExactly("a: " + i, "yaml", "d" + i, "x,y", "");
        }
        assertThat(fields("day", "bare")).containsExactly("{ never parsed", "json", "", "", "");
        assertThat(fields("day", "newer")).containsOnly("");
        assertThat(back("day", time, "").exits(0).out()).contains("nothing to change");

        at.as("ann", "request rollback %", id).exits(0);
        assertThat(fields("day", "c0")).startsWith("oops");
        assertThat(fields("day", "newer")).startsWith("1");
    }

    @Test
    void narrowsByGroupUserAndDataId() throws IOException {
        at.publish("narrow", "g", "a", "1");
        at.publish("narrow", "h", "a", "1");
        at.publish("narrow", "g", "b", "1");
        Instant time = mark();
        at.as("bob", "config remove b --group g --namespace narrow").exits(0);
        at.as("bob", "config remove a --group h --namespace narrow").exits(0);
        at.publish("narrow", "h", "a", "2");
        at.publish("narrow", "g", "a", "2");

        assertThat(names(back("narrow", time, " --json --group g"))).containsExactly("g/a", "g/b");
        assertThat(names(back("narrow", time, " --json a"))).containsExactly("g/a", "h/a");
        assertThat(names(back("narrow", time, " --json h/a b"))).containsExactly("g/b", "h/a");
        assertThat(names(back("narrow", time, " --json --group g b"))).containsExactly("g/b");
        Result ofBob = back("narrow", time, " --json --user bob");
        assertThat(names(ofBob)).containsExactly("g/b", "h/a");
        assertThat(ofBob.err())
                .contains("other users have also changed", "h/a")
                .doesNotContain("g/b");
    }

    @Test
    void refusesMistakesInsteadOfReportingNoDifference() throws IOException {
        at.publish("typo", "g", "a", "1");
        Instant time = mark();
        assertThat(back("typo", time, " a b").exits(1).err()).contains("history contain b");
        assertThat(back("tyop", time, "").exits(1).err()).contains("Check its id");
        assertThat(back("typo", time, " --user bbo").exits(1).err())
                .contains("user bbo has changed none");
        back("typo", time, " --group h").exits(1);
        back("typo", time, " --user= --apply").exits(2);
        assertThat(back("typo", time.plusSeconds(3600), "").exits(2).err()).contains("in the past");
        assertThat(at.as("guest", "config rollback --namespace typo --to %", time).exits(2).out())
                .isEmpty();
    }

    @Test
    void doesNotCallAPlanCompleteThatMayLackDeletedConfigurations() {
        for (boolean mayLack : List.of(false, true)) {
            var plan =
                    new RollbackPlan(
                            Namespace.PUBLIC,
                            Instant.EPOCH,
                            List.of(),
                            List.of(),
                            0,
                            mayLack,
                            List.of());
            assertThat(ConfigRollbackCli.isComplete(plan)).isEqualTo(!mayLack);
        }
    }

    @Test
    void doesNotSayNothingToChangeForATimeBeforeTheStoreBegan() throws IOException {
        at.publish("", "g", "a", "1");
        at.publish("", "g", "b", "1");
        Result result =
                at.as("ann", "config rollback --to %", Instant.now().minusSeconds(3600)).exits(1);
        assertThat(result.out()).contains("no change can be planned");
        assertThat(result.err()).contains("state of 2 configurations", "only the namespace public");
    }

    @Test
    void needsAReviewInAProtectedNamespace() throws IOException {
        at.publish("guarded", "g", "a", "1");
        Instant time = mark();
        at.publish("guarded", "g", "a", "2");
        at.as("admin", "namespace protect guarded").exits(0);
        assertThat(back("guarded", time, " --apply").exits(2).err()).contains("--request NOTE");
        String id =
                back("guarded", time, " --request undo --json")
                        .exits(0)
                        .json()
                        .object("request")
                        .orElseThrow()
                        .text("id", "");
        assertThat(fields("guarded", "a")).startsWith("2");
        at.as("bob", "request approve %", id).exits(0);
        at.as("ann", "request publish %", id).exits(0);
        assertThat(fields("guarded", "a")).startsWith("1");
    }

    @Test
    void restoresTheDataKeyAndWarnsAboutAGrayRelease() throws IOException {
        at.publish("gray", "g", "cipher-a", "1", "encryptedDataKey", "one");
        Instant time = mark();
        at.publish("gray", "g", "cipher-a", "2", "encryptedDataKey", "two");
        at.publish("gray", "g", "cipher-a", "3", "tag", "blue");
        assertThat(back("gray", time, " --apply").exits(1).err())
                .contains("tag_blue began after that time", "has a gray release for the tag blue");
        assertThat(at.stored("gray", "g", "cipher-a").text("encryptedDataKey")).contains("one");
    }

    @Test
    void isIncompleteUntilAChangedGrayReleaseIsRestoredOrStopped() throws IOException {
        at.publish("canary", "g", "a", "main");
        at.publish("canary", "g", "a", "good", "tag", "blue");
        Instant time = mark();
        back("canary", time, " --apply").exits(0);

        at.publish("canary", "g", "a", "bad", "tag", "blue");
        assertThat(back("canary", time, " --apply").exits(1).err())
                .contains("tag_blue has changed since that time");
        back("canary", time, " --user admin").exits(1);
        at.publish("canary", "g", "a", "good", "tag", "blue");
        back("canary", time, " --apply").exits(0);

        at.as("admin", "config gray a --group g --namespace canary --tag blue --stop").exits(0);
        back("canary", time, " --apply").exits(0);
    }

    @Test
    void takesSeveralRequestsIfOneIsTooSmall() throws IOException {
        String large = "x".repeat(900_000);
        for (int i = 0; i < 8; i++) {
            at.publish("large", "g", "c" + i, large + "good");
        }
        Instant time = mark();
        for (int i = 0; i < 8; i++) {
            at.publish("large", "g", "c" + i, large + "bad");
        }
        assertThat(back("large", time, " --brief").exits(1).err()).contains("up to 2 more changes");
        JsonObject done = back("large", time, " --apply --brief --wait --json").exits(0).json();
        assertThat(done.objects("changes")).hasSize(8);
        assertThat(done.objects("earlierRequests")).hasSize(1);
        back("large", time, " --brief").exits(0);
    }

    @Test
    void filtersTheAuditTrailByTime() throws IOException {
        at.publish("audit", "g", "earlier", "1");
        Instant time = mark();
        at.publish("audit", "g", "later", "1");
        assertThat(at.as("admin", "audit --since %", time).exits(0).out())
                .contains("audit/g/later")
                .doesNotContain("audit/g/earlier");
        assertThat(at.as("admin", "audit --since 1h --until %", Instant.now()).exits(0).out())
                .contains("audit/g/later", "audit/g/earlier");
        assertThat(at.as("admin", "audit --until 1h").exits(0).out()).doesNotContain("audit/g/");
        at.as("admin", "audit --since soon").exits(2);
    }

    @Test
    void saysThatAListingOfAPeriodIsCut() throws IOException {
        Instant time = mark();
        for (int i = 0; i < 60; i++) {
            at.publish("cut", "g", "c" + i, "1");
        }

        assertThat(at.as("admin", "audit --since %", time).exits(0).out()).contains("cut/g/c0");
        assertThat(at.as("admin", "audit --last 59 --since %", time).exits(1).err())
                .contains("incomplete", "--last 60");
        assertThat(at.as("admin", "audit --since 90d").exits(1).err())
                .contains("does not reach back");
    }

    @Test
    void goesBackToAnEntryOfTheAuditTrail() throws IOException {
        at.publish("entry", "g", "a", "1");
        at.publish("entry", "g", "a", "2");
        long entry =
                at.as("admin", "audit --last 1 --json")
                        .exits(0)
                        .json()
                        .objects("changes")
                        .getFirst()
                        .number("entry", 0);
        at.publish("entry", "g", "a", "3");

        at.as("ann", "config rollback --namespace entry --apply --to-entry %", entry).exits(0);
        assertThat(fields("entry", "a")).startsWith("1");
        at.as("ann", "config rollback --namespace entry --to-entry 999999").exits(1);
        at.as("ann", "config rollback --namespace entry").exits(2);
    }

    /** Returns a time after all changes so far, and before all later changes. */
    private static Instant mark() {
        long millis = System.currentTimeMillis() + 1;
        await().pollInterval(Duration.ofMillis(1))
                .until(() -> System.currentTimeMillis() >= millis);
        return Instant.ofEpochMilli(millis);
    }

    private Result back(String namespace, Instant time, String more) {
        return at.as("ann", "config rollback --namespace % --to %" + more, namespace, time);
    }

    private static List<String> names(Result result) {
        return result.exits(1).json().objects("changes").stream()
                .map(one -> one.text("groupName", "") + "/" + one.text("dataId", ""))
                .toList();
    }

    private List<String> fields(String namespace, String dataId) throws IOException {
        JsonObject stored = at.stored(namespace, "g", dataId);
        return Stream.of("content", "type", "desc", "configTags", "appName")
                .map(field -> stored.text(field, ""))
                .toList();
    }
}
