package dev.pharos.server.storage;

import dev.pharos.core.model.ConfigKey;
import java.io.IOException;
import java.util.List;

/** Thrown when a data folder and its newly configured database contain different configurations. */
public final class ConflictException extends IOException {
    private static final long serialVersionUID = 1;

    private final transient List<Conflict> conflicts;

    /**
     * A configuration that differs between the data folder and the database.
     *
     * @param folder the md5 in the data folder, or empty if the folder does not have the
     *     configuration
     * @param database the md5 in the database, or empty if the database does not have the
     *     configuration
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
