package dev.pharos.core.naming.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.naming.health.HealthCheckState;
import org.junit.jupiter.api.Test;

final class EffectiveNamingSettingsTest {
    private final EffectiveNamingSettings settings = new EffectiveNamingSettings();

    @Test
    void normalizesValidValuesAndRefusesOthers() {
        assertThat(NamingSetting.PUSH.parse(" TRUE ")).contains("true");
        assertThat(NamingSetting.PUSH.parse("yes"))
                .as("every other value means no")
                .contains("false");
        assertThat(NamingSetting.PUSH_CACHE.parse("010000")).contains("10000");
        assertThat(NamingSetting.PUSH_CACHE.parse("9999")).isEmpty();
        assertThat(NamingSetting.HEARTBEAT_INTERVAL.parse("soon")).isEmpty();
        assertThat(NamingSetting.DISTRO_THRESHOLD.parse("0.6")).contains("0.6");
        assertThat(NamingSetting.DISTRO_THRESHOLD.parse("0")).isEmpty();
        assertThat(NamingSetting.DISTRO_THRESHOLD.parse("NaN")).isEmpty();
        assertThat(NamingSetting.JAVA_VERSION.parse("1.x")).isEmpty();
        assertThat(NamingSetting.LIMITED_PATHS.parse("/a:400, /b:503")).contains("/a:400,/b:503");
        assertThat(NamingSetting.LIMITED_PATHS.parse("/a")).isEmpty();
        assertThat(NamingSetting.TCP_CHECK_INTERVALS.parse("2000,9000,0.5"))
                .contains("2000,9000,0.5");
        assertThat(NamingSetting.TCP_CHECK_INTERVALS.parse("2000,9000")).isEmpty();
    }

    /** Stored values must be readable, and so must defaults. */
    @Test
    void parsesItsOwnFormat() {
        for (NamingSetting setting : NamingSetting.values()) {
            assertThat(setting.parse(setting.initial()))
                    .as("%s", setting)
                    .contains(setting.initial());
            assertThat(NamingSetting.find(setting.wireName())).contains(setting);
        }
    }

    @Test
    void startsWithTheStandardHealthChecks() {
        assertThat(settings.current().healthChecks()).isEqualTo(HealthCheckState.Settings.STANDARD);
        settings.set(NamingSetting.HEALTH_CHECK_THRESHOLD, "5");
        settings.set(NamingSetting.TCP_CHECK_INTERVALS, "2000,9000,0.5");
        assertThat(settings.current().healthChecks().threshold()).isEqualTo(5);
        assertThat(settings.current().healthChecks().tcp())
                .isEqualTo(new HealthCheckState.IntervalBounds(2000, 9000, 0.5));
    }

    @Test
    void dropsALocalValueWhenTheSettingChangesForAllNodes() {
        settings.setLocally(NamingSetting.STATUS, "DOWN");
        settings.set(NamingSetting.PUSH, "false");
        assertThat(settings.current().text(NamingSetting.STATUS)).isEqualTo("DOWN");
        assertThat(settings.durable().text(NamingSetting.STATUS)).isEqualTo("null");

        settings.set(NamingSetting.STATUS, "null");
        assertThat(settings.current()).isEqualTo(settings.durable());
        assertThat(settings.current().isOn(NamingSetting.PUSH)).isFalse();
    }

    @Test
    void keepsLocalValuesThatASnapshotDoesNotChange() {
        settings.setLocally(NamingSetting.STATUS, "DOWN");
        settings.setLocally(NamingSetting.HEARTBEAT_INTERVAL, "1000");
        EffectiveNamingSettings others = new EffectiveNamingSettings();
        others.set(NamingSetting.HEARTBEAT_INTERVAL, "7000");

        settings.restore(others.durable());
        assertThat(settings.durable()).isEqualTo(others.durable());
        assertThat(settings.current().number(NamingSetting.HEARTBEAT_INTERVAL)).isEqualTo(7000);
        assertThat(settings.current().text(NamingSetting.STATUS)).isEqualTo("DOWN");
    }

    @Test
    void usesTheDefaultForValuesOfNewerVersions() {
        settings.set(NamingSetting.HEARTBEAT_INTERVAL, "5s");
        assertThat(settings.current().number(NamingSetting.HEARTBEAT_INTERVAL)).isEqualTo(5000);
    }

    @Test
    void keepsTheOrderOfPathStatuses() {
        assertThat(settings.current().pathStatuses()).isEmpty();
        settings.set(NamingSetting.LIMITED_PATHS, "/b:400,/a:503");
        assertThat(settings.current().pathStatuses().toString()).isEqualTo("{/b=400, /a=503}");
        settings.set(
                NamingSetting.LIMITED_PATHS, NamingSetting.LIMITED_PATHS.parse(" ").orElseThrow());
        assertThat(settings.current().pathStatuses()).isEmpty();
    }
}
