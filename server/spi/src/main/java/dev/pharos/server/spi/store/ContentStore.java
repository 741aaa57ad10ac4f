package dev.pharos.server.spi.store;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.Replacements;
import dev.pharos.core.model.ConfigKey;
import java.util.function.BiConsumer;

/**
 * A store that holds contents of {@code cipher-} configurations. This interface is used to encrypt
 * or decrypt the stored contents.
 *
 * <p>Its methods block and are not thread-safe. They may throw a {@code FaultException}, and are
 * safe to retry.
 */
public interface ContentStore {
    /**
     * Passes each stored {@code cipher-} content to the consumer without decrypting it. This
     * includes the contents in the history. The consumer may call {@link #replace}.
     */
    void forEach(BiConsumer<ConfigKey, ConfigContent> consumer);

    /**
     * Replaces stored contents with their encrypted or decrypted form. The change takes effect on
     * all nodes.
     */
    void replace(Replacements replacements);

    /**
     * Erases the old form of the replaced contents, such as their plain text, from the files of
     * this node.
     */
    void eraseReplaced();
}
