package dev.pharos.server.settings;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** The validated values of all settings. */
public final class Settings {
    private static final Settings STANDARD = new Settings(Map.of());

    private final Map<SettingKey<?>, Object> values;

    private Settings(Map<SettingKey<?>, Object> values) {
        this.values = values;
    }

    /** Returns the default values. */
    public static Settings standard() {
        return STANDARD;
    }

    @SuppressWarnings("unchecked") // Only with() adds values, and it checks their type.
    public <T> T of(SettingKey<T> key) {
        return (T) values.getOrDefault(key, key.standard());
    }

    /** Returns whether the setting was set explicitly, even if it was set to its default value. */
    public boolean isGiven(SettingKey<?> key) {
        return values.containsKey(key);
    }

    /**
     * Returns a memory limit in bytes. If the setting is 0, returns its default fraction of the
     * heap, such as a quarter.
     *
     * @param heapMax the maximum heap size in bytes
     */
    public long memory(SettingKey<Long> key, long heapMax) {
        long value = of(key);
        return value == 0 ? heapMax / key.heapDivisor() : value;
    }

    /** Returns a copy in which one setting has another value. */
    public <T> Settings with(SettingKey<T> key, T value) {
        Map<SettingKey<?>, Object> changed = new HashMap<>(values);
        changed.put(key, Objects.requireNonNull(value));
        return new Settings(changed);
    }

    /**
     * Parses a value, and returns a copy with that value. Throws {@code IllegalArgumentException}
     * if the value is invalid.
     */
    <T> Settings withText(SettingKey<T> key, String text) {
        return with(key, key.parse(text));
    }
}
