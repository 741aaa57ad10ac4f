package dev.pharos.server.service.link;

import java.io.IOException;

/**
 * Signals that a side has answered a request with a refusal. Any other {@code IOException} means
 * that the side is unreachable.
 */
public final class RefusedException extends IOException {
    private static final long serialVersionUID = 1;

    public RefusedException(String message) {
        super(message);
    }
}
