package dev.pharos.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.cluster.agreement.SharedSetting;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SharedSettingsTest {
    @Test
    void comparesOnlyWhetherTheMetricsAreServed() {
        assertThat(exposing("prometheus,health"))
                .isEqualTo(exposing("*"))
                .isNotEqualTo(exposing("health"));
    }

    private static List<SharedSetting> exposing(String endpoints) {
        return SharedSettings.of(Settings.standard().with(SettingKeys.ACTUATOR, endpoints));
    }
}
