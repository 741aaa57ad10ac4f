package dev.pharos.server.api.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.client.ClientConnection;
import dev.pharos.server.spi.client.ClientDirectory.NodeLoad;
import dev.pharos.server.spi.client.ClientDirectory.Relocation;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ConnectedClientsTest {
    private static final double TOLERANCE = 0.1;

    private static List<Relocation> plan(int... clients) {
        List<NodeLoad> loads =
                IntStream.range(0, clients.length)
                        .mapToObj(i -> new NodeLoad(node(i), clients[i], clients[i], 0, 0))
                        .toList();
        return ConnectedClients.plan(loads, TOLERANCE);
    }

    private static NodeAddress node(int number) {
        return new NodeAddress("10.0.0." + number, 8848);
    }

    @Test
    void sendsClientsToNodesWithFewer() {
        assertThat(plan(10, 0, 0))
                .containsExactly(
                        new Relocation(node(0), node(1), 3), new Relocation(node(0), node(2), 3));
        assertThat(plan(1, 200, 300))
                .containsExactly(
                        new Relocation(node(1), node(0), 33),
                        new Relocation(node(2), node(0), 133));
    }

    @Test
    void leavesClientsWhereTheLoadIsEven() {
        assertThat(plan(7)).isEmpty();
        assertThat(plan(0, 0, 0)).isEmpty();
        assertThat(plan(4, 3, 3)).isEmpty();
        assertThat(plan(100, 105, 95)).isEmpty();
    }

    @Test
    void sendsEachClientToOneNode() {
        Map<String, NodeAddress> sent = new TreeMap<>();
        List<ClientConnection> clients =
                List.of(client("3", sent), client("1", sent), client("2", sent));

        int count =
                ConnectedClients.connections(() -> node(0), () -> clients, List::of)
                        .relocate(
                                List.of(
                                        new Relocation(node(0), node(1), 1),
                                        new Relocation(node(0), node(2), 1)));

        assertThat(count).isEqualTo(2);
        assertThat(sent).containsExactly(Map.entry("1", node(1)), Map.entry("2", node(2)));
    }

    private static ClientConnection client(String id, Map<String, NodeAddress> sent) {
        return new ClientConnection() {
            @Override
            public String id() {
                return id;
            }

            @Override
            public InetSocketAddress remote() {
                return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
            }

            @Override
            public Setup setup() {
                return Setup.NONE;
            }

            @Override
            public void reset(Optional<NodeAddress> target) {
                assertThat(sent.put(id, target.orElseThrow())).isNull();
            }
        };
    }
}
