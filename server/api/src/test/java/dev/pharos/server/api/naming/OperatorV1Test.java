package dev.pharos.server.api.naming;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.naming.PersistentCommand.ChangeSetting;
import dev.pharos.core.naming.health.HealthCheckState;
import dev.pharos.core.naming.settings.NamingSetting;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class OperatorV1Test {
    private static final String AT = "&ip=10.0.0.1&port=80";

    private final NamingApiFixture api;

    OperatorV1Test() throws IOException {
        api = new NamingApiFixture();
    }

    @AfterEach
    void end() {
        api.close();
    }

    @Test
    void validatesSettingsLikeNacos() {
        assertThat(api.send("PUT", "operator/switches?entry=masters&value=a,b")).isEqualTo("ok");
        assertThat(api.send("PUT", "operator/switches?entry=pushCacheMillis&value=10"))
                .startsWith("400 pushCacheMillis: 10 (expected: ");
        assertThat(api.send("GET", "ops/switches")).contains("\"masters\":[\"a\",\"b\"]");
    }

    @Test
    void setsASettingOnOneNodeInDebugMode() {
        String interval = "operator/switches?entry=clientBeatInterval&value=";
        api.send("PUT", interval + "7000&debug=true");
        assertThat(api.settings.current().number(NamingSetting.HEARTBEAT_INTERVAL)).isEqualTo(7000);
        assertThat(api.committed).isEmpty();
        api.send("PUT", interval + "6000");
        assertThat(api.send("GET", "ops/switches")).contains("\"clientBeatInterval\":6000,");
        assertThat(api.committed)
                .containsExactly(new ChangeSetting(NamingSetting.HEARTBEAT_INTERVAL, "6000"));
    }

    @Test
    void sendsTheHeartbeatIntervalToClients() {
        api.send("POST", "instance?serviceName=s" + AT);
        String own = "instance?serviceName=own&metadata=preserved.heart.beat.interval%3D4000" + AT;
        api.send("POST", own);
        api.send("PUT", "operator/switches?entry=clientBeatInterval&value=7000");
        api.send("PUT", "operator/switches?entry=lightBeatEnabled&value=false");
        assertThat(api.send("PUT", "instance/beat?serviceName=s" + AT))
                .isEqualTo(
                        "{\"clientBeatInterval\":7000,\"code\":10200,\"lightBeatEnabled\":false}");
        assertThat(api.send("PUT", "instance/beat?serviceName=none" + AT)).contains(":7000,");
        assertThat(api.send("PUT", "instance/beat?serviceName=own" + AT)).contains(":4000,");
    }

    @Test
    void appliesTheDefaultKindToInstancesWithoutOne() {
        api.send("PUT", "operator/switches?entry=defaultInstanceEphemeral&value=false");
        api.send("POST", "instance?serviceName=s" + AT);
        api.send("POST", "instance?serviceName=e&ephemeral=true" + AT);
        assertThat(api.hosts("s").getFirst().flag("ephemeral", true)).isFalse();
        assertThat(api.hosts("e").getFirst().flag("ephemeral", false)).isTrue();
        api.send("DELETE", "instance?serviceName=s" + AT);
        assertThat(api.hosts("s")).isEmpty();
    }

    @Test
    void setsLogLevels() {
        assertThat(api.send("PUT", "operator/log?logName=naming-server&logLevel=ERROR"))
                .isEqualTo("ok");
        assertThat(api.levels).containsExactly("naming-server ERROR");
    }

    @Test
    void reportsCpuLoadAsAFraction() {
        JsonObject metrics = Json.parse(api.send("GET", "operator/metrics?onlyStatus=false"));
        assertThat(metrics.decimal("cpu", -1)).isBetween(0.0, 1.0);
    }

    @Test
    void closesAndReopensTheNamingApi() {
        String status = "operator/switches?entry=overriddenServerStatus&value=";
        api.send("PUT", status + "READ_ONLY");
        assertThat(api.send("POST", "instance?serviceName=s" + AT)).startsWith("503 ");
        assertThat(api.hosts("s")).isEmpty();
        assertThat(api.send("GET", "operator/metrics")).isEqualTo("{\"status\":\"READ_ONLY\"}");
        api.send("PUT", status + "DOWN");
        assertThat(api.send("GET", "instance/list?serviceName=s")).startsWith("503 ");
        api.send("PUT", status + "null");
        assertThat(api.send("POST", "instance?serviceName=s" + AT)).isEqualTo("ok");
    }

    @Test
    void closesAndReopensAPath() {
        String limits = "operator/switches?entry=limitedUrlMap&value=";
        api.send("PUT", limits + "/nacos/v1/ns/service:403");
        assertThat(api.send("GET", "service/list?pageNo=1&pageSize=9")).startsWith("403");
        api.send("PUT", limits + "null");
        assertThat(api.send("GET", "service/list?pageNo=1&pageSize=9")).contains("\"count\":0");
    }

    @Test
    void appliesTheSettingsOfHealthChecks() {
        api.send("PUT", "operator/switches?entry=check&value=false");
        api.send("PUT", "operator/switches?entry=healthCheckTimes&value=5");
        api.send("PUT", "operator/switches?entry=pushEnabled&value=true");
        String pace = "operator/switches?entry=tcpHealthParams&value=%7B%22min%22:";
        api.send("PUT", pace + "2000,%22max%22:9000%7D");

        HealthCheckState.Settings settings = api.settings.current().healthChecks();
        assertThat(settings.enabled()).isFalse();
        assertThat(settings.threshold()).isEqualTo(5);
        assertThat(settings.tcp())
                .isEqualTo(
                        new HealthCheckState.IntervalBounds(
                                2000, 9000, HealthCheckState.IntervalBounds.TCP.smoothing()));
        assertThat(
                        api.send(
                                "PUT",
                                "operator/switches?entry=tcpHealthParams&value=%7B%22min%22:[]%7D"))
                .startsWith("400 ");
    }

    @Test
    void countsPublishersAndSubscribers() {
        api.send("POST", "instance?serviceName=a&ip=10.0.0.1&port=80");
        api.send("POST", "instance?serviceName=b&ip=10.0.0.1&port=80");
        api.send("POST", "instance?serviceName=p&ip=10.0.0.2&port=80&ephemeral=false");
        api.call(
                "GET",
                "instance/list?serviceName=a&clientIP=127.0.0.1&udpPort=40001",
                NamingApiFixture.SDK);

        assertThat(api.send("GET", "operator/metrics?onlyStatus=false"))
                .contains("\"instanceCount\":3")
                .contains("\"subscribeCount\":1")
                .contains("\"connectionBasedClientCount\":0")
                .contains("\"ephemeralIpPortClientCount\":1")
                .contains("\"persistentIpPortClientCount\":1")
                .contains("\"clientCount\":2");
    }
}
