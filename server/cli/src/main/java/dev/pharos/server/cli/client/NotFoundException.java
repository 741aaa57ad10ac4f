package dev.pharos.server.cli.client;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;

/** Thrown when the node does not have an object that the command names. The exit code is 1. */
public final class NotFoundException extends PhrasedException {
    private static final long serialVersionUID = 1;

    public NotFoundException(Phrase message) {
        super(message);
    }
}
