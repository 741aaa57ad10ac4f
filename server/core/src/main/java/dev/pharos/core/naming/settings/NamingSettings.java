package dev.pharos.core.naming.settings;

import dev.pharos.core.naming.health.HealthCheckState;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The immutable values of all naming settings.
 *
 * @param set the settings that were changed. All other settings have their default values.
 */
public record NamingSettings(NavigableMap<NamingSetting, String> set) {
    public static final NamingSettings INITIAL = new NamingSettings(new TreeMap<>());

    public NamingSettings {
        set = Collections.unmodifiableNavigableMap(new TreeMap<>(set));
    }

    NamingSettings with(NamingSetting setting, String value) {
        NavigableMap<NamingSetting, String> now = new TreeMap<>(set);
        now.put(setting, value);
        return new NamingSettings(now);
    }

    /** Returns a copy in which the given settings have their default values. */
    NamingSettings without(Collection<NamingSetting> settings) {
        NavigableMap<NamingSetting, String> now = new TreeMap<>(set);
        now.keySet().removeAll(settings);
        return new NamingSettings(now);
    }

    /** Returns a copy in which the changed settings of {@code others} take precedence. */
    NamingSettings overriddenBy(NamingSettings others) {
        NavigableMap<NamingSetting, String> both = new TreeMap<>(set);
        both.putAll(others.set);
        return new NamingSettings(both);
    }

    /**
     * Returns the value of a setting. Returns the default if this release cannot parse the stored
     * value, which another release may have written.
     */
    public String text(NamingSetting setting) {
        String value = set.get(setting);
        return value == null ? setting.initial() : setting.parse(value).orElse(setting.initial());
    }

    public boolean isOn(NamingSetting setting) {
        return text(setting).equals("true");
    }

    public long number(NamingSetting setting) {
        return Long.parseLong(text(setting));
    }

    public HealthCheckState.IntervalBounds checkIntervals(NamingSetting setting) {
        return NamingSettingType.checkIntervals(text(setting)).orElseThrow();
    }

    /**
     * Returns the path prefixes that an operator has blocked, each with an HTTP status. A request
     * to such a path is not processed, and is answered with that status.
     */
    public Map<String, Integer> pathStatuses() {
        Map<String, Integer> limits = new LinkedHashMap<>();
        for (String limit : text(NamingSetting.LIMITED_PATHS).split(",", -1)) {
            int colon = limit.indexOf(':');
            if (colon > 0) { // splitting a blank value gives one empty entry
                limits.put(limit.substring(0, colon), Integer.parseInt(limit.substring(colon + 1)));
            }
        }
        return limits;
    }

    public HealthCheckState.Settings healthChecks() {
        return new HealthCheckState.Settings(
                isOn(NamingSetting.HEALTH_CHECKS),
                Math.clamp(number(NamingSetting.HEALTH_CHECK_THRESHOLD), 0, Integer.MAX_VALUE),
                checkIntervals(NamingSetting.TCP_CHECK_INTERVALS),
                checkIntervals(NamingSetting.HTTP_CHECK_INTERVALS),
                checkIntervals(NamingSetting.MYSQL_CHECK_INTERVALS));
    }
}
