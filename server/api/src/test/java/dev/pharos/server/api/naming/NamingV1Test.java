package dev.pharos.server.api.naming;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class NamingV1Test {
    private static final String AT = "&ip=10.0.0.1&port=80";

    private final NamingApiFixture api;

    NamingV1Test() throws IOException {
        api = new NamingApiFixture();
    }

    @AfterEach
    void end() {
        api.close();
    }

    @Test
    void registersAnUnknownInstanceOnUpdate() {
        String put = "instance?serviceName=nacos.naming.serviceName&ip=20.18.7.10&port=8080";
        assertThat(api.send("PUT", put)).isEqualTo("ok");
        assertThat(api.send("PUT", put.replace("20.18.7.10", "20.18.7.11"))).isEqualTo("ok");
        assertThat(api.send("PUT", put))
                .as("a heartbeat, not a change by an operator")
                .isEqualTo("ok");
        assertThat(api.send("POST", put + "&weight=5")).isEqualTo("ok");
        assertThat(api.send("GET", put)).contains("\"weight\":5.0");
        assertThat(api.hosts("nacos.naming.serviceName")).hasSize(2);
        String other = "instance?serviceName=other" + AT;
        assertThat(api.call("PUT", other, NamingApiFixture.SDK).status()).isEqualTo(400);
    }

    @Test
    void keepsAnInstanceDisabledThatAnOperatorHasDisabled() {
        String register = "instance?serviceName=s" + AT;
        assertThat(api.send("POST", register)).isEqualTo("ok");
        assertThat(api.send("PUT", register + "&enabled=false")).isEqualTo("ok");
        assertThat(api.hosts("s")).isEmpty();
        assertThat(api.send("POST", register)).isEqualTo("ok");
        assertThat(api.hosts("s")).isEmpty();
        assertThat(api.send("DELETE", register)).isEqualTo("ok");
        assertThat(api.send("POST", register + "&enabled=true")).isEqualTo("ok");
        assertThat(api.hosts("s")).isEmpty();
        assertThat(api.send("DELETE", register)).isEqualTo("ok");
        assertThat(api.send("DELETE", "service?serviceName=s")).isEqualTo("ok");
        assertThat(api.send("GET", "service/list?pageNo=1&pageSize=9"))
                .isEqualTo("{\"count\":0,\"doms\":[]}");
        assertThat(api.send("POST", register)).isEqualTo("ok");
        assertThat(api.hosts("s")).isEmpty();
        assertThat(api.send("PUT", register + "&enabled=true")).isEqualTo("ok");
        assertThat(api.hosts("s")).hasSize(1);
    }

    @Test
    void disablesAnInstanceBeforeItsRegistration() {
        String absent = "instance?serviceName=s" + AT;
        assertThat(api.send("PUT", absent + "&enabled=false")).isEqualTo("ok");
        assertThat(api.send("POST", absent)).isEqualTo("ok");
        assertThat(api.send("DELETE", absent)).isEqualTo("ok");
        assertThat(api.hosts("s")).isEmpty();
        assertThat(api.send("PUT", absent + "&enabled=true")).isEqualTo("ok");
        assertThat(api.hosts("s")).hasSize(1);
    }

    @Test
    void keepsAnInstanceDisabledThatWasRegisteredWithPut() {
        String register = "instance?serviceName=s" + AT;
        api.send("PUT", register);
        api.send("PUT", register + "&enabled=false");
        assertThat(api.send("PUT", register + "&weight=3")).isEqualTo("ok");
        assertThat(api.call("PUT", register, NamingApiFixture.SDK).status()).isEqualTo(200);
        assertThat(api.hosts("s")).isEmpty();
        api.send("DELETE", register);
        assertThat(api.send("PUT", register)).isEqualTo("ok");
        assertThat(api.hosts("s")).isEmpty();
        api.send("PUT", register + "&enabled=true&weight=3");
        assertThat(api.hosts("s").getFirst().decimal("weight", 0)).isEqualTo(3);
    }

    @Test
    void treatsARepeatedPutAsAHeartbeat() {
        String register = "instance?serviceName=s" + AT;
        for (int i = 0; i < 5; i++) {
            assertThat(api.send("PUT", register)).isEqualTo("ok");
            api.pass(Duration.ofSeconds(10));
            assertThat(api.hosts("s").getFirst().flag("healthy", false)).isTrue();
        }
        api.pass(Duration.ofSeconds(6));
        api.send("PUT", register + "&enabled=true");
        assertThat(api.hosts("s").getFirst().flag("healthy", true)).isFalse();
    }

    @Test
    void letsAClientEnableWhatItHasDisabled() {
        String register = "instance?serviceName=s" + AT;
        api.send("POST", register + "&enabled=false");
        assertThat(api.hosts("s")).isEmpty();
        api.send("POST", register + "&enable=true");
        assertThat(api.hosts("s")).hasSize(1);
    }

    @Test
    void replacesAnOverrideOnPutAndExtendsItOnPatch() {
        String at = "instance?serviceName=s" + AT;
        api.send("POST", at + "&metadata=a%3D1");
        api.send("PUT", at + "&weight=5&metadata=x%3Dy");
        api.send("PUT", at + "&metadata=z%3D1");
        JsonObject put = api.hosts("s").getFirst();
        assertThat(put.decimal("weight", 0)).isEqualTo(1);
        assertThat(put.textMap("metadata")).containsOnlyKeys("a", "z");
        api.send("PATCH", at + "&weight=7");
        api.send("PATCH", at + "&metadata=p%3Dq");
        JsonObject patched = api.hosts("s").getFirst();
        assertThat(patched.decimal("weight", 0)).isEqualTo(7);
        assertThat(patched.textMap("metadata")).containsOnlyKeys("a", "p");
        assertThat(api.send("PATCH", at + "1&weight=7")).startsWith("404 ");
        assertThat(api.send("PATCH", at + "&weight=-7")).startsWith("400 weight: ");
    }

    @Test
    void removesAnInstanceWithoutHeartbeatsAfterItWasUnhealthy() {
        api.send("POST", "instance?serviceName=s" + AT);
        api.pass(Duration.ofSeconds(17));
        assertThat(api.hosts("s").getFirst().flag("healthy", true)).isFalse();
        String beat = api.send("PUT", "instance/beat?serviceName=s" + AT);
        assertThat(beat)
                .isEqualTo(
                        "{\"clientBeatInterval\":5000,\"code\":10200,\"lightBeatEnabled\":true}");
        assertThat(api.hosts("s").getFirst().flag("healthy", false)).isTrue();
        api.pass(Duration.ofSeconds(32));
        assertThat(api.hosts("s")).isEmpty();
        assertThat(api.send("PUT", "instance/beat?serviceName=s" + AT)).contains("20404");
    }

    /** Clients in Python, Go, PHP and Node.js leave out some of the fields. */
    @Test
    void renewsTheInstanceAtTheAddressOfAHeartbeat() {
        api.send("POST", "instance?serviceName=s&clusterName=c1&weight=3&metadata=zone%3Da" + AT);
        String address = "{\"ip\":\"10.0.0.1\",\"port\":80";
        for (String beat :
                List.of(
                        AT,
                        AT + "&beat=",
                        AT + "&beat=null",
                        "&beat=" + encode(address + "}"),
                        "&beat=" + encode(address + ",\"cluster\":null,\"metadata\":[]}"),
                        "&beat=" + encode(address + ",\"cluster\":\"\",\"weight\":1}"),
                        AT + "&beat=" + encode("{\"weight\":1,\"metadata\":\"\"}"),
                        "&beat=" + encode(address + ",\"cluster\":\"DEFAULT\",\"weight\":1}"))) {
            api.pass(Duration.ofSeconds(17));
            assertThat(api.hosts("s").getFirst().flag("healthy", true)).isFalse();

            assertThat(api.send("PUT", "instance/beat?serviceName=s" + beat))
                    .as(beat)
                    .contains("10200");

            JsonObject host = api.hosts("s").getFirst();
            assertThat(host.flag("healthy", false)).isTrue();
            assertThat(host.text("clusterName", "")).isEqualTo("c1");
            assertThat(host.decimal("weight", 0)).isEqualTo(3);
            assertThat(host.textMap("metadata")).isEqualTo(Map.of("zone", "a"));
            assertThat(api.hosts("s")).hasSize(1);
        }
        String other = "serviceName=s&ip=10.0.0.1&port=81";
        assertThat(api.send("PUT", "instance/beat?" + other)).contains("20404");
        api.send("POST", "instance?clusterName=c2&" + other);
        assertThat(api.send("PUT", "instance/beat?" + other)).contains("10200");
        assertThat(api.send("PUT", "instance/beat?serviceName=s" + AT)).contains("10200");
        assertThat(api.send("PUT", "instance/beat?serviceName=s&ip=10.0.0.1&port=82"))
                .contains("20404");
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    @Test
    void registersFromAHeartbeatWithADescription() {
        String beat = "{\"ip\":\"10.0.0.9\",\"port\":1,\"weight\":2,\"metadata\":{\"a\":\"b\"}}";
        String encoded = URLEncoder.encode(beat, StandardCharsets.UTF_8);
        assertThat(api.send("PUT", "instance/beat?serviceName=g%40%40s&beat=" + encoded))
                .contains("10200");
        assertThat(api.hosts("g%40%40s").getFirst().textMap("metadata")).containsEntry("a", "b");
    }

    @Test
    void assignsUniqueAndStableNumericIds() {
        String numbered =
                "instance?serviceName=s&metadata=preserved.instance.id.generator%3Dsnowflake";
        for (String port : new String[] {"1", "2", "1"}) {
            api.send("POST", numbered + "&ip=10.0.0.1&port=" + port);
        }
        List<String> before = api.hosts("s").stream().map(h -> h.text("instanceId", "")).toList();
        assertThat(before).hasSize(2).doesNotHaveDuplicates();
        assertThat(before).allMatch(id -> id.matches("[0-9]+#DEFAULT#DEFAULT_GROUP@@s"));
        api.pass(Duration.ofSeconds(3));
        api.send("POST", numbered + AT.replace("80", "1") + "&weight=3");
        assertThat(api.hosts("s").stream().map(h -> h.text("instanceId", "")).toList())
                .isEqualTo(before);
    }

    @Test
    void namesFieldValueAndExpectationInRefusals() {
        String at = "instance?serviceName=s&ip=10.0.0.1&port=";
        assertThat(api.send("POST", at + "-1")).isEqualTo("400 port: -1 (expected: 0..2147483647)");
        assertThat(api.send("POST", at + "80&weight=x"))
                .isEqualTo("400 weight: x (expected: a number)");
        assertThat(api.send("POST", "instance?ip=1.1.1.1&port=1"))
                .isEqualTo("400 serviceName: missing (expected: a value)");
        assertThat(api.send("POST", "instance?serviceName=a%20b" + AT)).startsWith("400 ");
        assertThat(api.send("POST", "instance?serviceName=s&ip=10.0%200.1&port=1"))
                .startsWith("400 ip: ");
        assertThat(api.send("GET", "nothing")).startsWith("501 ").contains("no such api");
        assertThat(api.send("PUT", "service?serviceName=s&protectThreshold=1")).startsWith("400 ");
    }

    @Test
    void checksClientsThatAreNoSdksAsLenientlyAsNacos1() {
        assertThat(api.send("POST", "instance?serviceName=s&ip=10.0.0.1%20&port=%2080"))
                .isEqualTo("ok");
        assertThat(api.hosts("s").getFirst().text("instanceId", ""))
                .isEqualTo("10.0.0.1#80#DEFAULT#DEFAULT_GROUP@@s");
        String seldom =
                "instance?serviceName=m&metadata=preserved.heart.beat.interval%3D9000,"
                        + "preserved.heart.beat.timeout%3D3000"
                        + AT;
        String nowhere = "instance?serviceName=n&ip=10.0.0.1&port=99999";
        for (String odd : List.of(seldom, nowhere)) {
            assertThat(api.call("POST", odd, NamingApiFixture.SDK).status()).isEqualTo(400);
            assertThat(api.send("POST", odd)).isEqualTo("ok");
        }
    }

    @Test
    void keepsPersistentAndEphemeralInstancesApart() {
        String instance = "instance?serviceName=s" + AT;
        api.send("POST", "service?serviceName=s");
        api.send("POST", instance);
        api.send("PUT", instance + "&ephemeral=false");
        assertThat(kinds("s")).containsExactly("DEFAULT false");
        api.send("POST", instance + "&clusterName=b");
        assertThat(kinds("s")).containsExactlyInAnyOrder("DEFAULT false", "b true");
        api.send("DELETE", instance + "&ephemeral=false");
        assertThat(kinds("s")).containsExactly("b true");
    }

    private List<String> kinds(String service) {
        return api.hosts(service).stream()
                .map(h -> h.text("clusterName", "") + " " + h.flag("ephemeral", false))
                .toList();
    }

    @Test
    void answersInvalidNamesLikeUnknownServices() {
        String list = "instance/list?serviceName=a%20b&groupName=g%2Fx&clusters=c";
        assertThat(api.send("GET", list))
                .isEqualTo("{\"hosts\":[],\"name\":\"g/x@@a b\",\"clusters\":\"c\"}");
        assertThat(api.call("GET", list, NamingApiFixture.SDK).status()).isEqualTo(400);
        api.send("POST", "instance?serviceName=s" + AT);
        String clusters = "instance/list?serviceName=s&clusters=D%20%2C%20E%20F";
        assertThat(api.send("GET", clusters)).contains("\"hosts\":[]");
        assertThat(api.call("GET", clusters, NamingApiFixture.SDK).status()).isEqualTo(400);
    }

    @Test
    void echoesTheClustersOfAnUnknownService() {
        assertThat(api.send("GET", "instance/list?serviceName=none&clusters=b,a"))
                .contains("\"clusters\":\"b,a\"")
                .contains("\"hosts\":[]")
                .contains("\"name\":\"DEFAULT_GROUP@@none\"");
    }

    @Test
    void pagesServicesByName() {
        for (String name : new String[] {"c", "a", "b"}) {
            api.send("POST", "service?serviceName=" + name);
        }
        assertThat(api.send("GET", "service/list?pageNo=2&pageSize=2"))
                .isEqualTo("{\"count\":3,\"doms\":[\"c\"]}");
        assertThat(api.send("GET", "service/list?pageNo=2147483647&pageSize=2147483647"))
                .isEqualTo("{\"count\":3,\"doms\":[]}");
        assertThat(api.send("POST", "service?serviceName=a")).startsWith("400 ");
        assertThat(api.send("DELETE", "service?serviceName=a")).isEqualTo("ok");
    }

    /** The expected results are the same as in Nacos. */
    @Test
    void usesThePublicNamespaceOnlyForAnEmptyId() {
        for (String id : List.of("", "%20", "public", "PUBLIC", "Public", "null", "NULL")) {
            String register = "instance?serviceName=s" + id.length() + AT + "&namespaceId=" + id;
            assertThat(api.send("POST", register)).isEqualTo("ok");
        }
        assertThat(api.send("GET", "service/names"))
                .contains("\"public\":[\"DEFAULT_GROUP@@s0\",\"DEFAULT_GROUP@@s3\"")
                .contains("\"PUBLIC\":[\"DEFAULT_GROUP@@s6\"]")
                .contains("\"Public\":[\"DEFAULT_GROUP@@s6\"]")
                .contains("\"null\":[\"DEFAULT_GROUP@@s4\"]")
                .contains("\"NULL\":[\"DEFAULT_GROUP@@s4\"]");
        assertThat(api.send("GET", "instance/statuses?key=null%23%23g%40%40s4"))
                .isEqualTo("{\"ips\":[]}");
        assertThat(api.send("GET", "instance/statuses?key=null%23%23DEFAULT_GROUP%40%40s4"))
                .isEqualTo("{\"ips\":[\"10.0.0.1:80_true\"]}");
        api.send("POST", "instance?serviceName=s&namespaceId=n%23%23s" + AT);
        assertThat(api.send("GET", "instance/statuses?key=n%23%23s%23%23DEFAULT_GROUP%40%40s"))
                .isEqualTo("{\"ips\":[\"10.0.0.1:80_true\"]}");
    }

    @Test
    void acceptsOnlyFiniteThresholds() {
        String create = "service?serviceName=s&protectThreshold=";
        for (String none : List.of("NaN", "Infinity", "-Infinity", "1e39", "1e999")) {
            assertThat(api.send("POST", create + none))
                    .isEqualTo(
                            "400 protectThreshold: " + none + " (expected: a number from 0 to 1)");
        }
        assertThat(api.send("POST", create + "5")).isEqualTo("ok"); // Nacos accepts this too.
        assertThat(api.send("PUT", create + "NaN"))
                .isEqualTo("400 protectThreshold: NaN (expected: a number from 0 to 1)");
        assertThat(api.send("PUT", create + "-1")).isEqualTo("ok");
        assertThat(api.send("GET", "service?serviceName=s")).contains("\"protectThreshold\":-1.0,");
    }

    @Test
    void marksInstancesHealthyWhenTheirHealthCheckEnds() {
        for (String which : List.of("1&healthy=true", "2&healthy=false", "3&healthy=false")) {
            api.send("POST", "instance?serviceName=s&ephemeral=false&ip=10.0.0.1&port=" + which);
        }
        api.send("POST", "instance?serviceName=s&ephemeral=false&healthy=false&clusterName=b" + AT);
        String cluster = "cluster?serviceName=s&clusterName=DEFAULT&checkPort=80&healthChecker=";
        String checker = "%7B%22type%22:%22TCP%22%7D&useInstancePort4Check=true";
        assertThat(api.send("PUT", cluster + checker)).isEqualTo("ok");
        assertThat(healthy("s")).containsExactly(true, false, false, false);
        assertThat(api.send("PUT", cluster + checker.replace("TCP", "NONE"))).isEqualTo("ok");
        assertThat(healthy("s")).containsExactly(true, true, true, false);
    }

    @Test
    void setsTheHealthOfAPersistentInstanceWithoutChecksByHand() {
        api.send("POST", "instance?serviceName=s&ephemeral=false" + AT);
        String verdict = "health/instance?serviceName=s&healthy=false" + AT;
        assertThat(api.send("PUT", verdict)).startsWith("400 ");
        String unchecked =
                "cluster?serviceName=s&clusterName=DEFAULT&checkPort=80&healthChecker="
                        + "%7B%22type%22:%22NONE%22%7D&useInstancePort4Check=true";
        api.send("PUT", unchecked);
        String statuses = "instance/statuses?key=DEFAULT_GROUP%40%40s";

        assertThat(api.send("PUT", verdict)).isEqualTo("ok");
        assertThat(api.send("PUT", unchecked)).isEqualTo("ok");
        assertThat(api.send("GET", statuses)).contains("80_false");
        assertThat(api.send("PUT", verdict.replace("false", "true"))).isEqualTo("ok");
        assertThat(api.send("GET", statuses)).contains("80_true");
    }

    @Test
    void ignoresHealthSetByHandForInstancesWithHeartbeats() {
        api.send("POST", "instance?serviceName=s" + AT);
        String verdict = "health/instance?serviceName=s&healthy=false" + AT;
        assertThat(api.send("PUT", verdict)).startsWith("400 "); // Nacos does the same.
        api.send(
                "PUT",
                "cluster?serviceName=s&clusterName=DEFAULT&checkPort=80&healthChecker="
                        + "%7B%22type%22:%22NONE%22%7D&useInstancePort4Check=true");
        String statuses = "instance/statuses?key=DEFAULT_GROUP%40%40s";
        assertThat(api.send("PUT", verdict)).isEqualTo("ok");
        assertThat(api.send("GET", statuses)).contains("80_true");
        api.pass(Duration.ofSeconds(17));
        assertThat(api.send("PUT", verdict.replace("false", "true"))).isEqualTo("ok");
        assertThat(api.send("GET", statuses)).contains("80_false");
        api.send("PUT", "instance/beat?serviceName=s" + AT);
        assertThat(api.send("GET", statuses)).contains("80_true");
    }

    private List<Boolean> healthy(String service) {
        return api.hosts(service).stream().map(host -> host.flag("healthy", false)).toList();
    }

    @Test
    void pushesChangesOverUdpWhileTheClientQueries() throws IOException {
        try (DatagramSocket client = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            client.setSoTimeout(60_000);
            String list =
                    "instance/list?serviceName=s&clientIP=127.0.0.1&udpPort="
                            + client.getLocalPort();
            api.call("GET", list, NamingApiFixture.SDK);
            api.pass(Duration.ofSeconds(2));
            api.send("POST", "instance?serviceName=s" + AT);
            api.pass(Duration.ofMillis(20));
            JsonObject packet = received(client);
            assertThat(packet.text("type")).contains("dom");
            assertThat(packet.number("lastRefTime", 0)).isLessThan(1L << 53);
            JsonObject send = Json.parse(packet.text("data", ""));
            assertThat(send.text("name")).contains("DEFAULT_GROUP@@s");
            assertThat(send.objects("hosts")).hasSize(1);
            String subscribers = "service/subscribers?serviceName=s";
            assertThat(api.send("GET", subscribers)).contains("\"count\":1");
            api.pass(Duration.ofSeconds(25));
            api.call("GET", list, NamingApiFixture.SDK);
            api.pass(Duration.ofSeconds(25));
            assertThat(api.send("GET", subscribers)).contains("\"count\":1");
            api.pass(Duration.ofSeconds(15));
            assertThat(api.send("GET", subscribers)).contains("\"count\":0");
        }
    }

    @Test
    void doesNotSubscribeClientsThatCannotBePushedTo() {
        String list = "instance/list?serviceName=s&clientIP=127.0.0.1&udpPort=9";
        assertThat(api.send("GET", list)).contains("\"hosts\":[]");
        api.call("GET", list.replace("127.0.0.1", "some.host"), NamingApiFixture.SDK);
        api.call("GET", list.replace("127.0.0.1", "127.0.0.2"), NamingApiFixture.SDK);
        assertThat(api.send("GET", "service/subscribers?serviceName=s"))
                .isEqualTo("{\"subscribers\":[],\"count\":0}");
    }

    private static JsonObject received(DatagramSocket client) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[65_536], 65_536);
        client.receive(packet);
        return Json.parse(Arrays.copyOf(packet.getData(), packet.getLength()));
    }

    @Test
    void namesTheFieldOfMalformedJson() {
        assertThat(api.send("PUT", "instance/beat?serviceName=s&beat=%7B"))
                .startsWith("400 beat: { (expected: a JSON object: ");
        assertThat(api.send("POST", "service?serviceName=s&selector=%7B"))
                .startsWith("400 selector: { (expected: a JSON object: ");
        String batch = "instance/metadata/batch?serviceName=s&metadata=a%3D1&instances=";
        assertThat(api.send("PUT", batch + "%5B"))
                .startsWith("400 instances: [ (expected: a list of JSON objects: ");
    }
}
