package dev.pharos.server.api.review;

import static dev.pharos.server.api.review.ReviewNode.OPS;
import static dev.pharos.server.api.review.ReviewNode.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.server.api.json.Json;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Requests, protection, gray releases and delivery over HTTP; each test has its own namespace. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ChangingSafelyTest {

    private final ReviewNode at = new ReviewNode();

    @AfterAll
    void stop() {
        at.close();
    }

    @Test
    void publishesAndRollsBackAllChangesOfARequest() {
        at.publish("", "all", "a", "content=1&desc=first&appName=shop");
        at.publish("", "all", "b", "content=2&config_tags=x");
        String id =
                at.request(
                        "all",
                        "{'dataId':'a','content':'10','appName':''},{'dataId':'b'"
                                + ",'remove':true},{'dataId':'c.json','content':'[3]'}");
        assertThat(at.read("all", "a")).isEqualTo("200 1");

        assertThat(at.step(at.ann, "publish" + id)).contains("PUBLISHED");
        assertThat(at.step(at.ann, "publish" + id)).startsWith("409").contains("it is published");
        assertThat(List.of(at.read("all", "a"), at.read("all", "c.json")))
                .containsExactly("200 10", "200 [3]");
        assertThat(at.read("all", "b")).startsWith("404");
        assertThat(details("all", "a")).contains("\"desc\":\"first\"").doesNotContain("shop");
        assertThat(details("all", "c.json")).contains("\"type\":\"json\"");

        assertThat(at.step(at.bob, "rollback" + id)).contains("PUBLISHED", "reverts");
        assertThat(details("all", "a")).contains("\"content\":\"1\"", "shop");
        assertThat(details("all", "b")).contains("\"configTags\":\"x\"");
        assertThat(at.read("all", "c.json")).startsWith("404");
        assertThat(at.data(at.ann, "GET", "/request" + id, "").text("status"))
                .contains("ROLLED_BACK");
        assertThat(at.ask(at.admin, "GET", "/v3/auth/audit?pageSize=500", ""))
                .contains("publish request=" + id.substring(4), "rolls-back=" + id.substring(4));
    }

    private String details(String namespace, String dataId) {
        return at.ask(at.admin, "GET", "/v3/admin/cs/config" + key(namespace, dataId), "");
    }

    @Test
    void publishesNothingAfterAChangeOfContentOrDescription() {
        at.publish("", "late", "a", "content=1");
        String id = at.request("late", "{'dataId':'a','content':'2'},{'dataId':'b','content':'2'}");
        at.publish("", "late", "a", "content=1&desc=of a colleague");

        assertThat(at.step(at.ann, "publish" + id))
                .startsWith("409")
                .contains("late/DEFAULT_GROUP/a");
        assertThat(at.read("late", "b")).startsWith("404");
        assertThat(at.data(at.ann, "GET", "/request" + id, "").json())
                .contains("\"OPEN\"", "\"outdated\":true", "NOT_PUBLISHED");

        at.data(at.ann, "PUT", "/request" + id, "{'changes':[{'dataId':'a','content':'2'}]}");
        assertThat(at.step(at.ann, "publish" + id)).contains("PUBLISHED");
        assertThat(details("late", "a")).contains("of a colleague");
        at.publish("", "late", "b", "content=3");
        assertThat(at.step(at.ann, "rollback" + id))
                .startsWith("409")
                .contains("late/DEFAULT_GROUP/b");
        assertThat(at.read("late", "a")).isEqualTo("200 2");
    }

    @Test
    void needsASecondUserForTheRevisionThatIsPublished() {
        at.publish("", "prod", "a", "content=1");
        assertThat(at.protect("prod", "")).contains("SQL", "without a login");
        String id = at.request("prod", "{'dataId':'a','content':'2'}");

        assertThat(at.step(at.ann, "publish" + id)).startsWith("409").contains("second user");
        assertThat(at.step(at.ann, "approve" + id + "&revision=1")).startsWith("409");
        assertThat(at.step(at.eve, "approve" + id + "&revision=1")).startsWith("403");
        assertThat(at.step(at.eve, "comment" + id + "&text=why&place=DEFAULT_GROUP/a:1"))
                .startsWith("200");
        assertThat(at.step(at.bob, "approve" + id + "&revision=1")).contains("APPROVED");
        assertThat(at.ask(at.bob, "PUT", OPS + "/request" + id, "{'note':'mine'}"))
                .startsWith("409");

        at.data(at.ann, "PUT", "/request" + id, "{'changes':[{'dataId':'a','content':'3'}]}");
        assertThat(at.step(at.ann, "publish" + id)).startsWith("409");
        assertThat(at.step(at.bob, "approve" + id + "&revision=1")).contains("at revision 2");
        at.step(at.bob, "approve" + id + "&revision=2");
        assertThat(at.step(at.ann, "publish" + id)).contains("PUBLISHED");

        assertThat(at.step(at.ann, "rollback" + id)).contains("\"OPEN\"");
        assertThat(at.step(at.ann, "rollback" + id)).contains("already proposes to roll it back");
        assertThat(at.read("prod", "a")).isEqualTo("200 3");
    }

    @Test
    void showsARequestOnlyToThoseWhoMayReadIt() {
        String id = at.request("hidden", "{'dataId':'a','content':'secret'}");

        assertThat(at.ask(at.eve, "GET", OPS + "/request" + id, ""))
                .startsWith("403")
                .doesNotContain("hidden");
        assertThat(at.ask(at.eve, "GET", OPS + "/request/list", "")).doesNotContain("hidden");
        assertThat(at.step(at.bob, "withdraw" + id)).startsWith("403");
        assertThat(at.step(at.ann, "withdraw" + id)).contains("WITHDRAWN");
    }

    @Test
    void refusesDirectWritesOnEveryApiButForExemptRoles() {
        at.publish("", "locked", "a", "content=1");
        at.ask(
                "",
                "POST",
                "/v1/cs/configs" + key("locked", "a"),
                "content=g",
                "betaIps",
                "127.0.0.9");
        assertThat(at.protect("locked", "&exemptRoles=r-bob,typo"))
                .contains("No user has the role typo");
        String a = key("locked", "a");
        String number =
                Json.parse(details("locked", "a").substring(4))
                        .object("data")
                        .orElseThrow()
                        .text("id", "");

        String server = URLEncoder.encode("{\"name\":\"m\",\"version\":\"1\"}", UTF_8);
        List<String> calls = new ArrayList<>();
        for (String path :
                List.of(
                        "/v1/cs/configs",
                        "/v2/cs/config",
                        "/v3/admin/cs/config",
                        "/v3/console/cs/config")) {
            calls.addAll(
                    List.of(
                            "POST " + path + a,
                            "POST " + path + a + "&tag=t",
                            "DELETE " + path + a));
        }
        calls.addAll(
                List.of(
                        "DELETE /v1/cs/configs" + a + "&beta=true",
                        "DELETE /v3/admin/cs/config/beta" + a,
                        "DELETE /v3/admin/cs/config/batch?ids=" + number,
                        "PATCH /v3/console/ops/config" + a,
                        "PUT " + OPS + "/config/gray" + a + "&percent=100",
                        "POST " + OPS + "/config/gray/promote" + a,
                        "POST /v3/admin/ai/a2a?namespaceId=locked&agentCard=%7B%22name%22:1,"
                                + "%22version%22:1,%22url%22:1,%22preferredTransport%22:1,"
                                + "%22protocolVersion%22:1%7D",
                        "POST /v3/admin/ai/mcp?namespaceId=locked&serverSpecification=" + server));
        for (String call : calls) {
            String[] parts = call.split(" ", 2);
            assertThat(at.ask(at.admin, parts[0], parts[1] + "&content=2", ""))
                    .as(call)
                    .startsWith("403")
                    .contains("Make a change request");
        }
        assertThat(at.publish("", "locked", "a", "content=2")).startsWith("403").contains("log in");
        assertThat(
                        at.ask(
                                at.ann,
                                "POST",
                                OPS + "/request?publish=true&namespaceId=locked",
                                "{'changes':[{'dataId':'a','remove':true}]}"))
                .startsWith("403");
        assertThat(at.ask(at.ann, "DELETE", OPS + "/config/gray" + a, "")).startsWith("403");
        assertThat(at.ask(at.admin, "DELETE", "/v3/admin/core/namespace?namespaceId=locked", ""))
                .contains("protected");
        assertThat(List.of(at.read("locked", "a"), at.read("locked", "a", "127.0.0.9")))
                .containsExactly("200 1", "200 g");

        assertThat(at.publish(at.bob, "locked", "a", "content=2&src_user=ann"))
                .isEqualTo("200 true");
        assertThat(details("locked", "a")).contains("\"createUser\":\"bob\"");
        at.ask(at.admin, "DELETE", OPS + "/namespace/protection?namespaceId=locked", "");
        assertThat(at.publish("", "locked", "a", "content=3")).isEqualTo("200 true");
        assertThat(at.protect("mistyped", "")).startsWith("404");
    }

    @Test
    void refusesWhatDoesNotParseUnlessForced() {
        String path = OPS + "/request?publish=true&namespaceId=syntax";
        String body = "{'changes':[{'dataId':'a.yaml','content':'a: 1\\nb: c: d'}]}";

        assertThat(at.ask(at.ann, "POST", path, body))
                .startsWith("400")
                .contains("a.yaml is not valid YAML at line 2, column 5");
        assertThat(at.ask(at.ann, "POST", path + "&force=true", body)).contains("PUBLISHED");
        assertThat(at.ask(at.ann, "POST", path, body)).contains("\"data\":null");
        assertThat(at.ask(at.ann, "POST", path, "{'changes':[{'dataId':'a','contents':'x'}]}"))
                .startsWith("400")
                .contains("contents");
        assertThat(at.publish("", "syntax", "b.json", "type=json&content=%7B"))
                .isEqualTo("200 true");
    }

    @Test
    void promotesWhatWasComparedToAnotherNamespace() {
        at.publish("", "from", "a", "content=a&type=yaml&desc=d");
        String path = OPS + "/request?publish=true&namespaceId=to";

        assertThat(
                        at.ask(
                                at.ann,
                                "POST",
                                path,
                                "{'changes':[{'dataId':'a','from':'from','fromMd5':'0'}]}"))
                .startsWith("409");
        assertThat(
                        at.ask(
                                at.ann,
                                "POST",
                                path,
                                "{'changes':[{'dataId':'a','from':'from','baseMd5':''}]}"))
                .contains("PUBLISHED");
        assertThat(
                        at.data(
                                        at.ann,
                                        "GET",
                                        "/config/compare?namespaceId=from&targetNamespaceId=to",
                                        "")
                                .json())
                .contains("\"same\":1");
    }

    @Test
    void widensAGrayReleaseAndPromotesIt() {
        at.publish("", "steps", "a", "content=old&desc=kept");
        String gray = OPS + "/config/gray" + key("steps", "a");

        assertThat(at.ask(at.ann, "PUT", gray + "&addresses=127.0.0.x", "content=new"))
                .startsWith("400");
        at.ask(at.ann, "PUT", gray + "&percent=20", "content=new");
        List<Integer> first = onGray("steps");
        at.ask(at.ann, "PUT", gray + "&percent=60", "");
        assertThat(first).isNotEmpty();
        assertThat(onGray("steps")).containsAll(first).hasSizeBetween(first.size() + 1, 29);

        String promote = OPS + "/config/gray/promote" + key("steps", "a");
        assertThat(at.ask(at.ann, "POST", promote, "md5=0")).startsWith("409");
        at.ask(at.ann, "POST", promote, "");
        assertThat(details("steps", "a")).contains("\"content\":\"new\"", "kept");
        assertThat(at.ask(at.ann, "DELETE", gray, "")).startsWith("404");
    }

    private List<Integer> onGray(String namespace) {
        return IntStream.range(0, 30)
                .filter(host -> at.read(namespace, "a", "127.0.1." + host).equals("200 new"))
                .boxed()
                .toList();
    }

    @Test
    void releasesOnlyAnApprovedRequestToSomeClients() {
        at.publish("", "canary", "a", "content=old");
        at.protect("canary", "");
        String id = at.request("canary", "{'dataId':'a','content':'new'}");
        String gray = OPS + "/request/gray" + id + "&addresses=127.0.1.7";

        assertThat(at.ask(at.ann, "PUT", gray, "")).startsWith("409");
        at.step(at.bob, "approve" + id + "&revision=1");
        assertThat(at.ask(at.ann, "PUT", gray, "")).contains("\"gray\":\"127.0.1.7\"");
        assertThat(onGray("canary")).containsExactly(7);
        String copy = at.request("canary", "{'dataId':'a','content':'new'}");
        assertThat(at.step(at.ann, "withdraw" + copy)).contains("WITHDRAWN");
        assertThat(onGray("canary")).containsExactly(7);
        at.step(at.bob, "reject" + id);
        assertThat(onGray("canary")).isEmpty();

        at.data(at.ann, "PUT", "/request" + id, "{'note':'again'}");
        at.step(at.bob, "approve" + id + "&revision=2");
        at.ask(at.ann, "PUT", gray, "");
        assertThat(at.step(at.ann, "publish" + id)).contains("PUBLISHED").doesNotContain("gray");
        assertThat(onGray("canary")).hasSize(30);
    }

    @Test
    void leavesAGrayReleaseToTheRequestThatHasItNow() {
        at.publish("", "twice", "a", "content=old");
        String first = at.request("twice", "{'dataId':'a','content':'new'}");
        String second = at.request("twice", "{'dataId':'a','content':'new'}");
        at.data(at.ann, "PUT", "/request/gray" + first + "&addresses=127.0.1.7", "");
        at.step(at.bob, "reject" + first);
        at.data(at.ann, "PUT", "/request/gray" + second + "&addresses=127.0.1.8", "");

        assertThat(at.step(at.ann, "withdraw" + first))
                .contains("WITHDRAWN")
                .doesNotContain("gray");
        assertThat(onGray("twice")).containsExactly(8);
    }

    @Test
    void refusesAnotherDataKeyForThePublishedContent() {
        at.publish("", "keys", "cipher-a", "content=sealed&encryptedDataKey=one");
        String id =
                at.request(
                        "keys", "{'dataId':'cipher-a','content':'other','encryptedDataKey':'two'}");
        String back =
                "{'changes':[{'dataId':'cipher-a','content':'sealed','encryptedDataKey':'two'}]}";

        assertThat(at.ask(at.ann, "PUT", OPS + "/request" + id, back))
                .startsWith("400")
                .contains("a new content together with the new key");
    }

    @Test
    void namesAListenerThatWasToldAndHasNotComeBack() {
        at.publish("", "follow", "a", "content=a");
        CompletableFuture<String> quick = poll("127.0.2.1", "a");
        CompletableFuture<String> stuck = poll("127.0.2.2", "a");
        await().untilAsserted(
                        () -> assertThat(delivery()).contains("\"listeners\":2,\"upToDate\":2"));

        at.publish("", "follow", "a", "content=b");
        CompletableFuture.allOf(quick, stuck).join();
        assertThat(delivery()).contains("\"listeners\":2,\"upToDate\":0");
        CompletableFuture<String> next = poll("127.0.2.1", "b");
        await().untilAsserted(
                        () ->
                                assertThat(delivery())
                                        .contains(
                                                "\"listeners\":2,\"upToDate\":1",
                                                "127.0.2.2",
                                                "\"away\":true")
                                        .doesNotContain("127.0.2.1"));
        at.publish("", "follow", "a", "content=c");
        next.join();
    }

    private String delivery() {
        return at.data(at.ann, "GET", "/config/delivery" + key("follow", "a"), "").json();
    }

    private CompletableFuture<String> poll(String ip, String content) {
        String form =
                "Listening-Configs=a%02DEFAULT_GROUP%02"
                        + ConfigContent.of(content, "", "").md5()
                        + "%02follow%01";
        return CompletableFuture.supplyAsync(
                () ->
                        at.ask(
                                "",
                                "POST",
                                "/v1/cs/configs/listener",
                                form,
                                "Long-Pulling-Timeout",
                                "120000",
                                "X-Real-IP",
                                ip),
                Thread::startVirtualThread);
    }
}
