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

/** One pass over a store, which gives all contents the form of one key. Thread: one; blocks. */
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

    /** {@code key}: its id; empty for clear text. */
    Conversion(ContentStore store, KeyFile keys, String key) {
        this.store = store;
        this.keys = keys;
        this.key = key;
    }

    /** Returns the number of contents that it has replaced. Fails: as the store. */
    int run() {
        store.forEach(this::convert);
        flush();
        return replaced;
    }

    /** Returns the configurations with a version that is unreadable or too large. */
    Set<ConfigKey> leftOut() {
        return leftOut;
    }

    private void convert(ConfigKey name, ConfigContent stored) {
        ConfigContent clear = stored.isReadable() ? keys.apply(name, stored) : stored;
        if (!clear.isReadable()) {
            leftOut.add(name);
            return;
        }
        // A text that a client has encrypted stays. If a version without a data key has the same
        // text, both get replaced, and both have to stay so.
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
