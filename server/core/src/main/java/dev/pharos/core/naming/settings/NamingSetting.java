package dev.pharos.core.naming.settings;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.health.HealthCheckState;
import java.util.Arrays;
import java.util.Optional;

/**
 * A setting of the service registry that operators can change at run time. Some settings belong to
 * Nacos features that Pharos does not have, and are only stored and shown.
 *
 * <p>The settings are the entries of Nacos' {@code /v1/ns/operator/switches}.
 */
public enum NamingSetting {
    MASTERS("masters", "null", NamingSettingType.TEXT),
    PUSH_CACHE("pushCacheMillis", 10_000, 10_000),
    HEARTBEAT_INTERVAL("clientBeatInterval", 5_000, 0),
    CACHE("defaultCacheMillis", 3_000, 1_000),
    DISTRO_THRESHOLD("distroThreshold", "0.7", NamingSettingType.SHARE),
    HEALTH_CHECKS("check", true),
    CHANGING_PROBES("autoChangeHealthCheckEnabled", true),
    DISTRO("distro", true),
    STANDALONE("enableStandalone", true),
    PUSH("pushEnabled", true),
    HEALTH_CHECK_THRESHOLD("healthCheckTimes", 3, 0),
    HTTP_CHECK_INTERVALS("httpHealthParams", HealthCheckState.IntervalBounds.HTTP),
    TCP_CHECK_INTERVALS("tcpHealthParams", HealthCheckState.IntervalBounds.TCP),
    MYSQL_CHECK_INTERVALS("mysqlHealthParams", HealthCheckState.IntervalBounds.MYSQL),
    SERVER_STATUS_PERIOD("serverStatusSynchronizationPeriodMillis", 2_000, 1_000),
    SERVICE_STATUS_PERIOD("serviceStatusSynchronizationPeriodMillis", 5_000, 5_000),
    NO_NEW_INSTANCES("disableAddIP", false),
    ONLY_HEARTBEATS("sendBeatOnly", false),
    LIGHT_HEARTBEATS("lightBeatEnabled", true),
    LIMITED_PATHS("limitedUrlMap", "", NamingSettingType.PATH_STATUSES),
    SERVER_EXPIRED("distroServerExpiredMillis", 10_000, 0),
    GO_VERSION("pushGoVersion", "0.1.0", NamingSettingType.VERSION),
    JAVA_VERSION("pushJavaVersion", "0.1.0", NamingSettingType.VERSION),
    PYTHON_VERSION("pushPythonVersion", "0.4.3", NamingSettingType.VERSION),
    C_VERSION("pushCVersion", "1.0.12", NamingSettingType.VERSION),
    CSHARP_VERSION("pushCSharpVersion", "0.9.0", NamingSettingType.VERSION),
    STATUS("overriddenServerStatus", "null", NamingSettingType.TEXT),
    EPHEMERAL("defaultInstanceEphemeral", true);

    private final String wireName;
    private final String initial;
    private final NamingSettingType type;
    private final long min;

    NamingSetting(String wireName, String initial, NamingSettingType type, long min) {
        this.wireName = wireName;
        this.initial = initial;
        this.type = type;
        this.min = min;
    }

    NamingSetting(String wireName, String initial, NamingSettingType type) {
        this(wireName, initial, type, 0);
    }

    NamingSetting(String wireName, boolean initial) {
        this(wireName, Boolean.toString(initial), NamingSettingType.FLAG);
    }

    NamingSetting(String wireName, long initial, long min) {
        this(wireName, Long.toString(initial), NamingSettingType.WHOLE_NUMBER, min);
    }

    NamingSetting(String wireName, HealthCheckState.IntervalBounds initial) {
        this(wireName, NamingSettingType.text(initial), NamingSettingType.CHECK_INTERVALS);
    }

    /**
     * Returns the name of the setting in the API and in stored data. A name must never be reused
     * for another setting.
     */
    public String wireName() {
        return wireName;
    }

    /** Returns the default value. */
    public String initial() {
        return initial;
    }

    /** Returns the normalized form of a value, or empty if the value is invalid. */
    public Optional<String> parse(String value) {
        return type.parse(value, min);
    }

    /** Returns a description of the valid values, for error messages. */
    public Phrase expected() {
        return type.expected(min);
    }

    /**
     * Returns the log line for a change of this setting. If the setting has no effect in Pharos,
     * the line mentions that.
     */
    public Phrase line(String value) {
        boolean hasEffect =
                switch (this) {
                    case HEARTBEAT_INTERVAL,
                            HEALTH_CHECKS,
                            PUSH,
                            HEALTH_CHECK_THRESHOLD,
                            HTTP_CHECK_INTERVALS,
                            TCP_CHECK_INTERVALS,
                            MYSQL_CHECK_INTERVALS,
                            LIGHT_HEARTBEATS,
                            LIMITED_PATHS,
                            STATUS,
                            EPHEMERAL ->
                            true;
                    default -> false;
                };
        return (hasEffect
                        ? new Phrase("set-switch {setting}")
                        : new Phrase("set-switch {setting} (this setting has no effect in Pharos)"))
                .with("setting", wireName + "=" + value);
    }

    /** Finds a setting by its name in the API. */
    public static Optional<NamingSetting> find(String wireName) {
        return Arrays.stream(values()).filter(one -> one.wireName.equals(wireName)).findFirst();
    }
}
