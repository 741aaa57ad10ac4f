package dev.pharos.server.api.json.naming;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.health.HealthCheckState;
import dev.pharos.core.naming.settings.NamingSetting;
import dev.pharos.core.naming.settings.NamingSettings;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads and writes the naming settings, which Nacos calls switches. The format follows Nacos 2.5.1.
 */
public final class NamingSettingsJson {
    private static final Map<String, NamingSetting> PUSH_VERSIONS =
            Map.of(
                    "java", NamingSetting.JAVA_VERSION,
                    "go", NamingSetting.GO_VERSION,
                    "python", NamingSetting.PYTHON_VERSION,
                    "c", NamingSetting.C_VERSION,
                    "csharp", NamingSetting.CSHARP_VERSION);

    private static final String NONE = "null";
    private static final String UP = "UP";
    private static final List<String> CLOSED =
            List.of("DOWN", "STARTING", "PAUSED", "READ_ONLY", "WRITE_ONLY");

    /** A new value for a setting. */
    public record Setting(NamingSetting setting, String value) {}

    private NamingSettingsJson() {}

    /**
     * Parses a request to change a naming setting. Returns an empty result instead of failing if
     * {@code entry} names no known setting.
     */
    public static Optional<Setting> setting(String entry, String value) {
        try {
            return switch (entry) {
                case "batch" -> {
                    Json.parse(value);
                    yield Optional.empty();
                }
                case "pushVersion" -> Optional.of(pushVersion(value));
                case "limitedUrlMap" -> limits(value);
                default ->
                        NamingSetting.find(entry)
                                .filter(setting -> !PUSH_VERSIONS.containsValue(setting))
                                .map(setting -> new Setting(setting, plain(setting, value)));
            };
        } catch (InvalidJsonException broken) {
            throw FaultException.invalid(entry, value, new Phrase("a JSON object"));
        }
    }

    /**
     * Parses the setting {@code limitedUrlMap}, which makes chosen paths answer with a fixed HTTP
     * status. The word {@code null} clears the setting. A blank value changes nothing, as in Nacos.
     */
    private static Optional<Setting> limits(String value) {
        String limits = value.equals(NONE) ? "" : value;
        return Optional.of(new Setting(NamingSetting.LIMITED_PATHS, limits))
                .filter(_ -> !value.isBlank());
    }

    private static Setting pushVersion(String value) {
        int colon = value.indexOf(':');
        NamingSetting setting = PUSH_VERSIONS.get(value.substring(0, Math.max(0, colon)).strip());
        String version = value.substring(colon + 1);
        if (setting == null || setting.parse(version).isEmpty()) {
            throw FaultException.invalid(
                    "pushVersion",
                    value,
                    new Phrase(
                            "LANGUAGE:VERSION, such as java:1.0.0, where LANGUAGE is java, go,"
                                    + " python, c or csharp"));
        }
        return new Setting(setting, version);
    }

    private static String plain(NamingSetting setting, String value) {
        return switch (setting) {
            case HTTP_CHECK_INTERVALS, TCP_CHECK_INTERVALS, MYSQL_CHECK_INTERVALS -> {
                HealthCheckState.IntervalBounds defaults =
                        NamingSettings.INITIAL.checkIntervals(setting);
                JsonObject json = Json.parse(value);
                yield json.integer("min", defaults.minMillis())
                        + ","
                        + json.integer("max", defaults.maxMillis())
                        + ","
                        + json.decimal("factor", defaults.smoothing());
            }
            default -> value;
        };
    }

    /**
     * Returns the status of the naming API. It is {@code UP}, unless an operator has overridden it.
     */
    public static String status(NamingSettings settings) {
        String status = settings.text(NamingSetting.STATUS);
        return CLOSED.contains(status) ? status : UP;
    }

    /**
     * Returns a function that writes all settings, in the same order as Nacos. The API v3 has other
     * names for some fields.
     */
    public static Consumer<JsonWriter> fields(NamingSettings settings, boolean isV3) {
        return json -> new Document(json, settings, isV3).write();
    }

    private record Document(JsonWriter json, NamingSettings settings, boolean isV3) {
        void write() {
            masters();
            json.object("adWeightMap", _ -> {});
            plain("defaultPushCacheMillis", NamingSetting.PUSH_CACHE);
            plain("clientBeatInterval", NamingSetting.HEARTBEAT_INTERVAL);
            plain("defaultCacheMillis", NamingSetting.CACHE);
            plain("distroThreshold", NamingSetting.DISTRO_THRESHOLD);
            plain("healthCheckEnabled", NamingSetting.HEALTH_CHECKS);
            plain("autoChangeHealthCheckEnabled", NamingSetting.CHANGING_PROBES);
            plain("distroEnabled", NamingSetting.DISTRO);
            plain("enableStandalone", NamingSetting.STANDALONE);
            plain("pushEnabled", NamingSetting.PUSH);
            plain("checkTimes", NamingSetting.HEALTH_CHECK_THRESHOLD);
            intervals("httpHealthParams", NamingSetting.HTTP_CHECK_INTERVALS);
            intervals("tcpHealthParams", NamingSetting.TCP_CHECK_INTERVALS);
            intervals("mysqlHealthParams", NamingSetting.MYSQL_CHECK_INTERVALS);
            json.texts("incrementalList", List.of());
            plain("serverStatusSynchronizationPeriodMillis", NamingSetting.SERVER_STATUS_PERIOD);
            plain("serviceStatusSynchronizationPeriodMillis", NamingSetting.SERVICE_STATUS_PERIOD);
            plain("disableAddIP", NamingSetting.NO_NEW_INSTANCES);
            plain("sendBeatOnly", NamingSetting.ONLY_HEARTBEATS);
            plain("lightBeatEnabled", NamingSetting.LIGHT_HEARTBEATS);
            json.object(
                    "limitedUrlMap",
                    pathStatuses -> settings.pathStatuses().forEach(pathStatuses::number));
            plain("distroServerExpiredMillis", NamingSetting.SERVER_EXPIRED);
            pushVersion("Go", NamingSetting.GO_VERSION);
            pushVersion("Java", NamingSetting.JAVA_VERSION);
            pushVersion("Python", NamingSetting.PYTHON_VERSION);
            pushVersion("C", NamingSetting.C_VERSION);
            pushVersion(isV3 ? "Csharp" : "CSharp", NamingSetting.CSHARP_VERSION);
            json.flag("enableAuthentication", false);
            text("overriddenServerStatus", NamingSetting.STATUS);
            plain("defaultInstanceEphemeral", NamingSetting.EPHEMERAL);
            json.texts("healthCheckWhiteList", List.of());
            json.text("name", "00-00---000-NACOS_SWITCH_DOMAIN-000---00-00");
            json.nullMember("checksum");
        }

        private void pushVersion(String language, NamingSetting setting) {
            text(isV3 ? "pushVersionOf" + language : "push" + language + "Version", setting);
        }

        private void masters() {
            String names = settings.text(NamingSetting.MASTERS);
            if (names.equals(NONE)) {
                json.nullMember("masters");
            } else {
                json.texts("masters", List.of(names.split(",", -1)));
            }
        }

        /** Writes a numeric or boolean setting, whose stored text is already valid JSON. */
        private void plain(String member, NamingSetting setting) {
            json.raw(member, settings.text(setting).getBytes(StandardCharsets.UTF_8));
        }

        private void text(String member, NamingSetting setting) {
            String text = settings.text(setting);
            json.textOrNull(member, text.equals(NONE) ? null : text);
        }

        private void intervals(String member, NamingSetting setting) {
            HealthCheckState.IntervalBounds bounds = settings.checkIntervals(setting);
            json.object(
                    member,
                    interval ->
                            interval.number("max", bounds.maxMillis())
                                    .number("min", bounds.minMillis())
                                    .number("factor", bounds.smoothing()));
        }
    }
}
