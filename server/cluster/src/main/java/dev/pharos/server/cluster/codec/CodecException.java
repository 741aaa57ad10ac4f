package dev.pharos.server.cluster.codec;

/** Thrown when data is damaged, or was written in a format version that this node does not know. */
public final class CodecException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CodecException(String message) {
        super(message);
    }
}
