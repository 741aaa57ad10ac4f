package dev.pharos.server.service.config;

import java.util.Optional;

/**
 * What an import would do with one entry.
 *
 * @param reason why it would not be stored; empty if it would
 * @param edit present for {@code CREATE} and {@code OVERWRITE}
 */
public record ImportStep(
        String group, String dataId, Action action, String reason, Optional<ProposedEdit> edit) {
    /** Handling of an entry. */
    public enum Action {
        CREATE,
        OVERWRITE,
        /** It is stored, but equals what is there. */
        UNCHANGED,
        /** It exists, and stays. */
        SKIP,
        /** It exists, and ends the import. */
        STOP,
        /** It follows the entry that ends the import. */
        UNREACHED,
        REFUSE
    }
}
