package dev.pharos.core.config;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.Optional;

/**
 * The main version of a configuration, which Nacos calls the formal version. Readers get this
 * version unless a gray release matches them.
 *
 * @param id a unique number that stays the same until the configuration is removed
 * @param created the author and time of the first publish
 * @param modified the author and time of the last publish
 */
public record Configuration(
        ConfigKey key,
        long id,
        ConfigContent content,
        ConfigMetadata metadata,
        AuditStamp created,
        AuditStamp modified) {

    public Configuration with(ConfigContent other) {
        return new Configuration(key, id, other, metadata, created, modified);
    }

    /**
     * Returns whether this configuration is in the namespace. An empty value stands for all
     * namespaces.
     */
    public boolean isIn(Optional<Namespace> namespace) {
        return namespace.map(key.namespace()::equals).orElse(true);
    }

    /** Returns the memory that this version uses, in bytes. */
    public long bytes() {
        return 2 * MemorySize.NODE
                + content.bytes()
                + metadata.bytes()
                + created.author().bytes()
                + modified.author().bytes();
    }

    /**
     * The author and time of a change. The time is in milliseconds since 1970, by the clock of the
     * node that made the change.
     */
    public record AuditStamp(Author author, long atMillis) {}
}
