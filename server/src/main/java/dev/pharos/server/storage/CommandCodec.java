package dev.pharos.server.storage;

import dev.pharos.core.config.ConfigCommand;
import java.io.IOException;

/**
 * Encodes commands for the change log, in a binary format that nodes of other versions can read.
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
