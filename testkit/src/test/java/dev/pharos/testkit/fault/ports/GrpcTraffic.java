package dev.pharos.testkit.fault.ports;

import static dev.pharos.testkit.fault.ports.Callers.overfilling;
import static dev.pharos.testkit.fault.ports.GrpcWire.compressed;
import static dev.pharos.testkit.fault.ports.GrpcWire.field;
import static dev.pharos.testkit.fault.ports.GrpcWire.message;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.pharos.testkit.fault.ports.Callers.Traffic;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** Unusual traffic for the gRPC port. */
final class GrpcTraffic {
    private static final String CHECK = "HealthCheckRequest";
    private static final String SETUP = "ConnectionSetupRequest";

    static final List<Traffic> ALL =
            List.of(
                    new Traffic("compressed requests that never end", GrpcTraffic::unended),
                    new Traffic("small unfinished messages", GrpcTraffic::unfinished),
                    new Traffic("streams without a message", GrpcTraffic::emptyStreams),
                    new Traffic("a million headers", GrpcTraffic::manyHeaders),
                    new Traffic("writes with a large tree, some cancelled", GrpcTraffic::trees),
                    new Traffic("a list of millions of tags", GrpcTraffic::manyTags),
                    Traffic.costly("set-ups with thousands of labels", GrpcTraffic::manyLabels),
                    Traffic.costly("repeated set-ups that are never read", GrpcTraffic::manySetUps),
                    Traffic.costly("watches that name removed services", GrpcTraffic::removedNames),
                    new Traffic("responses that are never read", GrpcTraffic::unread));

    private GrpcTraffic() {}

    private static void unended(Callers callers) throws IOException {
        int size = callers.between(5, 10) * 1_000_000;
        byte[] message = compressed(CHECK, "{\"x\":\"" + "a".repeat(size) + "\"}");
        for (GrpcWire client :
                List.of(new GrpcWire(callers.connect()), new GrpcWire(callers.connect()).setUp())) {
            for (int i = 0; i < overfilling(size); i++) {
                client.openRequest().send(message);
            }
        }
    }

    private static void unfinished(Callers callers) {
        int size = callers.between(60_000, 65_000);
        byte[] message = message(CHECK, " ".repeat(size));
        for (Wire wire : callers.connect(overfilling(size))) {
            new GrpcWire(wire).openRequest().send(message, size);
        }
    }

    private static void emptyStreams(Callers callers) {
        for (Wire wire : callers.connect(callers.between(40, 60))) {
            GrpcWire client = new GrpcWire(wire).setUp();
            IntStream.range(0, 990).forEach(_ -> client.openRequest());
        }
    }

    private static void manyHeaders(Callers callers) throws IOException {
        ByteArrayOutputStream headers = new ByteArrayOutputStream();
        for (int i = callers.between(700_000, 900_000); i > 0; i--) {
            headers.writeBytes(field(7, field(1, Integer.toString(i, 36).getBytes(UTF_8))));
        }
        byte[] message = compressed(GrpcWire.payload(CHECK, headers.toByteArray(), "{}"));
        for (Wire wire : callers.connect(4)) {
            new GrpcWire(wire).setUp().openRequest().send(message);
        }
    }

    private static void trees(Callers callers) throws IOException {
        int objects = callers.between(100_000, 400_000);
        byte[] message = publish("\"unknown\":" + Callers.emptyObjects(objects));
        for (Wire wire : callers.connect(4)) {
            GrpcWire client = new GrpcWire(wire).setUp();
            for (int i = 0; i < overfilling(objects * 80) / 2; i++) {
                client.request(message);
                if (callers.between(0, 1) == 0) {
                    client.cancel();
                }
            }
        }
    }

    private static void manyTags(Callers callers) throws IOException {
        String tags = "a,".repeat(callers.between(4_800_000, 5_000_000));
        byte[] message = publish("\"additionMap\":{\"config_tags\":\"" + tags + "\"}");
        new GrpcWire(callers.connect()).setUp().request(message).response();
    }

    private static byte[] publish(String more) throws IOException {
        return compressed(
                "ConfigPublishRequest",
                "{\"dataId\":\"d\",\"group\":\"g\",\"content\":\"c\"," + more + "}");
    }

    private static void manyLabels(Callers callers) throws IOException {
        int count = callers.between(5000, 6000);
        String labels =
                IntStream.range(0, count).mapToObj("\"%d\":1"::formatted).collect(joining(","));
        byte[] message = compressed(SETUP, "{\"labels\":{" + labels + "}}");
        for (Wire wire : callers.connect(overfilling(count * 60))) {
            new GrpcWire(wire).openPushes().send(message);
        }
    }

    private static void manySetUps(Callers callers) {
        byte[] one = message(SETUP, "{\"abilityTable\":{}}");
        ByteArrayOutputStream many = new ByteArrayOutputStream();
        IntStream.range(0, 1000).forEach(_ -> many.writeBytes(one));
        GrpcWire client = new GrpcWire(callers.connect()).openPushes();
        for (int i = callers.between(900, 1000); i > 0; i--) {
            client.send(many.toByteArray());
        }
    }

    /** The node queues a push for each name that the client knows and the node does not. */
    private static void removedNames(Callers callers) throws IOException {
        int count = callers.between(5000, 9000);
        String names =
                IntStream.range(0, count)
                        .mapToObj(i -> "\"public@@g@@" + "s".repeat(1000) + i + "\"")
                        .collect(joining(","));
        byte[] watch =
                compressed(
                        "NamingFuzzyWatchRequest",
                        "{\"watchType\":\"WATCH\",\"groupKeyPattern\":\"public>>g>>*\","
                                + "\"receivedGroupKeys\":["
                                + names
                                + "]}");
        // Each client connects when it has its turn, because the node closes a silent connection.
        for (int i = overfilling(count * 1000); i > 0; i--) {
            new GrpcWire(callers.connect()).openWindows().setUp().request(watch).response();
        }
    }

    /** The response repeats the names of all configurations, because their md5 is outdated. */
    private static void unread(Callers callers) throws IOException {
        int count = callers.between(8000, 9000);
        String listened =
                "{\"group\":\"g\",\"md5\":\"old\",\"dataId\":\"" + "d".repeat(600) + "\"}";
        String json =
                "{\"configListenContexts\":[" + (listened + ",").repeat(count) + listened + "]}";
        byte[] listen = compressed("ConfigBatchListenRequest", json);
        byte[] query = message("ConfigQueryRequest", "{\"dataId\":\"large\",\"group\":\"g\"}");
        for (Wire wire : callers.connect(overfilling(count * 640))) {
            new GrpcWire(wire).setUp().request(listen).request(query);
        }
    }
}
