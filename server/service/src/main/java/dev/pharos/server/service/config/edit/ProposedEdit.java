package dev.pharos.server.service.config.edit;

import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.Optional;

/** An edit that is allowed in a change request. {@code ChangePlanner} computes its effect. */
public sealed interface ProposedEdit
        permits ConfigEdit.Patch,
                ConfigEdit.Remove,
                ConfigEdit.Keep,
                ProposedEdit.Copy,
                ProposedEdit.Restore {
    ConfigKey key();

    /** Returns the condition of a compare-and-set, or empty for an unconditional edit. */
    Optional<Expected> expected();

    /**
     * Copies the main (non-gray) version from the configuration with the same name in another
     * namespace.
     *
     * @param md5 the md5 that the source must have
     */
    record Copy(ConfigKey key, Namespace from, Optional<String> md5, Optional<Expected> expected)
            implements ProposedEdit {}

    /**
     * Restores the content and the metadata that a history row of the configuration holds.
     *
     * @param md5 the md5 that the restored content must have. After a failover of the database, the
     *     same row number can hold another content.
     */
    record Restore(ConfigKey key, long row, Optional<String> md5, Optional<Expected> expected)
            implements ProposedEdit {}
}
