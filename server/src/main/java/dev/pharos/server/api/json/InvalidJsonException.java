package dev.pharos.server.api.json;

/**
 * Thrown when a client sends malformed JSON or a value of the wrong type. The message says where
 * the error is.
 */
public final class InvalidJsonException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidJsonException(String message) {
        super(message, null, false, false);
    }
}
