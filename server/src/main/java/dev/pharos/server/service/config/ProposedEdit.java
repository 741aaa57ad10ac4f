package dev.pharos.server.service.config;

import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.Optional;

/**
 * An edit that is allowed in a change request. {@link ChangePlanner} works out what it will change.
 */
public sealed interface ProposedEdit
        permits ConfigEdit.Patch, ConfigEdit.Remove, ConfigEdit.Keep, ProposedEdit.Copy {
    ConfigKey key();

    /** Returns the condition of a compare-and-set; absent for an unconditional edit. */
    Optional<Expected> expected();

    /**
     * Makes the formal version equal to the configuration of the same name in another namespace.
     *
     * @param md5 that the source must have
     */
    record Copy(ConfigKey key, Namespace from, Optional<String> md5, Optional<Expected> expected)
            implements ProposedEdit {}
}
