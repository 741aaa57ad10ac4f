package dev.pharos.bench.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.testkit.client.GrpcEnvelope;
import dev.pharos.testkit.cluster.OperatorLogin;
import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Requests as client libraries send them, encoded. */
public final class EncodedRequests {
    /** Part of every successful answer over gRPC. */
    public static final String SUCCESS = "\"resultCode\":200";

    private EncodedRequests() {}

    public static byte[] serverCheck() {
        return GrpcEnvelope.payload(
                "ServerCheckRequest", "{\"headers\":{},\"module\":\"internal\"}");
    }

    public static byte[] setup() {
        return GrpcEnvelope.payload(
                "ConnectionSetupRequest",
                "{\"headers\":{},\"clientVersion\":\"Nacos-Java-Client:v2.5.1\",\"labels\":{"
                        + "\"source\":\"sdk\",\"AppName\":\"bench\",\"module\":\"naming\"},"
                        + "\"tenant\":\"\",\"abilityTable\":{},\"module\":\"internal\"}");
    }

    public static byte[] healthCheck() {
        return GrpcEnvelope.payload(
                "HealthCheckRequest", "{\"headers\":{},\"module\":\"internal\"}");
    }

    /**
     * Returns the acknowledgement of a server's request of the type {@code subject + "Request"}.
     */
    public static byte[] acknowledgement(String subject, String requestId) {
        return GrpcEnvelope.payload(
                subject + "Response",
                "{\"resultCode\":200,\"errorCode\":0,\"requestId\":\""
                        + requestId
                        + "\",\"success\":true}");
    }

    /** Returns a request that listens to configurations, given with the md5 that the client has. */
    public static byte[] listen(Map<String, String> md5ByDataId) {
        String listened =
                md5ByDataId.entrySet().stream()
                        .map(known -> listenContext(known.getKey(), known.getValue()))
                        .collect(Collectors.joining(","));
        return GrpcEnvelope.payload(
                "ConfigBatchListenRequest",
                "{\"headers\":{},\"module\":\"config\",\"listen\":true,\"configListenContexts\":["
                        + listened
                        + "]}");
    }

    public static byte[] register(String service, String ip, int port, int version) {
        return instance("registerInstance", service, ip, port, version);
    }

    public static byte[] deregister(String service, String ip, int port, int version) {
        return instance("deregisterInstance", service, ip, port, version);
    }

    /** Returns a request that registers an instance at each of these addresses. */
    public static byte[] registerAll(String service, List<String> ips, int port) {
        return GrpcEnvelope.payload(
                "BatchInstanceRequest",
                naming(service)
                        + ",\"type\":\"batchRegisterInstance\",\"instances\":["
                        + ips.stream()
                                .map(ip -> instance(service, ip, port, 1))
                                .collect(Collectors.joining(","))
                        + "]}");
    }

    private static byte[] instance(
            String action, String service, String ip, int port, int version) {
        return GrpcEnvelope.payload(
                "InstanceRequest",
                naming(service)
                        + ",\"type\":\""
                        + action
                        + "\",\"instance\":"
                        + instance(service, ip, port, version)
                        + "}");
    }

    private static String instance(String service, String ip, int port, int version) {
        return "{\"ip\":\""
                + ip
                + "\",\"port\":"
                + port
                + ",\"weight\":1.0,\"healthy\":true,\"enabled\":true,\"ephemeral\":true,"
                + "\"clusterName\":\"DEFAULT\",\"serviceName\":\""
                + service
                + "\",\"metadata\":{\"zone\":\"a\",\"v\":\""
                + version
                + "\"},\"instanceHeartBeatInterval\":5000,\"ipDeleteTimeout\":30000,"
                + "\"instanceHeartBeatTimeOut\":15000}";
    }

    public static byte[] query(String service) {
        return GrpcEnvelope.payload(
                "ServiceQueryRequest",
                naming(service) + ",\"cluster\":\"\",\"healthyOnly\":false,\"udpPort\":0}");
    }

    public static byte[] subscribe(String service) {
        return GrpcEnvelope.payload(
                "SubscribeServiceRequest",
                naming(service) + ",\"subscribe\":true,\"clusters\":\"\"}");
    }

    public static byte[] publish(String dataId, String content) {
        return GrpcEnvelope.payload(
                "ConfigPublishRequest",
                config(dataId)
                        + ",\"content\":\""
                        + content
                        + "\",\"additionMap\":{\"type\":\"text\"}}");
    }

    public static byte[] get(String dataId) {
        return GrpcEnvelope.payload("ConfigQueryRequest", config(dataId) + "}");
    }

    /**
     * Adds a token to a gRPC request. It appends a second metadata field, which protobuf merges
     * with the first field.
     */
    public static byte[] withToken(byte[] request, String token) {
        var header = new ByteArrayOutputStream();
        GrpcEnvelope.field(header, 1, "accessToken".getBytes(UTF_8));
        GrpcEnvelope.field(header, 2, token.getBytes(UTF_8));
        var metadata = new ByteArrayOutputStream();
        GrpcEnvelope.field(metadata, 7, header.toByteArray());
        var payload = new ByteArrayOutputStream();
        payload.writeBytes(request);
        GrpcEnvelope.field(payload, 2, metadata.toByteArray());
        return payload.toByteArray();
    }

    /** Adds a token to an HTTP request. */
    public static byte[] withBearer(byte[] request, String token) {
        return new String(request, UTF_8)
                .replace("\r\nHost:", "\r\nAuthorization: Bearer " + token + "\r\nHost:")
                .getBytes(UTF_8);
    }

    /** Adds the token in the data folder of the node at a port of this machine. */
    public static byte[] asOperator(byte[] request, int port) {
        return withBearer(request, OperatorLogin.token("127.0.0.1:" + port).orElseThrow());
    }

    public static byte[] httpRegister(String service, String ip) {
        return http(
                "POST",
                "/v1/ns/instance?serviceName="
                        + service
                        + "&ip="
                        + ip
                        + "&port=8000&ephemeral=true&namespaceId=public&weight=1.0&enabled=true"
                        + "&healthy=true&metadata="
                        + encoded("{\"zone\":\"a\"}"),
                "");
    }

    public static byte[] httpPersistent(String service, int number) {
        String ip = "10." + (number >> 16) + "." + (number >> 8 & 255) + "." + (number & 255);
        return http(
                "POST",
                "/v1/ns/instance?serviceName=" + service + "&ip=" + ip + "&port=80&ephemeral=false",
                "");
    }

    public static byte[] httpBeat(String service, String ip) {
        String grouped = "DEFAULT_GROUP@@" + service;
        String beat =
                "{\"cluster\":\"DEFAULT\",\"ip\":\""
                        + ip
                        + "\",\"metadata\":{\"zone\":\"a\"},\"period\":5000,\"port\":8000,"
                        + "\"scheduled\":false,\"serviceName\":\""
                        + grouped
                        + "\",\"stopped\":false,\"weight\":1.0}";
        return http(
                "PUT",
                "/v1/ns/instance/beat?serviceName="
                        + encoded(grouped)
                        + "&ip="
                        + ip
                        + "&port=8000&namespaceId=public&beat="
                        + encoded(beat),
                "");
    }

    public static byte[] httpQuery(String service) {
        return httpQuery(service, 0);
    }

    public static byte[] httpQuery(String service, int udpPort) {
        return http(
                "GET",
                "/v1/ns/instance/list?serviceName="
                        + service
                        + "&namespaceId=public&healthyOnly=false&clusters=&udpPort="
                        + udpPort
                        + (udpPort == 0 ? "" : "&clientIP=127.0.0.1"),
                "");
    }

    public static byte[] httpPublish(String dataId, String content) {
        return http(
                "POST",
                "/v1/cs/configs",
                "dataId=" + dataId + "&group=DEFAULT_GROUP&type=text&content=" + encoded(content));
    }

    public static byte[] httpSearch(String text) {
        return http("GET", "/v3/admin/ops/config/search?text=" + encoded(text), "");
    }

    public static byte[] httpReadiness() {
        return http("GET", "/v1/console/health/readiness", "");
    }

    public static byte[] httpRaftState() {
        return http("GET", "/v1/ns/raft/state", "");
    }

    /** Returns a request that adds a link, which logs in at the node at a port of this machine. */
    public static byte[] httpAddLink(int port) {
        String other = "127.0.0.1:" + port;
        return http(
                "POST",
                "/v3/admin/ops/link",
                "name=other&to=" + other + "&" + OperatorLogin.parametersFor(other));
    }

    public static byte[] httpLinkStatus() {
        return http("GET", "/v3/admin/ops/link", "");
    }

    public static byte[] httpGet(String dataId) {
        return http("GET", "/v1/cs/configs?dataId=" + dataId + "&group=DEFAULT_GROUP", "");
    }

    private static String listenContext(String dataId, String md5) {
        return "{\"dataId\":\"%s\",\"group\":\"DEFAULT_GROUP\",\"tenant\":\"\",\"md5\":\"%s\"}"
                .formatted(dataId, md5);
    }

    private static String naming(String service) {
        return "{\"headers\":{},\"namespace\":\"public\",\"serviceName\":\""
                + service
                + "\",\"groupName\":\"DEFAULT_GROUP\",\"module\":\"naming\"";
    }

    private static String config(String dataId) {
        return "{\"headers\":{},\"dataId\":\""
                + dataId
                + "\",\"group\":\"DEFAULT_GROUP\",\"tenant\":\"\",\"module\":\"config\"";
    }

    private static byte[] http(String method, String target, String body) {
        String form = body.isEmpty() ? "" : "Content-Type: application/x-www-form-urlencoded\r\n";
        String head =
                method
                        + " /nacos"
                        + target
                        + " HTTP/1.1\r\nHost: 127.0.0.1\r\n"
                        + "User-Agent: Nacos-Java-Client:v1.4.2\r\nClient-Version: 1.4.2\r\n"
                        + form
                        + (method.equals("GET") ? "" : "Content-Length: " + body.length() + "\r\n");
        return (head + "\r\n" + body).getBytes(UTF_8);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }
}
