package dev.pharos.server.api.http;

/** A way in which the errors of one endpoint differ from the other errors of the APIs v2 and v3. */
public enum ErrorRule {
    /** The field {@code message} contains the reason, because nacos-cli shows only that field. */
    REASON_AS_MESSAGE,
    /** Every missing resource gets the result code {@code NOT_FOUND}. */
    GENERIC_NOT_FOUND,
    /** A missing service gets the result code of an invalid instance. */
    MISSING_SERVICE_AS_INSTANCE_ERROR,
    /** A missing service gets the result code of a server error. */
    MISSING_SERVICE_AS_SERVER_ERROR
}
