package dev.pharos.server.service.versioned;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import java.util.Optional;

/**
 * The state that a version of an MCP server or an agent must have for an edit to be saved.
 *
 * @param digest the digest of the version when the edit began, or {@code none} for a new version
 */
public record ExpectedVersion(String digest) {
    /** Returns the digest of a version that consists of these texts. */
    public static String digestOf(String... texts) {
        return ConfigContent.of(String.join("\0", texts), "", "").md5();
    }

    /**
     * Throws a {@code FailedPrecondition} fault if the version has another state.
     *
     * @param found the current digest, or empty if the version does not exist
     */
    public void require(Optional<String> found, Fault.Topic topic, String name) {
        if (!digest.equals(found.orElse("none"))) {
            throw FaultException.failedPrecondition(
                    topic,
                    name,
                    new Phrase(
                            "somebody else has changed this version; copy your edits, and"
                                    + " read the version again"));
        }
    }
}
