package dev.pharos.server.storage;

import dev.pharos.core.config.ConfigCommand;
import java.io.IOException;

/** Binary form of commands in the change log, which nodes of other versions can read. */
public interface CommandCodec {
    byte[] encode(ConfigCommand command);

    /**
     * Decodes a command.
     *
     * @throws IOException with one line that names the fault
     */
    ConfigCommand decode(byte[] bytes) throws IOException;
}
