package dev.pharos.server.service.link.side;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;

/**
 * Signals that a side has answered a request with a refusal. Any other {@code IOException} means
 * that the side is unreachable.
 */
public sealed class RefusedException extends PhrasedException permits LoginException {
    private static final long serialVersionUID = 1;

    public RefusedException(Phrase message) {
        super(message);
    }
}
