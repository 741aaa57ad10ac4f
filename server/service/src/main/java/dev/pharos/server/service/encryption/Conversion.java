package dev.pharos.server.service.encryption;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.Replacements;
import dev.pharos.core.config.Replacements.Replacement;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.spi.store.ContentStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Encrypts all secret contents in one {@link ContentStore} with a given key, or decrypts them.
 * Create a new object for each run. The class is not thread-safe, and blocks the caller.
 */
final class Conversion {
    private static final int BATCH_MAX = 200;
    private static final long BATCH_BYTES_MAX = 2 << 20;

    private final ContentStore store;
    private final KeyFile keys;
    private final String key;
    private final List<Replacement> batch = new ArrayList<>();
    private final SortedSet<ConfigKey> leftOut = new TreeSet<>();
    private long batchBytes;
    private int replaced;

    /**
     * Creates a conversion.
     *
     * @param key the id of the key to encrypt with, or an empty string to decrypt
     */
    Conversion(ContentStore store, KeyFile keys, String key) {
        this.store = store;
        this.keys = keys;
        this.key = key;
    }

    /**
     * Runs the conversion, and returns the number of replaced contents. Exceptions from the {@link
     * ContentStore} are passed on to the caller.
     */
    int run() {
        store.forEach(this::convert);
        flush();
        return replaced;
    }

    /**
     * Returns the configurations that were not fully converted, because a version is unreadable or
     * too large.
     */
    Set<ConfigKey> leftOut() {
        return leftOut;
    }

    private void convert(ConfigKey name, ConfigContent stored) {
        ConfigContent clear = stored.isReadable() ? keys.apply(name, stored) : stored;
        if (!clear.isReadable()) {
            leftOut.add(name);
            return;
        }
        // Skip a text that the client has encrypted itself, unless Pharos has encrypted it again.
        // Such double encryption is possible because a conversion replaces all versions with the
        // same md5, whether or not they have a client's data key.
        if (ContentKey.idOf(stored.text()).isEmpty() && !stored.encryptedKey().isEmpty()) {
            return;
        }
        ConfigContent wanted = keys.encrypt(key, name, clear);
        var replacement = new Replacement(name, stored.md5(), wanted.text());
        if (wanted.text().equals(stored.text()) || batch.contains(replacement)) {
            return;
        }
        if (batch.size() == BATCH_MAX || batchBytes + wanted.bytes() > BATCH_BYTES_MAX) {
            flush();
        }
        batch.add(replacement);
        batchBytes += wanted.bytes();
    }

    private void flush() {
        if (!batch.isEmpty()) {
            Replacements replacements = new Replacements(batch);
            try {
                store.replace(replacements);
                replaced += batch.size();
            } catch (FaultException e) {
                if (!(e.fault() instanceof Fault.TooLarge)) {
                    throw e;
                }
                leftOut.addAll(replacements.keys());
            }
            batch.clear();
            batchBytes = 0;
        }
    }
}
