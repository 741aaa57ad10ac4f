package dev.pharos.server.service.link.configs;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.service.link.side.ConfigSide.Version;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the type, the description and the tags that both sides of a link last had in common.
 * Only that knowledge shows that nobody has edited them at the target. Thread-safe.
 */
final class AgreedDetails {
    private final Map<ConfigKey, String> hashes = new ConcurrentHashMap<>();

    /** Records what the two sides have now. */
    void record(ConfigKey key, Optional<Version> one, Optional<Version> other) {
        if (one.isEmpty() || other.isEmpty()) {
            hashes.remove(key);
        } else if (one.get().details().equals(other.get().details())) {
            hashes.put(key, hash(one.get()));
        }
    }

    /** Returns the source's content, with the source's details only if that overwrites no edit. */
    Version copyOf(ConfigKey key, Version source, Version target) {
        String known = hashes.get(key);
        if (known == null ? target.details().isEmpty() : known.equals(hash(target))) {
            return source;
        }
        ConfigContent content = source.content();
        return new Version(
                ConfigContent.of(content.text(), target.content().type(), content.encryptedKey()),
                target.metadata());
    }

    private static String hash(Version version) {
        return ConfigContent.of(version.details().toString(), "", "").md5();
    }
}
