package dev.pharos.server.settings;

import java.util.Optional;

/** The store of configurations that the settings choose. */
public sealed interface StoreChoice {
    /** Returns the database to use; absent: configurations are in the data folder. */
    default Optional<DatabaseSettings> database() {
        return switch (this) {
            case Chosen chosen -> Optional.of(chosen.settings());
            case Implied implied -> Optional.of(implied.settings());
            case DataFolder _, Unusable _ -> Optional.empty();
        };
    }

    /**
     * They name no database.
     *
     * @param isAsked whether they ask for the data folder
     */
    record DataFolder(boolean isAsked) implements StoreChoice {}

    /** They choose a database. */
    record Chosen(DatabaseSettings settings) implements StoreChoice {}

    /**
     * Only variables of Nacos' container image name a database. Earlier releases ignored them, so a
     * node may have its configurations in the data folder.
     *
     * @param variable the one with the host
     */
    record Implied(DatabaseSettings settings, String variable) implements StoreChoice {}

    /** They name a store that a node cannot use. */
    record Unusable(String setting, String value, String expected) implements StoreChoice {
        public String message() {
            return setting + ": " + value + " (expected: " + expected + ")";
        }
    }
}
