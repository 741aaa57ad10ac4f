package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests pushes of a long list, which is encoded while the service goes on to change. */
final class ListEncoderTest {
    private static final String SERVICE = "{'serviceName':'long','groupName':'g'";
    private static final int INSTANCES = 300;
    private static final int CHANGES = 60;

    private final RpcNode node = new RpcNode();
    private final RpcProbe publisher = node.client();
    private final RpcProbe subscriber = node.client();

    /** A list as the subscriber gets it; each change gives all instances another weight. */
    private record Received(long stamp, double weight) {
        static Received of(JsonObject message) {
            JsonObject info = message.object("serviceInfo").orElseThrow();
            List<JsonObject> hosts = info.objects("hosts");
            assertThat(hosts).hasSize(INSTANCES);
            return new Received(
                    info.number("lastRefTime", 0), hosts.getFirst().decimal("weight", 0));
        }
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void newerListsHaveHigherStampsAndTheLastOneArrives() {
        register(1);
        RpcNode.ask(subscriber, "SubscribeServiceRequest", SERVICE + ",'subscribe':true}");
        List<Received> all = new ArrayList<>();
        for (int change = 2; change <= CHANGES; change++) {
            register(change);
            if (change % 5 == 0) {
                all.add(Received.of(RpcNode.ask(subscriber, "ServiceQueryRequest", SERVICE + "}")));
            }
        }
        List<Received> pushed = new ArrayList<>();
        await().until(
                        () -> {
                            Payload push = subscriber.next();
                            subscriber.acknowledge(push);
                            pushed.add(Received.of(RpcNode.body(push)));
                            return pushed.getLast().weight() == CHANGES;
                        });
        assertThat(pushed).isSortedAccordingTo(Comparator.comparingLong(Received::stamp));
        all.addAll(pushed);
        all.sort(Comparator.comparingLong(Received::stamp));
        assertThat(all).isSortedAccordingTo(Comparator.comparingDouble(Received::weight));
    }

    private void register(int weight) {
        String instances =
                IntStream.range(0, INSTANCES)
                        .mapToObj(
                                i ->
                                        "{'ip':'10.0.0.1','port':%d,'weight':%d}"
                                                .formatted(i + 1, weight))
                        .collect(Collectors.joining(",", "[", "]"));
        JsonObject answer =
                RpcNode.ask(
                        publisher,
                        "BatchInstanceRequest",
                        SERVICE + ",'type':'batchRegisterInstance','instances':" + instances + "}");
        assertThat(answer.flag("success", false)).isTrue();
    }
}
