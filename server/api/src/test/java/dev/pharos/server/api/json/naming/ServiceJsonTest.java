package dev.pharos.server.api.json.naming;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.ServiceList;
import dev.pharos.server.spi.client.SharedTail;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ServiceJsonTest {
    private static final ServiceName NAME = new ServiceName(Namespace.PUBLIC, "g", "s");
    private static final String HOST =
            "{\"instanceId\":\"10.0.0.1#80#DEFAULT#g@@s\",\"ip\":\"10.0.0.1\",\"port\":80,"
                    + "\"weight\":1.0,\"healthy\":true,\"enabled\":true,\"ephemeral\":true,"
                    + "\"clusterName\":\"DEFAULT\",\"serviceName\":\"g@@s\",\"metadata\":{},"
                    + "\"instanceHeartBeatInterval\":5000,\"instanceHeartBeatTimeOut\":15000,"
                    + "\"ipDeleteTimeout\":30000,\"instanceIdGenerator\":\"simple\"}";

    private static ServiceList list(Instance... instances) {
        return new ServiceList(
                new EncodedValue<>(new ServiceView(NAME, Optional.empty(), List.of(instances))),
                17);
    }

    @Test
    void includesTheGroupInTheNameOverHttp() {
        ServiceList list = list(Instance.at(NAME, "10.0.0.1", 80));
        assertThat(new String(ServiceJson.http(list, " DEFAULT,x", false), UTF_8))
                .isEqualTo(
                        "{\"lastRefTime\":17,\"name\":\"g@@s\",\"groupName\":\"g\",\"clusters\":\""
                                + " DEFAULT,x\",\"cacheMillis\":10000,\"hosts\":["
                                + HOST
                                + "],\"checksum\":\"\",\"allIPs\":false,"
                                + "\"reachProtectionThreshold\":false,\"valid\":true}");
    }

    @Test
    void leavesTheGroupOutOfTheNameOverGrpc() {
        ServiceList list = list();
        assertThat(grpc(list))
                .isEqualTo(
                        "{\"a\":1,\"serviceInfo\":{\"lastRefTime\":17,"
                                + "\"name\":\"s\",\"groupName\":\"g\",\"clusters\":\"\","
                                + "\"cacheMillis\":10000,\"hosts\":[],"
                                + "\"checksum\":\"\",\"allIPs\":false,\"allIps\":false,"
                                + "\"reachProtectionThreshold\":false,\"valid\":true}}");
    }

    private static String grpc(ServiceList list) {
        SharedTail end = ServiceJson.grpcEnd(list.view(), "", false);
        Payload message = Payload.of("X", JsonWriter.object(json -> json.number("a", 1)));
        return new String(message.continuedWith(ServiceJson.grpcOpening(list), end).json(), UTF_8);
    }

    @Test
    void sharesTheEncodedInstancesButNotTheTimestamp() {
        ServiceList list = list(Instance.at(NAME, "10.0.0.1", 80));
        assertThat(ServiceJson.grpcEnd(list.view(), "", false))
                .isSameAs(ServiceJson.grpcEnd(list.view(), "", false));
        ServiceList again = new ServiceList(list.view(), 18);
        assertThat(new String(ServiceJson.http(again, "", false), UTF_8))
                .isEqualTo(
                        new String(ServiceJson.http(list, "", false), UTF_8)
                                .replace(":17,", ":18,"));
    }

    @Test
    void leavesOutTheIdGeneratorWhenTheMetadataLacksIt() {
        Instance some = Instance.at(NAME, "10.0.0.1", 80).withMetadata(Map.of("a", "b"));
        assertThat(new String(ServiceJson.http(list(some), "", false), UTF_8))
                .contains("\"metadata\":{\"a\":\"b\"}")
                .doesNotContain("instanceIdGenerator");
    }
}
