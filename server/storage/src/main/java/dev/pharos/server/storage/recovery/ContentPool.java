package dev.pharos.server.storage.recovery;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the memory that is used while all tables are reloaded. If a loaded content is already in
 * memory, the existing object is reused. If the tables are too large, the reload fails before the
 * node runs out of memory. Not thread-safe.
 */
public final class ContentPool {
    private final Map<String, ConfigContent> served = new HashMap<>();
    private final long bytesMax = Runtime.getRuntime().maxMemory() / 5 * 3;
    private long bytes;

    /** Thrown when the tables do not fit into the heap. */
    public static final class FullException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private FullException(long bytesMax) {
            super(
                    "its configurations need more than "
                            + (bytesMax >> 20)
                            + " MB, which is the limit on this node (60 % of its heap)");
        }
    }

    public ContentPool(ConfigState.Snapshot state) {
        for (ConfigView view : state.views()) {
            if (view.formal().isPresent()) {
                ConfigContent content = view.formal().get().content();
                served.put(content.md5(), content);
                bytes += content.bytes();
            }
        }
    }

    /**
     * Adds a loaded configuration, and returns it. If the same content is already in memory, the
     * result reuses that content object. Throws {@link FullException} if the memory limit is
     * exceeded.
     */
    public Configuration add(Configuration config) {
        ConfigContent known = served.get(config.content().md5());
        if (known != null && known.equals(config.content())) {
            return config.with(known);
        }
        bytes += config.bytes();
        if (bytes > bytesMax) {
            throw new FullException(bytesMax);
        }
        return config;
    }
}
