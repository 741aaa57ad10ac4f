package dev.pharos.server.bootstrap;

import dev.pharos.server.bootstrap.node.HttpApis;
import dev.pharos.server.bootstrap.ports.TlsPorts;
import dev.pharos.server.cluster.agreement.SharedSetting;
import dev.pharos.server.settings.Agreement;
import dev.pharos.server.settings.SettingKey;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.util.List;

/**
 * Selects the settings that should be equal on all members of a cluster. The members exchange and
 * compare these settings.
 */
final class SharedSettings {
    private SharedSettings() {}

    static List<SharedSetting> of(Settings settings) {
        // Normalize the HTTP TLS setting and the actuator setting. Two members may have different
        // values that mean the same, and that must not be reported as a difference.
        Settings effective =
                settings.with(
                                SettingKeys.HTTP_TLS,
                                String.valueOf(new TlsPorts(settings).isHttpOn()))
                        .with(
                                SettingKeys.ACTUATOR,
                                HttpApis.exposesMetrics(settings) ? "health,prometheus" : "health");
        return SettingKeys.declarations().stream()
                .filter(one -> List.of(Agreement.EQUAL, Agreement.GUARD).contains(one.agreement()))
                .map(one -> of(one.key(), one.agreement() == Agreement.GUARD, effective))
                .toList();
    }

    private static <T> SharedSetting of(
            SettingKey<T> key, boolean guardsAccess, Settings settings) {
        String value = key.shown(settings.of(key));

        if (key.isSecret()) {
            return new SharedSetting(key.name(), value, SharedSetting.Secrecy.SECRET, guardsAccess);
        }
        // The value of a String setting is shown only to cluster members, because it may name
        // internal servers, networks or groups.
        return new SharedSetting(
                key.name(),
                value.replaceAll("\\s*,\\s*", ","),
                key.standard() instanceof String
                        ? SharedSetting.Secrecy.MEMBERS
                        : SharedSetting.Secrecy.PUBLIC,
                guardsAccess);
    }
}
