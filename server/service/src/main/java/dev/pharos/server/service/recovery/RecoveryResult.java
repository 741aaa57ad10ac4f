package dev.pharos.server.service.recovery;

import dev.pharos.core.model.Phrase;
import java.util.List;

/**
 * The outcome of the recovery of one namespace.
 *
 * @param requests the change requests. There are several if the contents exceed the limits of one
 *     request.
 * @param skipped the configurations that are in none of these requests
 */
public record RecoveryResult(List<RecoveryRequest> requests, List<SkippedConfig> skipped) {
    /**
     * A change request with recovered contents.
     *
     * @param published false if the request waits for an approval
     */
    public record RecoveryRequest(long id, int changeCount, boolean published) {}

    /** A configuration that was not recovered. */
    public record SkippedConfig(String groupName, String dataId, Phrase reason) {}
}
