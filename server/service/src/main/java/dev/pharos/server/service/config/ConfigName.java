package dev.pharos.server.service.config;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;

/** Names a configuration within its namespace. */
public record ConfigName(String groupName, String dataId) {
    public static ConfigName of(ConfigKey key) {
        return new ConfigName(key.group(), key.dataId());
    }

    public ConfigKey in(Namespace namespace) {
        return new ConfigKey(namespace, groupName, dataId);
    }

    @Override
    public String toString() {
        return groupName + "/" + dataId;
    }
}
