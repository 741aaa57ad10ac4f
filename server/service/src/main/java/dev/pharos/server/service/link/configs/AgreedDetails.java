package dev.pharos.server.service.link.configs;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.service.link.side.ConfigSide.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the type, the description and the tags that both sides of a link last had in common.
 * Only that knowledge shows that nobody has edited them at the target. Thread-safe.
 */
final class AgreedDetails {
    /** The hashes of the details that the target has if nobody has edited them. */
    private final Map<ConfigKey, Set<String>> hashes = new ConcurrentHashMap<>();

    /** Records what the two sides have now. */
    void record(ConfigKey key, Optional<Version> one, Optional<Version> other) {
        if (one.isEmpty() || other.isEmpty()) {
            hashes.remove(key);
        } else if (one.get().details().equals(other.get().details())) {
            hashes.put(key, Set.of(hash(one.get())));
        }
    }

    /**
     * Returns the source's content, with the source's details only if that overwrites no edit. Call
     * it before the write, because a write can succeed although its response is lost.
     */
    Version copyOf(ConfigKey key, Version source, Version target) {
        Set<String> known = hashes.get(key);
        if (known == null ? target.details().isEmpty() : known.contains(hash(target))) {
            hashes.put(key, Set.copyOf(List.of(hash(target), hash(source))));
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
