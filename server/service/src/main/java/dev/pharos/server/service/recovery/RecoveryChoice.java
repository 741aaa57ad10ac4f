package dev.pharos.server.service.recovery;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;

/**
 * The version of a configuration that an operator has seen in a preview, and wants to recover.
 *
 * @param storedMd5 the md5 that the store must still have, or empty if the store must still lack
 *     the configuration
 */
public record RecoveryChoice(String groupName, String dataId, String md5, String storedMd5) {
    ConfigKey in(Namespace namespace) {
        return new ConfigKey(namespace, groupName, dataId);
    }
}
