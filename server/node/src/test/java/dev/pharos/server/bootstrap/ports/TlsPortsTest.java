package dev.pharos.server.bootstrap.ports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.finding.Findings;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TlsPortsTest {
    @Test
    void reportsEachPortThatAcceptsPlainTextWithItsSetting() throws SettingException {
        Settings all =
                Settings.standard()
                        .with(SettingKeys.STANDALONE, false)
                        .with(SettingKeys.HTTP_CERTIFICATE, "chain.pem")
                        .with(SettingKeys.GRPC_TLS, true)
                        .with(SettingKeys.PEER_TLS, true);
        String http =
                "HTTP: once all connections use TLS, set"
                        + " nacos.remote.server.rpc.tls.compatibility=false";
        String grpc = http.replace("HTTP", "gRPC");
        String peer = http.replace("HTTP", "between nodes").replace("server", "peer");

        assertThat(remedies(all)).containsExactlyInAnyOrder(http, grpc, peer);
        assertThat(remedies(all.with(SettingKeys.HTTP_CLIENT_CERTIFICATE, "need")))
                .containsExactlyInAnyOrder(grpc, peer);
        assertThat(remedies(all.with(SettingKeys.TLS_PLAIN, false))).containsExactly(peer);
        assertThat(remedies(Settings.standard())).isEmpty();
    }

    private static List<String> remedies(Settings settings) throws SettingException {
        Findings findings = new FindingRegistry();
        new TlsPorts(settings).reportPlainText(findings);
        return findings.now().stream().map(one -> one.place() + ": " + one.remedy()).toList();
    }
}
