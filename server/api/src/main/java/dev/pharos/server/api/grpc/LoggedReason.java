package dev.pharos.server.api.grpc;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reason for a log line about a connection. Each reason has its own rate limit in the log, so
 * that a frequent reason cannot hide the other reasons. The limit applies per message pattern, so
 * each reason has its own pattern.
 */
enum LoggedReason {
    BROKEN_PAYLOAD,
    BROKEN_SETUP,
    BROKEN_ACK,
    NOT_SET_UP,
    OVERLOADED,
    SLOW_MESSAGE,
    UNREAD_ANSWERS,
    REQUEST_FAILED,
    PUSH_FAILED,
    TOO_LONG,
    /**
     * The payload handler failed. Do not rename this constant, because its name appears in log
     * files.
     */
    DIALECT_FAILED,
    GIVEN_UP;

    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.server.api.grpc");

    private final String pattern = "reason=" + name() + " connection={}";

    /** Logs a client's error, or the reason why its connection was closed. */
    void warn(GrpcConnection connection, String what) {
        LOG.warn(pattern + " what=\"{}\"", connection.id(), what);
    }

    /** Logs a bug in the server, with its stack trace. */
    void error(GrpcConnection connection, Throwable defect) {
        LOG.error(pattern, connection.id(), defect);
    }
}
