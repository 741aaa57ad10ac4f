package dev.pharos.server.settings;

import dev.pharos.server.text.LookalikeCharacters;
import java.util.List;

/** Declaration of a setting. Compared by identity, because each is declared once. */
public final class SettingKey<T> {
    private final String name;
    private final SettingType<T> type;
    private final T standard;
    private final String description;
    private final List<String> otherNames;
    private final Agreement agreement;

    SettingKey(
            String name,
            SettingType<T> type,
            T standard,
            String description,
            List<String> otherNames,
            Agreement agreement) {
        this.name = name;
        this.type = type;
        this.standard = standard;
        this.description = description;
        this.otherNames = otherNames;
        this.agreement = agreement;
    }

    public String name() {
        return name;
    }

    /** Returns other accepted names: former names, and names that Nacos has too. */
    List<String> otherNames() {
        return otherNames;
    }

    /** Returns whether the members of a cluster must agree on the value. */
    public Agreement agreement() {
        return agreement;
    }

    /** Returns whether the value must never be shown or sent. */
    public boolean isSecret() {
        return type.isSecret();
    }

    /** Returns the default value. */
    public T standard() {
        return standard;
    }

    /** Returns the description for the documentation. */
    String description() {
        return description;
    }

    SettingType<T> type() {
        return type;
    }

    /** Returns the default in the form in which it is written. */
    public String formattedDefault() {
        return type.show(standard);
    }

    /** Returns a value in the form in which it is written. */
    public String shown(T value) {
        return type.show(value);
    }

    /** Returns a value as written, for messages; secrets are masked. */
    String masked(String written) {
        return type.isSecret() && !written.isEmpty()
                ? "******"
                : LookalikeCharacters.visible(written);
    }

    /** Parses a value. Fails: {@code IllegalArgumentException} when it is not accepted. */
    T parse(String text) {
        return type.parse(text);
    }

    @Override
    public String toString() {
        return name;
    }
}
