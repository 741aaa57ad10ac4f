package dev.pharos.server.spi.store;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.Replacements;
import dev.pharos.core.model.ConfigKey;
import java.util.function.BiConsumer;

/**
 * Place that keeps contents of {@code cipher-} configurations, for their conversion.
 *
 * <p>Fails: throws {@code FaultException}; each call may be repeated. Thread: one at a time;
 * blocks.
 */
public interface ContentStore {
    /**
     * Passes on all these contents as they are stored, with those of the history. The consumer may
     * call {@link #replace}.
     */
    void forEach(BiConsumer<ConfigKey, ConfigContent> consumer);

    /** Replaces contents for all nodes. */
    void replace(Replacements replacements);

    /** Erases what is left of replaced contents on this node. */
    void eraseReplaced();
}
