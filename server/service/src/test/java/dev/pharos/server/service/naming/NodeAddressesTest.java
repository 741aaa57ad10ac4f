package dev.pharos.server.service.naming;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.fixtures.ScriptedView;
import dev.pharos.server.spi.cluster.ClusterView;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class NodeAddressesTest {
    private ClusterView view = ScriptedView.candidate();

    @Test
    void knowsTheAddressOfAFormerMember() {
        ManualRuntime runtime = new ManualRuntime();
        NodeAddresses addresses = new NodeAddresses(runtime, () -> view.now());
        addresses.start();
        view = ScriptedView.lost();
        runtime.pass(Duration.ofSeconds(5));
        view = ScriptedView.candidate();
        runtime.pass(Duration.ofSeconds(5));

        assertThat(addresses.nameOf(new NodeId("c"))).isEqualTo("127.0.0.1:8852");
        assertThat(addresses.nameOf(new NodeId("unseen"))).isEqualTo("unseen");
    }
}
