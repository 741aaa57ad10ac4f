package dev.pharos.server.api.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.bootstrap.node.NodeComponents;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.bootstrap.storage.DurableStorage;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.CatchUpStatus;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import dev.pharos.server.state.StateMachines;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a node that has not caught up refuses reads of durable data, instead of answering that
 * something does not exist.
 */
final class CatchingUpNodeTest {
    private static final Fault LACK =
            new Fault.NoLeader(Phrase.of("one of two is missing"), Phrase.of("start it"));
    private static final String CAUSE = "no leader: one of two is missing; start it";
    private static final String KEY = "\"dataId\":\"d\",\"group\":\"g\"";
    private static final String LISTEN =
            "{\"listen\":true,\"configListenContexts\":[{" + KEY + ",\"md5\":\"0\"}]}";

    private static final List<String> READS =
            List.of(
                    "cs/configs?dataId=d&group=g",
                    "cs/configs?dataId=d&group=g&show=all",
                    "cs/configs?dataId=d&group=g&beta=true",
                    "cs/configs?dataId=&group=&search=accurate&pageNo=1&pageSize=9",
                    "cs/configs/catalog?dataId=d&group=g",
                    "cs/history?dataId=d&group=g&search=accurate",
                    "cs/history?dataId=d&group=g&nid=1",
                    "cs/history/previous?dataId=d&group=g&id=1",
                    "cs/history/configs?tenant=",
                    "cs/capacity?group=g",
                    "ns/instance?serviceName=none&ip=10.0.0.1&port=80",
                    "ns/instance/list?serviceName=none",
                    "ns/instance/list?serviceName=none&udpPort=9999",
                    "ns/instance/statuses?key=%23%23DEFAULT_GROUP@@none",
                    "ns/service?serviceName=none",
                    "ns/service/list?pageNo=1&pageSize=9",
                    "ns/service/names",
                    "ns/catalog/service?serviceName=none",
                    "ns/catalog/services?pageNo=1&pageSize=9",
                    "ns/api/srvIPXT?dom=none",
                    "ns/api/allDomNames",
                    "console/namespaces",
                    "console/namespaces?show=all&namespaceId=none");

    private volatile Optional<Fault> lack = Optional.of(LACK);
    private volatile Optional<Fault> doubt = Optional.of(LACK);
    private final RpcNode node = new RpcNode(Settings.standard(), lacking());

    private NodeComponents lacking() {
        NodeComponents plain = InMemoryStorage.components();
        return InMemoryStorage.components(() -> new Lacking(plain.storageFactory().open()));
    }

    private final class Lacking implements DurableStorage {
        private final DurableStorage storage;

        Lacking(DurableStorage storage) {
            this.storage = storage;
        }

        @Override
        public ConfigHistoryStore historyStore() {
            return storage.historyStore();
        }

        @Override
        public DurableLog start(NodeRuntime runtime, StateMachines state, LogMeter meter)
                throws IOException {
            state.setCatchUpStatus(
                    new CatchUpStatus() {
                        @Override
                        public Optional<Fault> whyUnreadable() {
                            return lack;
                        }

                        @Override
                        public Optional<Fault> whyNotFoundIsUnsafe() {
                            return doubt;
                        }
                    });
            return storage.start(runtime, state, meter);
        }
    }

    private void fill() {
        lack = Optional.empty();
        doubt = Optional.empty();
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void refusesReadsUntilItHasCaughtUp() {
        for (String path : READS) {
            assertThat(node.status("GET", "/nacos/v1/" + path)).as(path).isEqualTo("503 " + CAUSE);
        }
        fill();
        for (String path : READS) {
            assertThat(node.status("GET", "/nacos/v1/" + path)).as(path).doesNotStartWith("503");
        }
    }

    @Test
    void refusesListenersUntilItHasCaughtUp() {
        String poll = "/nacos/v1/cs/configs/listener?Listening-Configs=d%02g%020%01";
        assertThat(node.status("POST", poll)).isEqualTo("503 " + CAUSE);
    }

    @Test
    void refusesAPythonListenerWithAnOrdinaryResponse() {
        RpcProbe python = node.client("{\"clientVersion\":\"Nacos-Python-Client:v3.2.0\"}");
        Payload refusal = python.ask("ConfigBatchListenRequest", LISTEN);
        assertThat(refusal.type()).isEqualTo("ConfigChangeBatchListenResponse");
        assertThat(RpcNode.body(refusal).text("message").orElseThrow()).contains("no leader");
    }

    /** The services of these features do not check whether the node is current. */
    @Test
    void refusesEveryNotFoundWhileItIsNotCurrent() {
        lack = Optional.empty();
        List<String> paths =
                List.of("ai/mcp?mcpName=none", "ai/a2a?agentName=none", "ops/link?name=none");
        for (String path : paths) {
            assertThat(node.status("GET", "/nacos/v3/admin/" + path)).as(path).startsWith("503");
        }
        RpcProbe client = node.client();
        String query = "{\"mcpName\":\"none\"}";
        assertThat(RpcNode.ask(client, "QueryMcpServerRequest", query).number("errorCode", 0))
                .isEqualTo(503);

        fill();
        for (String path : paths) {
            assertThat(node.status("GET", "/nacos/v3/admin/" + path)).as(path).startsWith("404");
        }
    }

    @Test
    void refusesChangesOfUnknownServicesAsUnavailable() {
        String threshold = "/nacos/v1/ns/service?serviceName=none&protectThreshold=0";
        assertThat(node.status("PUT", threshold)).isEqualTo("503 " + CAUSE);
        assertThat(node.status("DELETE", "/nacos/v1/ns/service?serviceName=none"))
                .isEqualTo("503 " + CAUSE);
    }

    @Test
    void servesEphemeralInstances() {
        String service = "?serviceName=alive&ip=10.0.0.1&port=80";
        assertThat(node.status("POST", "/nacos/v1/ns/instance" + service)).isEqualTo("200 ok");
        assertThat(node.status("GET", "/nacos/v1/ns/instance/list?serviceName=alive"))
                .contains("10.0.0.1");
        assertThat(node.status("PUT", "/nacos/v1/ns/instance/beat" + service)).contains("10200");
        RpcProbe client = node.client();
        assertThat(subscribe(client, "alive").number("resultCode", 0)).isEqualTo(200);
        assertThat(node.status("DELETE", "/nacos/v1/ns/instance" + service)).isEqualTo("200 ok");
        // The first push may contain the current list.
        await().until(() -> hosts(client.next()), seen -> seen.isEmpty());
    }

    private static List<JsonObject> hosts(Payload push) {
        return RpcNode.body(push).object("serviceInfo").orElseThrow().objects("hosts");
    }

    @Test
    void doesNotShowPersistentInstancesInPart() {
        String service = "?serviceName=kept&ephemeral=false&port=80&ip=";
        assertThat(node.status("POST", "/nacos/v1/ns/instance" + service + "10.0.0.1"))
                .isEqualTo("200 ok");
        String list = "/nacos/v1/ns/instance/list?serviceName=kept";
        assertThat(node.status("GET", list)).isEqualTo("503 " + CAUSE);
        fill();
        assertThat(node.status("GET", list)).contains("10.0.0.1");
    }

    @Test
    void showsAMixedServiceWhileItHasEphemeralInstances() {
        String list = "/nacos/v1/ns/instance/list?serviceName=mixed";
        String service = "/nacos/v1/ns/instance?serviceName=mixed&port=80&ip=";
        node.status("POST", service + "10.0.0.1&ephemeral=false");
        node.status("POST", service + "10.0.0.2");
        assertThat(node.status("GET", list)).contains("10.0.0.2");

        assertThat(node.status("DELETE", service + "10.0.0.2")).isEqualTo("200 ok");
        assertThat(node.status("GET", list)).isEqualTo("503 " + CAUSE);
    }

    @Test
    void refusesGrpcClientsWithoutRedirectingThemWhenThereIsNoOtherNode() {
        RpcProbe client = node.client();
        for (String asked : new String[] {"ConfigQueryRequest", "ConfigBatchListenRequest"}) {
            Payload answer = client.ask(asked, asked.contains("Query") ? "{" + KEY + "}" : LISTEN);
            assertThat(answer.type())
                    .isEqualTo(
                            asked.contains("Query")
                                    ? "ErrorResponse"
                                    : "ConfigChangeBatchListenResponse");
            assertThat(RpcNode.body(answer).number("errorCode", 0)).isEqualTo(503);
            assertThat(RpcNode.body(answer).text("message", "")).isEqualTo(CAUSE);
        }
        JsonObject refused = subscribe(client, "none");
        assertThat(refused.number("errorCode", 0)).isEqualTo(503);
        assertThat(refused.text("message", "")).isEqualTo(CAUSE);
        assertThat(
                        RpcNode.ask(client, "ServiceListRequest", "{'pageNo':1,'pageSize':9}")
                                .number("errorCode", 0))
                .isEqualTo(503);

        fill();

        assertThat(subscribe(client, "none").number("resultCode", 0)).isEqualTo(200);
        assertThat(client.ask("ConfigQueryRequest", "{" + KEY + "}").type())
                .isEqualTo("ConfigQueryResponse");
    }

    @Test
    void pushesToARefusedSubscriberOnceItKnowsTheService() {
        RpcProbe client = node.client();
        assertThat(subscribe(client, "late").number("errorCode", 0)).isEqualTo(503);
        node.http("POST", "/nacos/v1/ns/instance?serviceName=late&ip=127.0.0.9&port=80");
        assertThat(hosts(client.next())).as("the first push").hasSize(1);
    }

    @Test
    void answersTheProbeOfDubbo() {
        String probe = "{'serviceName':'Dubbo-Nacos-Test','groupName':'DEFAULT_GROUP'}";
        assertThat(RpcNode.ask(node.client(), "ServiceQueryRequest", probe).flag("success", false))
                .isTrue();
    }

    @Test
    void slowsDownAnHttpClientThatRetriesWithoutAPause() {
        String read = "/nacos/v1/" + READS.getFirst();
        long startNanos = System.nanoTime();
        for (int i = 0; i < 8; i++) {
            assertThatThrownBy(() -> node.http("GET", read, "Nacos-Java-Client:v1.4.8"))
                    .hasMessageContaining("503 " + CAUSE);
        }
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
                .isGreaterThan(Duration.ofSeconds(2));
    }

    @Test
    void showsEarlierDataAndRefusesTheRest() {
        String kept = "/nacos/v1/cs/configs?dataId=kept&group=g";
        String instance = "/nacos/v1/ns/instance?serviceName=kept&ip=10.0.0.1&port=80";
        assertThat(node.status("POST", kept + "&content=a")).isEqualTo("200 true");
        assertThat(node.status("POST", instance + "&ephemeral=false")).isEqualTo("200 ok");
        lack = Optional.empty();

        assertThat(node.status("GET", kept)).isEqualTo("200 a");
        assertThat(node.status("GET", instance)).startsWith("200 ");
        assertThat(node.status("GET", "/nacos/v1/ns/service/list?pageNo=1&pageSize=9"))
                .contains("kept");
        assertThat(node.status("GET", "/nacos/v1/cs/history?dataId=kept&group=g&search=accurate"))
                .startsWith("200 ");
        for (String none :
                List.of(
                        "cs/configs?dataId=none&group=g",
                        "cs/history?dataId=none&group=g&nid=99",
                        "ns/instance/list?serviceName=none",
                        "ns/service?serviceName=none",
                        "console/namespaces?show=all&namespaceId=none")) {
            assertThat(node.status("GET", "/nacos/v1/" + none)).as(none).isEqualTo("503 " + CAUSE);
        }
    }

    @Test
    void doesNotCallAnUnknownVersionOfASkillOrPromptMissing() {
        fill();
        String publish = "/nacos/v1/cs/configs?group=skill_pdf&dataId=skill_index.json&content=";
        String index = "{\"labels\":{},\"versions\":{}}";
        assertThat(node.status("POST", publish + URLEncoder.encode(index, UTF_8)))
                .isEqualTo("200 true");
        assertThat(
                        node.status(
                                "POST",
                                "/nacos/v3/admin/ai/prompt?promptKey=hi&version=1.0.0&template=x"))
                .startsWith("200 ");

        for (String unknown :
                List.of(
                        "skills?name=pdf&version=2.0.0",
                        "skills?name=pdf&label=stable",
                        "prompt?promptKey=hi&version=2.0.0",
                        "prompt?promptKey=hi&label=stable")) {
            String path = "/nacos/v3/client/ai/" + unknown;
            doubt = Optional.empty();
            assertThat(node.status("GET", path)).as(unknown).startsWith("404 ");
            doubt = Optional.of(LACK);
            assertThat(node.status("GET", path)).as(unknown).startsWith("503 ").contains(CAUSE);
        }
        assertThat(node.status("GET", "/nacos/v3/client/ai/prompt?promptKey=hi&version=1.0.0"))
                .startsWith("200 ");
    }

    @Test
    void reportsItsStateToHealthChecks() {
        assertThat(node.status("GET", "/nacos/v1/console/health/readiness"))
                .isEqualTo(
                        "200 OK for ephemeral instances; durable data is not available yet: "
                                + CAUSE);
        assertThat(node.status("GET", "/nacos/actuator/health")).contains("DEGRADED", CAUSE);
        assertThat(node.status("GET", "/nacos/v1/ns/operator/metrics?onlyStatus=false"))
                .startsWith("200 ");
        fill();
        assertThat(node.status("GET", "/nacos/v1/console/health/readiness")).isEqualTo("200 OK");
    }

    private static JsonObject subscribe(RpcProbe client, String service) {
        return RpcNode.ask(
                client,
                "SubscribeServiceRequest",
                "{'subscribe':true,'serviceName':'" + service + "','groupName':'DEFAULT_GROUP'}");
    }
}
