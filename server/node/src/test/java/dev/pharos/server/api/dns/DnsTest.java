package dev.pharos.server.api.dns;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.fixtures.ReservedPorts;
import dev.pharos.server.fixtures.Tools;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A whole node, as {@code dig} and nginx see it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DnsTest {
    private static final String SOA = "nacos. 5 IN SOA ";

    private final int port = ReservedPorts.one();
    private final Settings settings =
            Settings.standard()
                    .with(SettingKeys.DNS_ENABLED, true)
                    .with(SettingKeys.DNS_PORT, port)
                    .with(SettingKeys.DNS_NAMESPACES, "public, Dev, typo");
    private RunningNode node;

    @BeforeAll
    void start() throws Exception {
        node = new RunningNode(settings.with(SettingKeys.ANNOUNCED_ADDRESS, "127.0.0.1"));
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void onlyInstancesThatTakeCallsAreShown() throws Exception {
        register("shop", "10.0.0.1", "");
        register("shop", "10.0.0.1", "clusterName=other");
        register("shop", "2001:db8::1", "");
        register("shop", "10.0.0.2", "healthy=false");
        register("shop", "10.0.0.3", "enabled=false");
        register("shop", "10.0.0.4", "weight=0");
        for (String transport : List.of("+notcp", "+tcp")) {
            assertThat(dig("shop.nacos A " + transport))
                    .contains("flags: qr aa rd;", "ANSWER: 1,", "shop.nacos. 60 IN A 10.0.0.1");
            assertThat(values("shop.nacos AAAA " + transport)).containsExactly("2001:db8::1");
            assertThat(values("shop.nacos SRV " + transport)).hasSize(2);
        }
        assertThat(values("shop.nacos ANY")).containsExactly("10.0.0.1");
    }

    @Test
    void refusesCallersOutsideTheTrustedNetworks() throws Exception {
        int other = ReservedPorts.one();
        Settings strict =
                settings.with(SettingKeys.DNS_PORT, other)
                        .with(SettingKeys.TRUSTED_NETWORKS, "127.0.0.1");
        try (var _ = new RunningNode(strict)) {
            for (String transport : List.of("+notcp", "+tcp")) {
                String query = "nacos SOA -p " + other + " " + transport;
                assertThat(dig(query)).contains("status: NOERROR");
                assertThat(dig("-b 127.0.0.2 " + query)).contains("status: REFUSED");
            }
        }
    }

    @Test
    void theProtectionThresholdShowsNoUnhealthyInstance() throws Exception {
        ask("POST", "/v1/ns/service", "serviceName=sick&protectThreshold=1");
        register("sick", "10.0.0.1", "healthy=false&ephemeral=false");
        assertNoData("sick.nacos A");
    }

    @Test
    void srvHasPortsWeightsAndTargetsThatResolve() throws Exception {
        register("pay", "10.0.0.1", "weight=3");
        register("pay", "db.example.com", "weight=10000");
        register("pay", "no..name", "");
        assertThat(values("pay.nacos SRV"))
                .containsExactlyInAnyOrder(
                        "0 3 80 0a000001.ip-address.nacos.", "0 10000 80 db.example.com.");
        assertThat(values("pay.nacos A")).containsExactly("10.0.0.1");
        assertThat(dig("_http._tcp.pay.nacos SRV"))
                .contains("ANSWER: 2,", "0a000001.ip-address.nacos. 60 IN A 10.0.0.1");
        assertThat(values("0A000001.ip-address.nacos A")).containsExactly("10.0.0.1");
        assertNoData("0a000001.ip-address.nacos AAAA");
        assertNoData("_tcp.pay.nacos A");

        register("pay", "10.0.0.1", "weight=0.5");
        assertThat(dig("pay.nacos SRV")).contains("SRV 0 3 80 0a", "SRV 0 65535 80 db");
        register("pay", "db.example.com", "weight=2");
        assertThat(dig("pay.nacos SRV")).contains("SRV 0 50 80 0a", "SRV 0 200 80 db");
    }

    @Test
    void namesHoldGroupsAndNamespacesInAnyCase() throws Exception {
        register("Cart", "10.0.1.1", "");
        register("Cart", "10.0.1.2", "groupName=Blue");
        register("Cart", "10.0.1.3", "groupName=Blue&namespaceId=Dev");
        register("Cart.Blue", "10.0.1.4", "");
        register("Cart", "10.0.1.5", "groupName=a.b");
        register("providers:com.shop.Cart:1.0:", "10.0.1.6", "");
        assertThat(dig("cARt.NaCoS A"))
                .contains(";cARt.NaCoS. IN A", "cARt.NaCoS. 60 IN A 10.0.1.1");
        assertThat(values("cart.default_group.public.nacos")).containsExactly("10.0.1.1");
        assertThat(values("cart.blue.nacos")).containsExactly("10.0.1.2");
        assertThat(values("cart.blue.dev.nacos")).containsExactly("10.0.1.3");
        assertThat(values("cart.blue.DEFAULT_GROUP.public.nacos")).containsExactly("10.0.1.4");
        assertThat(values("cart.a\\.b.nacos")).containsExactly("10.0.1.5");
        assertThat(values("providers:com.shop.Cart:1.0:.DEFAULT_GROUP.public.nacos"))
                .containsExactly("10.0.1.6");
        for (String above :
                List.of("blue", "dev", "blue.dev", "0:.default_group.public", "ip-address")) {
            assertNoData(above + ".nacos A");
        }
        assertNoData("cart.nacos TXT");
        assertNoName("cart.a.b.nacos");
    }

    @Test
    void namesThatDifferOnlyInCaseFailUntilOneIsGone() throws Exception {
        register("twin", "10.0.2.1", "");
        register("Twin", "10.0.2.2", "");
        assertThat(dig("twin.nacos")).contains("status: SERVFAIL");
        assertThat(metrics()).contains("dns-name-ambiguous");
        ask("DELETE", "/v1/ns/instance?serviceName=twin&ip=10.0.2.1&port=80", "");
        assertThat(values("twin.nacos")).containsExactly("10.0.2.2");
        assertThat(metrics()).doesNotContain("dns-name-ambiguous");
        ask("DELETE", "/v1/ns/instance?serviceName=Twin&ip=10.0.2.2&port=80", "");
        assertNoName("twin.nacos");
    }

    @Test
    void aNamespaceThatIsNotNamedDoesNotExist() throws Exception {
        register("vault", "10.0.3.1", "namespaceId=secret");
        register("vault", "10.0.3.1", "namespaceId=dev"); // the setting names Dev
        assertNoName("vault.default_group.secret.nacos");
        assertNoName("default_group.secret.nacos");
        assertNoName("secret.nacos");
        assertNoName("vault.default_group.dev.nacos");
        assertThat(metrics()).contains("pharos_dns_queries_total{result=\"NXDOMAIN\"}");
    }

    @Test
    void aNamedNamespaceThatDoesNotExistIsReported() throws Exception {
        register("any", "10.0.3.2", "namespaceId=Dev");
        await().untilAsserted(() -> assertThat(metrics()).contains("dns-namespace-unknown"));
        ask("POST", "/v1/console/namespaces", "customNamespaceId=typo&namespaceName=typo");
        await().untilAsserted(() -> assertThat(metrics()).doesNotContain("dns-namespace-unknown"));
    }

    @Test
    void theApexHasSoaAndNs() throws Exception {
        assertThat(dig("nacos SOA")).contains("ANSWER: 1,", SOA);
        assertThat(values("nacos NS")).containsExactly("7f000001.ip-address.nacos.");
        assertNoData("nacos A");
    }

    @Test
    void otherQueriesAreRefusedWithTheirCodes() throws Exception {
        assertThat(dig("example.com")).contains("status: REFUSED", "flags: qr rd;");
        assertThat(dig("xnacos")).contains("status: REFUSED");
        assertThat(dig("nacos CH TXT")).contains("status: REFUSED");
        assertThat(dig("nacos +opcode=status")).contains("status: NOTIMP");
        assertThat(dig("nacos AXFR +comments")).contains("status: NOTIMP");
        assertThat(dig("nacos +header-only")).contains("status: FORMERR");
        assertThat(dig("nacos +edns=1 +noednsnegotiation"))
                .contains("status: BADVERS", "version: 0");
        assertThat(dig("nacos +dnssec")).contains("flags: do; udp: 1232");
    }

    @Test
    void longAnswersAreTruncatedAndTakeTurns() throws Exception {
        for (int i = 0; i < 80; i++) {
            register("many", "10.0.4." + i, "");
        }
        assertThat(dig("many.nacos +noedns +ignore"))
                .contains(" tc ", "rcvd: 508")
                .doesNotContain("EDNS");
        assertThat(dig("many.nacos +bufsize=700 +ignore")).contains(" tc ", "rcvd: 695");
        assertThat(dig("many.nacos +bufsize=4096 +ignore")).contains(" tc ", "rcvd: 1223");
        assertThat(dig("many.nacos")).contains("Truncated, retrying in TCP", "ANSWER: 80,");
        Set<String> first = new HashSet<>();
        for (int i = 0; i < 3; i++) {
            first.add(values("many.nacos +tcp").getFirst());
        }
        assertThat(first).hasSize(3);
    }

    /** nginx asks the node that is catching up first. */
    @Test
    void nginxFindsItsUpstreamWhileANodeCatchesUp(@TempDir Path folder) throws Exception {
        String program = Tools.program("nginx").toString();
        register("web", "127.0.0.1", "");
        int proxy = ReservedPorts.one();
        var lagging =
                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), ReservedPorts.one());
        Files.writeString(
                folder.resolve("nginx.conf"),
                """
                daemon off; master_process off; pid nginx.pid; events {}
                http {
                  access_log off;
                  client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t;
                  uwsgi_temp_path t; scgi_temp_path t;
                  server {
                    listen 127.0.0.1:%d;
                    resolver 127.0.0.1:%d 127.0.0.1:%d valid=5s;
                    location / { set $web web.nacos; proxy_pass http://$web:%d; }
                  }
                }
                """
                        .formatted(proxy, lagging.getPort(), port, node.assembly().httpPort()));
        Process nginx =
                new ProcessBuilder(
                                program, "-p", folder + "/", "-c", "nginx.conf", "-e", "error.log")
                        .start();
        URI list =
                URI.create(
                        "http://127.0.0.1:" + proxy + "/nacos/v1/ns/instance/list?serviceName=web");
        Zone zone =
                DnsParsers.zone(
                        1,
                        () -> Optional.of(new Fault.Unavailable(Phrase.of("lags"), Phrase.of(""))));
        List<String> results = new CopyOnWriteArrayList<>();
        try (EventLoops loops = new EventLoops(1);
                DnsServer _ =
                        DnsServer.start(
                                loops,
                                new DnsServer.Port(lagging, "port"),
                                DnsServer.Limits.standard(),
                                zone,
                                _ -> true,
                                results::add)) {
            String answer =
                    await().ignoreException(ConnectException.class)
                            .until(() -> text(list.toURL().openStream()), _ -> true);
            assertThat(answer).contains("DEFAULT_GROUP@@web");
            assertThat(results).contains(Responder.DROPPED);
        } finally {
            nginx.destroyForcibly().waitFor();
        }
    }

    @Test
    void aTakenPortEndsTheStartOnlyIfDnsIsOn() throws Exception {
        InetSocketAddress address =
                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), ReservedPorts.one());
        try (DatagramSocket _ = new DatagramSocket(address)) {
            for (int taken : List.of(port, address.getPort())) {
                assertThatThrownBy(
                                () -> new RunningNode(settings.with(SettingKeys.DNS_PORT, taken)))
                        .hasMessageContainingAll(taken + " is taken", "nacos.naming.dns.port");
            }
        }
        new RunningNode(Settings.standard().with(SettingKeys.DNS_PORT, port)).close();
    }

    private void assertNoData(String query) throws Exception {
        assertThat(dig(query)).contains("status: NOERROR", "qr aa rd;", "ANSWER: 0,", SOA);
    }

    private void assertNoName(String query) throws Exception {
        assertThat(dig(query)).contains("status: NXDOMAIN", "qr aa rd;", "ANSWER: 0,", SOA);
    }

    /** Registers an instance that needs no heartbeats. */
    private void register(String service, String ip, String more) throws Exception {
        String metadata =
                "{\"preserved.heart.beat.timeout\":\"3600000\","
                        + "\"preserved.ip.delete.timeout\":\"3600000\"}";
        ask(
                "POST",
                "/v1/ns/instance",
                "serviceName=%s&ip=%s&port=80&metadata=%s&%s"
                        .formatted(service, ip, metadata, more));
    }

    private String metrics() throws Exception {
        return ask("GET", "/actuator/prometheus", "");
    }

    private String ask(String method, String path, String form) throws Exception {
        HttpResponse<String> response = node.ask(method, path, form);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private List<String> values(String query) throws Exception {
        return dig(query + " +short").lines().toList();
    }

    /** Returns the output of {@code dig}, with single blanks between its words. */
    private String dig(String query) throws Exception {
        String program = Tools.program("dig").toString();
        List<String> command =
                new ArrayList<>(List.of(program, "-r", "@127.0.0.1", "-p", "" + port));
        command.addAll(List.of((query + " +timeout=20").split(" ", -1)));
        Process dig = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = text(dig.getInputStream()).replaceAll("[ \t]+", " ");
        assertThat(dig.waitFor()).as(output).isZero();
        assertThat(output).doesNotContain("malformed", "extra bytes", "mismatch");
        return output;
    }

    private static String text(InputStream stream) throws IOException {
        try (stream) {
            return new String(stream.readAllBytes(), UTF_8);
        }
    }
}
