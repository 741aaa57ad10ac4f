package dev.pharos.server.storage.primary;

import dev.pharos.server.storage.LocalCopy;
import dev.pharos.server.storage.Primary;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest primary that this node knows. It is kept on the node's disk, so that the node refuses
 * a former primary after a restart too. Thread-safe.
 */
final class KnownPrimary {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");

    private final LocalCopy file;
    private volatile Primary primary = Primary.NONE;

    KnownPrimary(LocalCopy file) {
        this.file = file;
        try {
            primary = file.loadPrimary();
        } catch (IOException e) {
            LOG.warn("cannot read which database server this node used last: {}", e.toString());
        }
    }

    /** Never blocks. */
    Primary get() {
        return primary;
    }

    synchronized void learn(Primary other) {
        set(primary.orNewer(other));
    }

    synchronized void set(Primary next) {
        if (!next.equals(primary)) {
            primary = next;
            try {
                file.savePrimary(next);
            } catch (IOException e) {
                LOG.warn("cannot record which database server is the primary: {}", e.toString());
            }
        }
    }
}
