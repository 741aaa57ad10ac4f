package dev.pharos.testkit.simulation;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.fixtures.VirtualTime;
import dev.pharos.server.service.naming.HeartbeatRequest;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Simulates HTTP providers that become silent just after they have registered. */
final class NewProvidersSim {
    private static final List<NodeId> IDS = List.of(new NodeId("a"), new NodeId("b"));
    private static final Caller SDK = SimClient.CALLER;
    private static final Caller SCRIPT = new Caller("127.0.0.1", "curl/8", "", "");
    private static final ServiceName SHOP =
            new ServiceName(Namespace.PUBLIC, ServiceName.DEFAULT_GROUP, "shop");

    /** There are so many addresses that each node owns some of them. */
    private static final List<Instance> PROVIDERS =
            IntStream.range(1, 9).mapToObj(i -> Instance.at(SHOP, "192.0.2." + i, 80)).toList();

    private final VirtualTime time = new VirtualTime(1);
    private final List<SimNode> nodes = SimNode.cluster(time, IDS);

    @BeforeEach
    void formCluster() {
        time.pass(ofSeconds(60));
    }

    @Test
    void keepsProvidersThatAnSdkHasRegistered() {
        PROVIDERS.forEach(provider -> service().register(SDK, SHOP, provider));
        assertAllStayCallable();
    }

    @Test
    void keepsProvidersThatAHeartbeatHasRegistered() {
        for (Instance provider : PROVIDERS) {
            var heartbeat = new HeartbeatRequest(provider.address(), Optional.of(provider));
            var _ = service().heartbeat(SDK, SHOP, heartbeat);
        }
        assertAllStayCallable();
    }

    @Test
    void dropsAddressesThatAScriptHasRegisteredOnce() {
        PROVIDERS.forEach(provider -> service().register(SCRIPT, SHOP, provider));
        time.pass(ofSeconds(17));
        assertUnhealthy(PROVIDERS.size());
    }

    @Test
    void keepsTheOnlyProviderOfAServiceAsUnconfirmed() {
        var _ = service().register(SDK, SHOP, PROVIDERS.getFirst());
        time.pass(ofSeconds(20));

        assertThat(nodes).allMatch(node -> node.unconfirmed().list().size() == 1);
    }

    @Test
    void leavesAnInstanceUnhealthyIfItWasRegisteredAsUnhealthy() {
        PROVIDERS.forEach(provider -> service().register(SDK, SHOP, provider.withHealthy(false)));
        time.pass(ofSeconds(2));
        assertUnhealthy(PROVIDERS.size());
    }

    private InstanceService service() {
        return nodes.getFirst().service();
    }

    private void assertAllStayCallable() {
        for (int second = 0; second < 70; second++) {
            time.pass(ofSeconds(1));
            for (SimNode node : nodes) {
                assertThat(PROVIDERS).allMatch(one -> node.isCallable(SHOP, one.address()));
            }
        }
    }

    private void assertUnhealthy(int count) {
        for (SimNode node : nodes) {
            assertThat(node.instances(SHOP)).hasSize(count).noneMatch(Instance::healthy);
        }
    }
}
