package dev.pharos.server.bootstrap.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.seed.SeedListReader;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.SeedNodes;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Cluster settings, and the addresses that a node derives from them. */
final class MembershipPlanTest {
    private static final Settings SET = Settings.standard();
    private static final NodeAddress SOURCE = new NodeAddress("10.0.0.5", 8848);

    @Test
    void readsTheListOfNodesFromAFileByDefault() throws Exception {
        MembershipPlan plan = plan(SET);

        assertThat(plan.lists().location())
                .isEqualTo(new SeedListReader.InFile(Path.of("conf", "cluster.conf")));
        assertThat(plan.secret()).isEmpty();
        assertThat(plan.portOffset()).isEqualTo(-1000);
    }

    @Test
    void secretIsConfiguredOrGenerated() throws Exception {
        assertThat(plan(SET.with(SettingKeys.PREVIOUS_SECRET, "none")).previousSecret())
                .contains("");
        assertThatThrownBy(() -> plan(SET.with(SettingKeys.PREVIOUS_SECRET, "generate")))
                .hasMessageContaining("pharos cluster token");

        MembershipPlan configured = plan(SET.with(SettingKeys.CLUSTER_SECRET, "s"));
        assertThat(configured.secret()).contains("s");
        assertThat(configured.makesSecret()).isFalse();

        MembershipPlan made = plan(SET.with(SettingKeys.CLUSTER_SECRET, "generate"));
        assertThat(made.secret()).isEmpty();
        assertThat(made.makesSecret()).isTrue();
    }

    @Test
    void readsTheListOfNodesFromASetting() throws Exception {
        MembershipPlan plan = plan(SET.with(SettingKeys.MEMBER_LIST, "10.0.0.1,10.0.0.2"));

        assertThat(plan.lists().location())
                .isEqualTo(
                        new SeedListReader.InKey(
                                Phrase.of("nacos.member.list"), "10.0.0.1,10.0.0.2"));
    }

    @Test
    void refusesAPeerPortThatCollides() {
        assertThatThrownBy(() -> plan(SET.with(SettingKeys.PEER_PORT_OFFSET, 1000)))
                .hasMessageContaining("pharos.peer.port-offset: 1000 makes the peer port")
                .hasMessageContaining("9848");
        assertThatThrownBy(() -> plan(SET.with(SettingKeys.PORT, 0)))
                .hasMessageContaining("server.port: 0");
    }

    @Test
    void usesAddressAndPeerPortOfItsOwnEntry() throws Exception {
        assertThat(binding("10.0.0.5:8848 10.0.0.6:8848").address()).isEqualTo(SOURCE);
        assertThat(binding("10.0.0.5:8848?raft_port=7000 10.0.0.6").bind())
                .isEqualTo(new InetSocketAddress(7000));
        assertThat(binding("10.0.0.7:8848").bind()).isEqualTo(new InetSocketAddress(7848));
        assertThat(binding("10.0.0.7:8848").isOpen()).isTrue();
    }

    @Test
    void listensOnLoopbackWhenListedByIt() throws Exception {
        PeerBinding binding = binding("localhost:8849 localhost:8848");

        assertThat(binding.address()).isEqualTo(new NodeAddress("127.0.0.1", 8848));
        assertThat(binding.bind()).hasToString("/127.0.0.1:7848");
        assertThat(binding.isOpen()).isFalse();
        assertThat(binding("[::1]:8848").bind()).hasToString("/[0:0:0:0:0:0:0:1]:7848");
    }

    private static PeerBinding binding(String list) throws Exception {
        return PeerBinding.of(plan(SET), SeedNodes.parse(list, "test", 8848));
    }

    private static MembershipPlan plan(Settings set) throws Exception {
        return MembershipPlan.of(set, SOURCE, 9848, Optional.empty());
    }
}
