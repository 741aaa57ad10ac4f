package dev.pharos.server.service.link.configs;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.link.side.ConfigSide;
import dev.pharos.server.service.link.side.RefusedException;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Copies the metadata entry of a Dubbo application before its instances. A consumer reads that
 * entry as soon as it sees an instance, so the entry cannot wait for the next poll of
 * configurations.
 */
public final class DubboMetadata {
    private DubboMetadata() {}

    /**
     * Copies the entries that the target side lacks. Blocks.
     *
     * @param done the entries that need no further attempt. This method updates the set.
     */
    public static void copy(
            ServiceName service,
            List<Instance> instances,
            ConfigSide source,
            ConfigSide target,
            Set<ConfigKey> done)
            throws IOException {
        Set<ConfigKey> keys = new HashSet<>();
        for (Instance instance : instances) {
            Map<String, String> metadata = instance.metadata();
            if ("remote".equals(metadata.get("dubbo.metadata.storage-type"))) {
                String revision = metadata.getOrDefault("dubbo.metadata.revision", "");
                keys.add(new ConfigKey(service.namespace(), revision, service.name()));
            }
        }
        keys.removeIf(key -> !DubboEntries.includes(key));
        done.retainAll(keys);
        for (ConfigKey key : keys) {
            try {
                if (done.add(key) && target.read(key).isEmpty()) {
                    Optional<ConfigSide.Version> entry = source.read(key);
                    if (entry.isPresent()) {
                        target.publish(key, entry.get(), "");
                    }
                }
            } catch (RefusedException _) {
                // The instances must not wait. The next poll of configurations tries again, and
                // reports the refusal.
            }
        }
    }
}
