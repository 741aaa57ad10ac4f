package dev.pharos.server.settings;

import java.util.ArrayList;
import java.util.List;

/**
 * A group of settings that has its own heading in the documentation.
 *
 * <p>The methods {@link #free}, {@link #equal} and {@link #guard} declare a setting with the {@link
 * Agreement} of that name. Settings are declared only while {@link SettingKeys} is initialized, so
 * this class needs no locks.
 */
public record SettingGroup(String title, List<Declaration> declarations) {
    /**
     * A setting in a group.
     *
     * @param description the text for the documentation. For a memory limit, {@code %s} stands for
     *     its fraction of the heap, such as "a quarter".
     * @param otherNames the former names of the setting, and other names that Nacos accepts
     */
    public record Declaration(
            SettingKey<?> key, Agreement agreement, String description, List<String> otherNames) {}

    SettingGroup(String title) {
        this(title, new ArrayList<>());
    }

    <T> SettingKey<T> free(SettingKey<T> key, String description, String... otherNames) {
        return add(Agreement.FREE, key, description, otherNames);
    }

    <T> SettingKey<T> equal(SettingKey<T> key, String description, String... otherNames) {
        return add(Agreement.EQUAL, key, description, otherNames);
    }

    <T> SettingKey<T> guard(SettingKey<T> key, String description, String... otherNames) {
        return add(Agreement.GUARD, key, description, otherNames);
    }

    <T> SettingKey<T> add(
            Agreement agreement, SettingKey<T> key, String description, String... otherNames) {
        declarations.add(new Declaration(key, agreement, description, List.of(otherNames)));
        return key;
    }
}
