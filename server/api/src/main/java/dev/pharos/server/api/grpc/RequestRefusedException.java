package dev.pharos.server.api.grpc;

/**
 * Signals that a request must be answered with an {@code ErrorResponse} and an error code of Nacos'
 * protocol.
 */
public final class RequestRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int errorCode;

    /**
     * Creates the exception.
     *
     * @param errorCode the error code, such as 400 or 503, which must not be 0
     */
    public RequestRefusedException(int errorCode, String message) {
        super(message, null, false, false);
        if (errorCode == 0) {
            throw new IllegalArgumentException("errorCode must not be 0, because 0 means success");
        }
        this.errorCode = errorCode;
    }

    /**
     * Creates the exception for a body that is not a JSON object. Its error code is 502, as in
     * Nacos.
     */
    public static RequestRefusedException unparsable(String type, String reason) {
        return new RequestRefusedException(502, type + ": the body cannot be read: " + reason);
    }

    /** Returns the error code that the client receives. */
    public int errorCode() {
        return errorCode;
    }
}
