package dev.pharos.server.settings;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.DatabaseUrls;
import java.util.Locale;

/**
 * A setting as it appears in a source, together with its effect.
 *
 * @param key the declared name of the setting, or empty if the setting is unknown
 * @param value the effective value, or empty if the setting is ignored. Secrets are masked.
 * @param ignored the reason why the setting is ignored, or empty if it takes effect
 */
public record GivenSetting(
        SettingSource source, SettingSource.Entry entry, String key, String value, Phrase ignored) {
    private static final Phrase NO_EFFECT = new Phrase("has no effect");

    /** Creates a setting that is marked as ignored. */
    GivenSetting(SettingSource source, SettingSource.Entry entry) {
        this(source, entry, "", "", NO_EFFECT);
    }

    <T> GivenSetting effectiveAs(SettingKey<T> declared, Settings settings) {
        String shown = declared.masked(declared.shown(settings.of(declared)));
        return new GivenSetting(source, entry, declared.name(), shown, Phrase.EMPTY);
    }

    /** Database settings have no {@link SettingKey}, so they keep the name that was written. */
    GivenSetting effectiveForDatabase() {
        boolean isPassword = name().toLowerCase(Locale.ROOT).contains("password");
        String shown = isPassword ? "******" : DatabaseUrls.masked(entry.value());
        return new GivenSetting(source, entry, name(), shown, Phrase.EMPTY);
    }

    GivenSetting ignoredAs(String declared, Phrase reason) {
        return new GivenSetting(source, entry, declared, "", reason);
    }

    GivenSetting overriddenBy(GivenSetting other, String declared) {
        return ignoredAs(
                declared,
                new Phrase("{name} overrides it, {place}")
                        .with("name", other.name())
                        .with("place", other.place()));
    }

    SettingException invalid(String shown, Phrase expected) {
        return new SettingException(
                new Phrase("{name}: {value} (expected: {expected}; set {place})")
                        .with("name", name())
                        .with("value", shown)
                        .with("expected", expected)
                        .with("place", place()));
    }

    /** Returns the name as it is written in the source. */
    public String name() {
        return entry.name();
    }

    public boolean isEffective() {
        return ignored.isEmpty();
    }

    /** Returns the source and the line of the setting, for use in messages. */
    public Phrase place() {
        return entry.line() == 0
                ? source.name()
                : new Phrase("{source} line {line}")
                        .with("source", source.name())
                        .with("line", entry.line());
    }
}
