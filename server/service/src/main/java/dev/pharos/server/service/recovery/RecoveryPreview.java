package dev.pharos.server.service.recovery;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.client.Subscriber;
import java.util.List;
import java.util.Optional;

/**
 * The held configurations, with the versions that the applications have. It contains no contents.
 *
 * @param otherCount the number of held configurations that the selection leaves out
 * @param silentNodes the nodes that have not answered. Their clients are missing.
 * @param pendingClients the number of connected clients that have not listened again yet. Their
 *     contents are missing.
 * @param overflowed whether the limits of holds have left contents unprotected
 * @param encrypts whether the cluster encrypts secret configurations when it stores them
 */
public record RecoveryPreview(
        List<HeldConfig> configs,
        int otherCount,
        List<String> silentNodes,
        long pendingClients,
        boolean overflowed,
        boolean encrypts) {
    /**
     * A configuration of which applications have a content that the store does not know.
     *
     * @param storedMd5 the md5 of the stored content, or empty if the store lacks the configuration
     * @param secret whether the name marks the content as secret
     * @param createsNamespace whether a recovery creates the namespace
     * @param needsApproval whether a second user must approve the recovery
     * @param versions the different contents that applications have, the most common first
     * @param proposedMd5 the version to recover. It is absent if the operator must choose, or if no
     *     version can return.
     */
    public record HeldConfig(
            Namespace namespaceId,
            String groupName,
            String dataId,
            String storedMd5,
            boolean secret,
            boolean createsNamespace,
            boolean needsApproval,
            List<CachedVersion> versions,
            Optional<String> proposedMd5) {
        public ConfigKey key() {
            return new ConfigKey(namespaceId, groupName, dataId);
        }
    }

    /**
     * A content that applications have.
     *
     * @param clientCount the number of clients that have announced this md5, with any SDK
     * @param clients the first five of these clients
     * @param bytes the length in UTF-8. It is present only if the version can be recovered.
     * @param unanswered whether a client could return the content, but has not done so in time
     * @param remark why the version cannot be recovered, or why it needs attention
     */
    public record CachedVersion(
            String md5,
            int clientCount,
            List<Subscriber> clients,
            Optional<Long> bytes,
            boolean unanswered,
            Optional<Phrase> remark) {
        public boolean canReturn() {
            return bytes.isPresent();
        }
    }
}
