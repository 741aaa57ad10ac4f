package dev.pharos.server.storage;

import dev.pharos.core.model.ConfigKey;
import java.io.IOException;
import java.util.List;

/** A data folder and its new database have different configurations. */
public final class ConflictException extends IOException {
    private static final long serialVersionUID = 1;

    private final transient List<Conflict> conflicts;

    /**
     * Configuration that differs.
     *
     * @param folder md5 in the data folder; empty if it is absent there
     * @param database md5 in the database; empty if it is absent there
     */
    public record Conflict(ConfigKey key, String folder, String database) {}

    public ConflictException(String message, List<Conflict> conflicts) {
        super(message);
        this.conflicts = List.copyOf(conflicts);
    }

    public List<Conflict> conflicts() {
        return conflicts;
    }
}
