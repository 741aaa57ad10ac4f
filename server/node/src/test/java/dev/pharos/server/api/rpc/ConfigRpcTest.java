package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ConfigRpcTest {
    private static final String KEY = "'dataId':'app.yaml','group':'g'";
    private static final String MD5_OF_B = "92eb5ffee6ae2fec3ad71c777531578f";
    private static final String MD5_OF_A = "0cc175b9c0f1b6a831c399e269772661";

    private final RpcNode node = new RpcNode();
    private final RpcProbe client = node.client();

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void readsPublishedConfigurations() {
        assertThat(publish("'content':'a','additionMap':{'type':'yaml','desc':null}")).isTrue();
        JsonObject found = query("'tenant':''");
        assertThat(found.text("content")).contains("a");
        assertThat(found.text("md5")).contains(MD5_OF_A);
        assertThat(found.text("contentType")).contains("yaml");
        assertThat(found.flag("beta", true)).isFalse();
        assertThat(found.has("tag")).isFalse();
        assertThat(query("'tenant':'public'").text("content")).contains("a");
        assertThat(query("").text("content")).contains("a");
    }

    @Test
    void servesTheReleaseForTheTagOfTheClientsApplication() {
        publish("'content':'all'");
        publish("'content':'some','additionMap':{'tag':'blue'}");
        RpcProbe blue =
                node.client("{\"labels\":{\"app_Vipserver-Tag\":\"blue\",\"module\":\"config\"}}");
        JsonObject found = RpcNode.ask(blue, "ConfigQueryRequest", "{" + KEY + "}");
        assertThat(found.text("content")).contains("some");
        JsonObject known =
                RpcNode.ask(
                        blue,
                        "ConfigBatchListenRequest",
                        "{'listen':true,'configListenContexts':[{"
                                + KEY
                                + ",'md5':'"
                                + found.text("md5", "")
                                + "'}]}");
        assertThat(known.objects("changedConfigs")).isEmpty();
    }

    @Test
    void answersMissingConfigurationsWith300() {
        Payload answer = client.ask("ConfigQueryRequest", "{\"dataId\":\"none\",\"group\":\"g\"}");
        assertThat(answer.type()).isEqualTo("ConfigQueryResponse");
        JsonObject body = RpcNode.body(answer);
        assertThat(body.number("resultCode", 0)).isEqualTo(500);
        assertThat(body.number("errorCode", 0)).isEqualTo(300);
        assertThat(body.has("lastModified")).isTrue();
        assertThat(body.has("beta")).isTrue();
    }

    @Test
    void publishesOnlyWithTheExpectedMd5() {
        assertThat(publish("'content':'a'")).isTrue();
        assertThat(publish("'content':'b','casMd5':'0000'")).isFalse();
        assertThat(query("").text("content")).contains("a");
        assertThat(publish("'content':'b','casMd5':'" + MD5_OF_A + "'")).isTrue();
        assertThat(query("").text("content")).contains("b");
    }

    @Test
    void servesATagOnRequest() {
        publish("'content':'all'");
        publish("'content':'some','additionMap':{'tag':'blue'}");
        assertThat(query("").text("content")).contains("all");
        assertThat(query("'tag':'blue'").text("content")).contains("some");
        assertThat(query("'tag':'blue'").text("tag")).isPresent();
        assertThat(query("'tag':'red'").number("errorCode", 0)).isEqualTo(300);
        assertThat(query("'tag':'red'").text("tag")).contains("red");
        assertThat(remove("'tag':'blue'")).isTrue();
        assertThat(remove("'tag':'blue'")).isTrue();
        assertThat(query("'tag':'blue'").number("errorCode", 0)).isEqualTo(300);
    }

    @Test
    void limitsTheNumberOfGrayReleases() {
        publish("'content':'all'");
        for (int i = 0; i < 10; i++) {
            assertThat(publish("'content':'c','additionMap':{'tag':'t" + i + "'}")).isTrue();
        }
        assertThat(publish("'content':'c','additionMap':{'tag':'t10'}")).isFalse();
        assertThat(publish("'content':'c','additionMap':{'betaIps':'10.0.0.1'}")).isFalse();
        assertThat(publish("'content':'d','additionMap':{'tag':'t9'}")).isTrue();
        assertThat(query("'tag':'t9'").text("content")).contains("d");
        assertThat(publish("'content':'all of them'")).isTrue();
        remove("'tag':'t0'");
        assertThat(publish("'content':'c','additionMap':{'tag':'t10'}")).isTrue();
    }

    @Test
    void servesABetaReleaseToItsAddressesOnly() {
        RpcProbe chosen = node.clientAt("10.7.0.1");
        RpcProbe other = node.clientAt("10.7.0.11");
        publish("'content':'a'");
        assertThat(listen(chosen, "'md5':'" + MD5_OF_A + "'")).isEmpty();
        assertThat(listen(other, "'md5':'" + MD5_OF_A + "'")).isEmpty();

        publish("'content':'b','additionMap':{'betaIps':'10.7.0.2,10.7.0.1'}");

        assertThat(RpcNode.body(chosen.next()).text("dataId")).contains("app.yaml");
        assertThat(listen(chosen, "'md5':'" + MD5_OF_A + "'")).hasSize(1);
        JsonObject gray = query(chosen);
        assertThat(gray.text("content")).contains("b");
        assertThat(gray.text("md5")).contains(MD5_OF_B);
        assertThat(gray.flag("beta", false)).isTrue();

        assertThat(listen(other, "'md5':'" + MD5_OF_A + "'")).isEmpty();
        JsonObject formal = query(other);
        assertThat(formal.text("content")).contains("a");
        assertThat(formal.text("md5")).contains(MD5_OF_A);
        assertThat(formal.flag("beta", true)).isFalse();

        publish("'content':'c'");
        assertThat(query(chosen).text("content")).contains("b");
        assertThat(query(other).text("content")).contains("c");
    }

    @Test
    void removesABetaReleaseByItsName() {
        publish("'content':'all'");
        publish("'content':'some','additionMap':{'betaIps':'127.0.0.1,10.0.0.1'}");
        assertThat(remove("'tag':'beta'")).isTrue();
        assertThat(query("").text("content")).contains("all");
        publish("'content':'tagged','additionMap':{'tag':'beta'}");
        assertThat(remove("'tag':'beta'")).isTrue();
        assertThat(query("'tag':'beta'").number("errorCode", 0)).isEqualTo(300);
    }

    @Test
    void readsALargeContentAsItIsNow() {
        String first = "a\u00e4".repeat(300_000);
        publish("'content':'" + first + "'");
        assertThat(query("").text("content")).contains(first);
        assertThat(query("'requestId':'7'").text("requestId")).contains("7");
        publish("'content':'" + first + "!'");
        assertThat(query("").text("content")).contains(first + "!");
        remove("");
        assertThat(query("").number("errorCode", 0)).isEqualTo(300);
    }

    @Test
    void removesRepeatedly() {
        publish("'content':'a'");
        assertThat(remove("")).isTrue();
        assertThat(remove("")).isTrue();
        assertThat(query("").number("errorCode", 0)).isEqualTo(300);
    }

    @Test
    void notifiesWithTheSpellingOfTheListener() {
        publish("'content':'a'");
        assertThat(listen("'tenant':'','md5':''")).hasSize(1);
        assertThat(listen("'tenant':'','md5':'" + MD5_OF_A + "'")).isEmpty();
        publish("'content':'b'");
        Payload push = client.next();
        client.acknowledge(push);
        assertThat(push.type()).isEqualTo("ConfigChangeNotifyRequest");
        JsonObject notification = RpcNode.body(push);
        assertThat(notification.text("dataId")).contains("app.yaml");
        assertThat(notification.text("group")).contains("g");
        assertThat(notification.text("tenant")).contains("");
        assertThat(listen("'tenant':'public','md5':''").getFirst().text("tenant"))
                .contains("public");
        assertThat(listen("'md5':''").getFirst().has("tenant")).isFalse();
        remove("");
        assertThat(RpcNode.body(client.next()).has("tenant")).isFalse();
    }

    @Test
    void letsAReconnectedJavaClientWaitIfNothingHasChanged() {
        publish("'content':'a'");
        RpcProbe java = node.client("{\"clientVersion\":\"Nacos-Java-Client:v3.1.1\"}");
        long startNanos = System.nanoTime();
        assertThat(listen(java, "'md5':'" + MD5_OF_A + "'")).isEmpty();
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
                .isGreaterThanOrEqualTo(RelistenDelay.AFTER_RECONNECT);
    }

    @Test
    void letsARedirectedJavaClientWaitEvenForAChange() {
        publish("'content':'a'");
        RpcProbe java = node.client("{\"clientVersion\":\"Nacos-Java-Client:v3.1.1\"}");
        long startNanos = System.nanoTime();
        node.http("GET", "/nacos/v2/core/loader/reloadCurrent?count=0");
        assertThat(java.next().type()).isEqualTo("ConnectResetRequest");
        assertThat(listen(java, "'md5':'" + MD5_OF_B + "'")).hasSize(1);
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
                .isGreaterThanOrEqualTo(RelistenDelay.AFTER_REDIRECT);
    }

    @Test
    void doesNotNotifyOfUnchangedContent() {
        publish("'content':'a'");
        listen("'md5':'" + MD5_OF_A + "'");
        listenToOther();
        publish("'content':'a','additionMap':{'desc':'described'}");
        RpcNode.publish(client, "other", "x");
        assertThat(RpcNode.body(client.next()).text("dataId")).contains("other");
    }

    /**
     * Python clients lose a notification that arrives while they fetch the change from the previous
     * one.
     */
    @Test
    void announcesFurtherChangesWhenTheClientHasTakenTheFirst() {
        listen("'md5':''");
        listenToOther();
        publish("'content':'a'");
        Payload first = client.next();
        publish("'content':'b'");
        publish("'content':'c'");
        RpcNode.publish(client, "other", "x");
        assertThat(RpcNode.body(client.next()).text("dataId")).contains("other");
        client.acknowledge(first);
        assertThat(RpcNode.body(client.next()).text("dataId")).contains("app.yaml");
        assertThat(client.received()).isEmpty();
    }

    @Test
    void doesNotNotifyAfterTheEndOfListening() {
        listen("'md5':''");
        RpcNode.ask(
                client,
                "ConfigBatchListenRequest",
                "{'listen':false,'configListenContexts':[{" + KEY + "}]}");
        listenToOther();
        publish("'content':'a'");
        RpcNode.publish(client, "other", "x");
        assertThat(RpcNode.body(client.next()).text("dataId")).contains("other");
    }

    @Test
    void limitsTheConfigurationsOfAListener() {
        StringBuilder many = new StringBuilder("{'dataId':'d','group':'g'}");
        for (int i = 0; i < 10_000; i++) {
            many.append(",{'dataId':'d").append(i).append("','group':'g'}");
        }
        JsonObject answer =
                RpcNode.ask(
                        client,
                        "ConfigBatchListenRequest",
                        "{'listen':true,'configListenContexts':[" + many + "]}");
        assertThat(answer.number("errorCode", 0)).isEqualTo(400);
        assertThat(answer.text("message").orElseThrow()).contains("at most 10000");
    }

    /** Like a client on a busy machine, which fetches the content long after its notification. */
    @Test
    void delaysTheNextNotificationAfterAFetch() {
        publish("'content':'a'");
        RpcNode.publish(client, "other", "x");
        RpcNode.ask(
                client,
                "ConfigBatchListenRequest",
                "{'listen':true,'configListenContexts':[{"
                        + KEY
                        + "},{'dataId':'other','group':'g'}]}");
        RpcNode.publish(client, "other", "y");
        assertThat(RpcNode.body(client.next()).text("dataId")).contains("other");

        long beforeFetch = System.nanoTime();
        query("");
        publish("'content':'b'");
        assertThat(RpcNode.body(client.next()).text("dataId")).contains("app.yaml");
        assertThat(Duration.ofNanos(System.nanoTime() - beforeFetch))
                .isGreaterThanOrEqualTo(Duration.ofMillis(100));
    }

    @Test
    void announcesChangesAtOnceToAClientThatFetchesUnasked() {
        publish("'content':'a'");
        listen("'md5':'" + MD5_OF_A + "'");
        listenToOther();
        query("");
        publish("'content':'b'");
        RpcNode.publish(client, "other", "x");
        assertThat(RpcNode.body(client.next()).text("dataId")).contains("app.yaml");
        assertThat(RpcNode.body(client.next()).text("dataId")).contains("other");
    }

    private void listenToOther() {
        RpcNode.ask(
                client,
                "ConfigBatchListenRequest",
                "{'listen':true,'configListenContexts':[{'dataId':'other','group':'g'}]}");
    }

    private boolean publish(String more) {
        return RpcNode.ask(client, "ConfigPublishRequest", "{" + KEY + "," + more + "}")
                .flag("success", false);
    }

    private boolean remove(String more) {
        return RpcNode.ask(client, "ConfigRemoveRequest", key(more)).flag("success", false);
    }

    private JsonObject query(String more) {
        return RpcNode.ask(client, "ConfigQueryRequest", key(more));
    }

    private static JsonObject query(RpcProbe from) {
        return RpcNode.ask(from, "ConfigQueryRequest", key(""));
    }

    private List<JsonObject> listen(String more) {
        return listen(client, more);
    }

    private static List<JsonObject> listen(RpcProbe from, String more) {
        return RpcNode.ask(
                        from,
                        "ConfigBatchListenRequest",
                        "{'listen':true,'configListenContexts':[" + key(more) + "]}")
                .objects("changedConfigs");
    }

    private static String key(String more) {
        return "{" + KEY + (more.isEmpty() ? "" : ",") + more + "}";
    }
}
