package dev.pharos.server.settings;

import dev.pharos.core.model.Phrase;
import java.util.Optional;

/** Says where the settings ask the node to store its configurations. */
public sealed interface StoreChoice {
    /**
     * Returns the database to use. The result is empty if the settings select no usable database.
     */
    default Optional<DatabaseSettings> database() {
        return switch (this) {
            case Chosen chosen -> Optional.of(chosen.settings());
            case Implied implied -> Optional.of(implied.settings());
            case DataFolder _, Unusable _ -> Optional.empty();
        };
    }

    /**
     * The settings select no database, so the node uses its data folder.
     *
     * @param isAsked whether the settings explicitly ask for the data folder
     */
    record DataFolder(boolean isAsked) implements StoreChoice {}

    /** The settings explicitly select a database. */
    record Chosen(DatabaseSettings settings) implements StoreChoice {}

    /**
     * A database is configured, but only through the environment variables of Nacos' container
     * image. Older Pharos releases ignored these variables. So after an upgrade, the configurations
     * may still be in the data folder and not in this database.
     *
     * @param variable the name of the variable that contains the database host
     */
    record Implied(DatabaseSettings settings, String variable) implements StoreChoice {}

    /**
     * The settings select a database that Pharos cannot use, because its type is unsupported or a
     * required setting is missing.
     */
    record Unusable(String setting, Phrase value, Phrase expected) implements StoreChoice {
        public Phrase message() {
            return SettingException.describe(setting, value, expected);
        }
    }
}
