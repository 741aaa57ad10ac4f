package dev.pharos.server.storage;

import dev.pharos.core.config.ConfigCommand;
import java.io.IOException;

/**
 * Encodes commands for the change log table in the database. Nodes that run other versions of
 * Pharos can read this binary format.
 */
public interface CommandCodec {
    byte[] encode(ConfigCommand command);

    /**
     * Decodes a command.
     *
     * @throws IOException if the bytes are invalid, with a one-line message that says why
     */
    ConfigCommand decode(byte[] bytes) throws IOException;
}
