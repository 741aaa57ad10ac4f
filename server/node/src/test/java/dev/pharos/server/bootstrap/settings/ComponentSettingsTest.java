package dev.pharos.server.bootstrap.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.server.api.grpc.GrpcLimits;
import dev.pharos.server.api.http.HttpLimits;
import dev.pharos.server.cluster.replication.ReplicationSettings;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.service.lock.LockService;
import dev.pharos.server.service.retention.RetentionJob;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.state.StateSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ComponentSettingsTest {
    @Test
    void givesComponentsTheirOwnDefaults() {
        ComponentSettings standard = ComponentSettings.standard();
        assertThat(standard.grpc()).isEqualTo(GrpcLimits.STANDARD);
        assertThat(standard.http()).isEqualTo(HttpLimits.STANDARD);
        assertThat(standard.push()).isEqualTo(PushSettings.STANDARD);
        assertThat(standard.state()).isEqualTo(StateSettings.STANDARD);
        assertThat(standard.replication()).isEqualTo(ReplicationSettings.STANDARD);
        assertThat(standard.retention()).isEqualTo(RetentionJob.Retention.STANDARD);
        assertThat(standard.overrideRetention()).isEqualTo(InstanceOverride.Retention.STANDARD);
        assertThat(standard.leases()).isEqualTo(LockService.Leases.STANDARD);
    }

    @Test
    void prefersTheOverrideRetentionToTheExpiryOfNacos() {
        Settings nacos = Settings.standard().with(SettingKeys.METADATA_EXPIRY, Duration.ofHours(1));
        Settings both = nacos.with(SettingKeys.OVERRIDE_RETENTION, Duration.ofHours(2));
        assertThat(new ComponentSettings(nacos).overrideRetention().shortLivedMillis())
                .isEqualTo(3_600_000);
        assertThat(new ComponentSettings(both).overrideRetention().shortLivedMillis())
                .isEqualTo(7_200_000);
    }

    @Test
    void passesOnTheRetentionOfTheHistory() {
        Settings settings =
                Settings.standard()
                        .with(SettingKeys.HISTORY_RETENTION, Duration.ofDays(2))
                        .with(SettingKeys.HISTORY_VERSIONS, 3);
        assertThat(new ComponentSettings(settings).retention())
                .isEqualTo(new RetentionJob.Retention(Duration.ofDays(2), 3));
    }
}
