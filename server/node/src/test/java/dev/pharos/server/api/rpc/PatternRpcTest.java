package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class PatternRpcTest {
    private static final String SERVICES = "NamingFuzzyWatchRequest";
    private static final String CONFIGS = "ConfigFuzzyWatchRequest";

    /** More services than changes are sent without an acknowledgement. */
    private static final int COUNT = 120;

    /** The clients of this test may be slow, and do not answer a detection request. */
    private final RpcNode node =
            new RpcNode(
                    Settings.standard()
                            .with(SettingKeys.FIRST_ADMIN, false)
                            .with(SettingKeys.SERVICE_PATTERNS_MAX, 2)
                            .with(SettingKeys.CONFIG_MATCHES_MAX, 1)
                            .with(SettingKeys.GRPC_ACK_TIMEOUT, Duration.ofMinutes(1))
                            .with(SettingKeys.GRPC_IDLE_TIMEOUT, Duration.ofMinutes(10)),
                    InMemoryStorage.components());

    private final RpcProbe client = node.client();
    private final RpcProbe provider = node.client();

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void listsServicesInAcknowledgedBatchesAndThenReportsChanges() {
        IntStream.range(0, COUNT).forEach(i -> register("order" + i));
        register("other");
        assertThat(watch(SERVICES, "public>>g>>order*", "").flag("success", false)).isTrue();
        List<String> keys = new ArrayList<>();
        for (int batch = 1; batch <= COUNT / 10; batch++) {
            Payload push = client.next();
            JsonObject body = RpcNode.body(push);
            assertThat(push.type()).isEqualTo("NamingFuzzyWatchSyncRequest");
            assertThat(body.text("syncType")).contains("FUZZY_WATCH_INIT_NOTIFY");
            assertThat(body.text("groupKeyPattern")).contains("public>>g>>order*");
            assertThat(body.number("totalBatch", 0)).isEqualTo(COUNT / 10);
            assertThat(body.number("currentBatch", 0)).isEqualTo(batch);
            body.objects("contexts").forEach(one -> keys.add(one.text("serviceKey", "")));
            assertThat(body.objects("contexts"))
                    .allMatch(one -> one.text("changedType", "").equals("ADD_SERVICE"));
            assertThat(client.received()).as("before the acknowledgement").isEmpty();
            client.acknowledge(push);
        }
        assertThat(keys).hasSize(COUNT).doesNotHaveDuplicates().contains("public@@g@@order0");
        assertThat(next().text("syncType")).contains("FINISH_FUZZY_WATCH_INIT_NOTIFY");

        register("order-late");
        JsonObject added = next();
        assertThat(added.text("syncType")).contains("FUZZY_WATCH_RESOURCE_CHANGED");
        assertThat(added.text("serviceKey")).contains("public@@g@@order-late");
        assertThat(added.text("changedType")).contains("ADD_SERVICE");
        provider.close();
        List<String> removed = new ArrayList<>();
        for (int i = 0; i <= COUNT; i++) {
            JsonObject change = next();
            assertThat(change.text("changedType")).contains("DELETE_SERVICE");
            removed.add(change.text("serviceKey", ""));
        }
        assertThat(removed).containsAll(keys).contains("public@@g@@order-late");
    }

    @Test
    void reportsAddedAndRemovedConfigurationsUpToTheLimit() {
        assertThat(watch(CONFIGS, "public>>*>>*.yaml", "").flag("success", false)).isTrue();
        assertThat(next().text("syncType")).contains("FINISH_FUZZY_WATCH_INIT_NOTIFY");
        RpcNode.publish(provider, "app.yaml", "one");
        JsonObject added = next();
        assertThat(added.text("groupKey")).contains("app.yaml+g+public");
        assertThat(added.text("changeType")).contains("ADD_CONFIG");
        RpcNode.publish(provider, "app.yaml", "two");
        RpcNode.publish(provider, "c.yaml", "one");
        JsonObject limited = watch(CONFIGS, "public>>*>>*.yaml", "'app.yaml+g+public'", false);
        assertThat(limited.number("errorCode", 0)).isEqualTo(50311);
        RpcNode.ask(provider, "ConfigRemoveRequest", "{'dataId':'app.yaml','group':'g'}");
        JsonObject removed = next();
        assertThat(removed.text("groupKey")).contains("app.yaml+g+public");
        assertThat(removed.text("changeType")).contains("DELETE_CONFIG");
        assertThat(watch(CONFIGS, "public>>*>>*.yaml", "", false).flag("success", false)).isTrue();
        assertThat(next().objects("contexts").getFirst().text("groupKey"))
                .contains("c.yaml+g+public");
    }

    @Test
    void sendsTheDifferenceAfterAReconnect() {
        register("new");
        watch(SERVICES, "public>>g>>*", "'public@@g@@old','public'", false);
        JsonObject removed = next();
        assertThat(removed.text("serviceKey")).contains("public@@g@@old");
        assertThat(removed.text("changedType")).contains("DELETE_SERVICE");
        JsonObject added = next();
        assertThat(added.text("syncType")).contains("FUZZY_WATCH_DIFF_SYNC_NOTIFY");
        assertThat(added.objects("contexts").getFirst().text("serviceKey"))
                .contains("public@@g@@new");
        register("newer");
        assertThat(next().text("serviceKey")).contains("public@@g@@newer");
    }

    @Test
    void repeatsWhatTheClientCouldNotProcess() {
        register("orders");
        watch(SERVICES, "public>>g>>*", "");
        for (int attempt = 1; attempt <= 2; attempt++) {
            Payload push = client.next();
            assertThat(RpcProbe.json(push)).contains("FUZZY_WATCH_INIT_NOTIFY", "orders");
            refuse(push);
        }
        assertThat(next().text("syncType")).contains("FUZZY_WATCH_INIT_NOTIFY");
        assertThat(next().text("syncType")).contains("FINISH_FUZZY_WATCH_INIT_NOTIFY");
        register("late");
        refuse(client.next());
        assertThat(next().text("serviceKey")).contains("public@@g@@late");
    }

    @Test
    void refusesTooManyPatternsUntilOneIsCancelled() {
        watch(SERVICES, "public>>g>>a", "");
        watch(SERVICES, "public>>g>>b", "");
        JsonObject refused = watch(SERVICES, "public>>g>>c", "");
        assertThat(refused.number("errorCode", 0)).isEqualTo(50310);
        assertThat(refused.text("message").orElseThrow()).contains("patterns: 3");
        RpcNode.ask(
                client, SERVICES, "{'watchType':'CANCEL_WATCH','groupKeyPattern':'public>>g>>a'}");
        assertThat(watch(SERVICES, "public>>g>>c", "").flag("success", false)).isTrue();
    }

    @Test
    void refusesWhatIsNoPattern() {
        for (String pattern :
                List.of("", "g>>a", "public>>g>>a>>b", "public>>g>>" + "a".repeat(1000))) {
            JsonObject refused = watch(SERVICES, pattern, "");
            assertThat(refused.number("errorCode", 0)).isEqualTo(400);
            assertThat(refused.text("message").orElseThrow()).contains("namespace>>group>>name");
        }
        JsonObject refused = node.askAsAdmin(client, CONFIGS, "{'groupKeyPattern':'public>>g>>a'}");
        assertThat(refused.text("message").orElseThrow()).contains("WATCH or CANCEL_WATCH");
    }

    private JsonObject watch(String type, String pattern, String known) {
        return watch(type, pattern, known, true);
    }

    private JsonObject watch(String type, String pattern, String known, boolean isFirst) {
        return node.askAsAdmin(
                client,
                type,
                ("{'watchType':'WATCH','initializing':%s,'groupKeyPattern':'%s',"
                                + "'receivedGroupKeys':[%s]}")
                        .formatted(isFirst, pattern, known));
    }

    /** Returns the next push, which it acknowledges. */
    private JsonObject next() {
        Payload push = client.next();
        client.acknowledge(push);
        return RpcNode.body(push);
    }

    private void refuse(Payload push) {
        client.send(
                "ErrorResponse",
                "{\"resultCode\":500,\"requestId\":\"" + RpcProbe.requestId(push) + "\"}");
    }

    private void register(String service) {
        RpcNode.ask(
                provider,
                "InstanceRequest",
                "{'type':'registerInstance','groupName':'g','serviceName':'"
                        + service
                        + "','instance':{'ip':'10.0.0.1','port':80}}");
    }
}
